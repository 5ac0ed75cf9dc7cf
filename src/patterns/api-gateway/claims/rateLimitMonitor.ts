// The monitor of the rate limit. The first message that a gateway (or, without one, a service) sends about a call shows
// whether the call got through.
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { isGateway } from '../protocol/nodes.ts'
import { type GatewayTrace, type Message, statusOf } from '../protocol/trace.ts'
import { clientRequestOf } from './calls.ts'

interface Arrival extends EventRef {
  readonly user: string
  readonly node: string
}

interface State {
  /** Calls that have arrived and are not decided yet, by call id. */
  readonly arrived: SortedMap<Arrival>
  /** Ids of the calls that are decided. A copy of one does not count again. */
  readonly decided: SortedMap<true>
  /** The calls that got through, by second and user. */
  readonly admitted: PersistentMap<readonly EventRef[]>
  /** The user of the last such call, with all of their calls that got through around that time, oldest first. */
  readonly latest: { readonly user: string; readonly nearby: readonly EventRef[] } | null
}

const REJECTIONS: readonly Message['type'][] = ['rejected', 'error', 'busy']

const keyOf = (second: number, user: string) => `${second} ${user}`

export const admissions: TraceFold<State, GatewayTrace> = {
  start: { arrived: SortedMap.EMPTY, decided: SortedMap.EMPTY, admitted: EMPTY, latest: null },
  next(state, event, id) {
    const delivery = clientRequestOf(event)
    if (delivery) {
      const { call, user } = delivery.message
      if (state.arrived.has(call) || state.decided.has(call)) return state
      const arrival = { t: event.t, id, user, node: delivery.to }
      return { ...state, arrived: state.arrived.set(call, arrival) }
    }
    if (event.type !== 'message.sent') return state
    const { call } = event.message
    const arrival = state.arrived.get(call)
    if (arrival?.node !== event.from) return state
    const after = { ...state, arrived: state.arrived.delete(call), decided: state.decided.set(call, true) }
    if (REJECTIONS.includes(event.message.type)) return after
    // A gateway acts as soon as it admits a call. A service replies only after the work, so there the arrival counts.
    const moment = isGateway(event.from) ? { t: event.t, id } : arrival
    const second = Math.floor(moment.t / US_PER_S)
    const during = (offset: number) => lookUp(state.admitted, keyOf(second + offset, arrival.user)) ?? []
    const nearby = [...during(-1), ...during(0), ...during(1), moment].sort((a, b) => a.t - b.t)
    const admitted = put(state.admitted, keyOf(second, arrival.user), [...during(0), moment])
    return { ...after, admitted, latest: { user: arrival.user, nearby } }
  },
}

/** No user gets more than `limit` calls through in less than a second. Tested once a call is refused with a 429. */
export function rateLimitMonitor(limit: number): Monitor<unknown, GatewayTrace> {
  const monitor = safetyMonitor<State, GatewayTrace>(admissions.start, (before, event, id, violate) => {
    const after = admissions.next(before, event, id)
    if (!after.latest || after.latest === before.latest) return after
    const { nearby } = after.latest
    for (const [index, first] of nearby.entries()) {
      const last = nearby[index + limit]
      if (last && last.t - first.t < US_PER_S) violate(first.id, last.id)
    }
    return after
  })
  return exercisedBy((event) => event.type === 'message.sent' && statusOf(event.message) === 429, monitor)
}
