// What the picture needs from the trace: the recent calls, cache lookups, failures, successes and latencies.

import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Connection, Design } from '../design.ts'
import { lookupIn } from '../measurements/lookups.ts'
import { type RecentLatency, recentLatencyOf } from '../measurements/recentLatency.ts'
import { type RecentSuccess, recentSuccessOf } from '../measurements/recentSuccess.ts'
import { zoneChangeIn } from '../measurements/zoneChanges.ts'
import type { DesignTrace } from '../messages.ts'
import { type Cause, type Failure, isFailure } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { zoneId } from '../zones.ts'
import { smallestCardsOf } from './cards.ts'
import { type LateMessages, lateMessagesOf } from './lateMessages.ts'
import { followCalls, type OpenCalls } from './openCalls.ts'

/**
 * By the ids of the smallest cards: the calls (`FROM>TO`), a client's requests (`new ID`), the lookups (`hit ID`,
 * `miss ID`, `stale ID`) and a third party's rejections (`quota ID`).
 */
type Counts = Readonly<Record<string, number>>

export interface Activity {
  readonly success: readonly RecentSuccess[]
  /** For the same targets as `success`. */
  readonly latency: readonly RecentLatency[]
  readonly late: LateMessages
  readonly openCalls: OpenCalls
  /** The second of the run that is being counted. */
  readonly second: number
  readonly counts: Counts
  readonly lastSecond: Counts
  /** The latest request on each connection that a policy ended or a replica refused, and when (µs). */
  readonly failures: Readonly<Record<string, { readonly cause: Cause; readonly t: number }>>
  /** The zones that were struck as a whole, and in which nothing has restarted since. */
  readonly downZones: readonly string[]
}

const REFUSALS: readonly Cause[] = ['refused', 'quota', 'no-primary']

/** A story highlights a connection by this id. */
export const connectionId = ({ from, to }: Pick<Connection, 'from' | 'to'>): string => `${from}>${to}`

export function activityOf(design: Design): TraceFold<Activity, DesignTrace> {
  const successFold = recentSuccessOf(design)
  const latencyFolds = successFold.start.map(({ target }) => recentLatencyOf(target))
  const lateFold = lateMessagesOf(design)
  const components = componentsByNode(design)
  const idOf = (node: string) => components.get(node)?.id ?? node
  const cards = new Map(
    design.components
      .flatMap((one) => smallestCardsOf(design, one))
      .flatMap((card) => card.nodes.map((node) => [node, card])),
  )
  const cardOf = (node: string) => cards.get(node)?.id ?? node

  function counterOf(event: TraceEvent<DesignTrace>): string | null {
    if (event.type === 'operation.invoked') return `new ${idOf(event.client)}`
    // A client's ended requests are counted as `degraded ID` and `other ID`.
    if (event.type === 'operation.completed')
      return `${event.value === 'degraded' ? 'degraded' : 'other'} ${idOf(event.client)}`
    if (event.type !== 'message.sent') return null
    const message = event.message
    if (message.type === 'request' || message.type === 'delivery')
      return connectionId({ from: cardOf(event.from), to: cardOf(event.to) })
    const answer = message.type === 'error' && message.failure.cause === 'quota' ? 'quota' : lookupIn(message)
    return answer && `${answer} ${cardOf(event.from)}`
  }

  function downZonesAfter(before: readonly string[], event: TraceEvent<DesignTrace>): readonly string[] {
    const change = zoneChangeIn(design, event)
    if (change?.isDown) return [...before, zoneId(change.zone)]
    const zone = event.type === 'node.restarted' && cards.get(event.node)?.zone
    return zone ? before.filter((id) => id !== zoneId(zone)) : before
  }

  return {
    start: {
      success: successFold.start,
      latency: latencyFolds.map(({ start }) => start),
      late: lateFold.start,
      openCalls: {},
      second: 0,
      counts: {},
      lastSecond: {},
      failures: {},
      downZones: [],
    },
    next(before, event, id) {
      let { counts, lastSecond, failures } = before
      const second = Math.floor(event.t / US_PER_S)
      if (second > before.second) {
        lastSecond = second === before.second + 1 ? counts : {}
        counts = {}
      }
      const counter = counterOf(event)
      if (counter !== null) counts = { ...counts, [counter]: (counts[counter] ?? 0) + 1 }
      const failure = failureIn(event)
      const isRefusal =
        failure && REFUSALS.includes(failure.cause) && event.type === 'message.sent' && idOf(event.from) === failure.at
      const caller = isRefusal ? idOf(event.to) : failure?.caller
      if (failure && caller) {
        const connection = connectionId({ from: caller, to: failure.at })
        failures = { ...failures, [connection]: { cause: failure.cause, t: event.t } }
      }
      const late = lateFold.next(before.late, event, id)
      const success = successFold.next(before.success, event, id)
      const latency = latencyFolds.map(({ start, next }, index) => next(before.latency[index] ?? start, event, id))
      return {
        success,
        latency,
        late,
        openCalls: followCalls(before.openCalls, event),
        second,
        counts,
        lastSecond,
        failures,
        downZones: downZonesAfter(before.downZones, event),
      }
    },
  }
}

/** Gives each client the rate of the design, from which the count of a single second differs by chance. */
export function withConfiguredRates(activity: Activity, { components }: Design): Activity {
  const rates = components.flatMap((one) => (one.kind === 'client' ? [[`new ${one.id}`, one.rate]] : []))
  return { ...activity, lastSecond: { ...activity.lastSecond, ...Object.fromEntries(rates) } }
}

function failureIn(event: TraceEvent<DesignTrace>): Failure | null {
  if (event.type === 'message.sent') {
    const message = event.message
    return message.type === 'error' || message.type === 'nack' ? message.failure : null
  }
  const result = event.type === 'operation.completed' ? event.value : null
  return result !== null && isFailure(result) ? result : null
}
