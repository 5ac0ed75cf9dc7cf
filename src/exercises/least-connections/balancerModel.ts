// The reference model of a load balancer: its active requests and the health of its servers, next to what it displays.
import { withKey } from '../../pattern-parts/node/records.ts'
import type { FieldsOf } from '../../pattern-parts/node/shownFields.ts'
import type { LoadBalancingSettings } from '../../patterns/load-balancing/parameters.ts'
import { PRIMARY } from '../../patterns/load-balancing/protocol/failover.ts'
import { balancerFields } from '../../patterns/load-balancing/protocol/routing.ts'
import { serversOf } from '../../patterns/load-balancing/protocol/servers.ts'
import type { LoadBalancingTrace } from '../../patterns/load-balancing/protocol/trace.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { type ProxiedCalls, proxiedCallsFold } from '../common/proxiedCalls.ts'
import { sendingTests } from '../common/sentBy.ts'
import { afterCheck, afterReply, type Health, healthAt, INITIAL_HEALTH } from './health.ts'

export interface Server {
  readonly health: Health
  readonly isShownInRotation: boolean
  /** Whether it was in rotation when `health` and the display last agreed. It tells a bad removal from a bad return. */
  readonly wasInRotation: boolean
  /** True if they have ever agreed that it was out of rotation. */
  readonly wasEverRemoved: boolean
}

export interface BalancerModel {
  readonly calls: ProxiedCalls
  readonly servers: Readonly<Record<string, Server>>
}

const INITIAL_SERVER: Server = {
  health: INITIAL_HEALTH,
  isShownInRotation: true,
  wasInRotation: true,
  wasEverRemoved: false,
}

export const { sentBy } = sendingTests<LoadBalancingTrace>()

export const isCheck = sentBy(PRIMARY, 'check')

export const activeRequests = (calls: ProxiedCalls, server: string) =>
  calls.values().filter((call) => call.server === server).length

/** The new values of the fields that the load balancer displays, if the event changes them. */
export function shownBy(event: TraceEvent<LoadBalancingTrace>): Partial<FieldsOf<typeof balancerFields>> {
  return event.type === 'node.context' && event.node === PRIMARY ? balancerFields.changedBy(event) : {}
}

function noteAgreement(server: Server, t: number, settings: LoadBalancingSettings): Server {
  const { isInRotation } = healthAt(server.health, t, settings)
  if (isInRotation !== server.isShownInRotation) return server
  return { ...server, wasInRotation: isInRotation, wasEverRemoved: server.wasEverRemoved || !isInRotation }
}

function nextServers(
  servers: BalancerModel['servers'],
  event: TraceEvent<LoadBalancingTrace>,
  id: number,
  settings: LoadBalancingSettings,
) {
  const change = (name: string, update: (server: Server) => Partial<Server>, all = servers) => {
    const server = all[name]
    return server ? withKey(all, name, noteAgreement({ ...server, ...update(server) }, event.t, settings)) : all
  }
  if (isCheck(event)) {
    const { call } = event.message
    return change(event.to, ({ health }) => ({ health: afterCheck(health, { id, t: event.t }, call, settings) }))
  }
  if (event.type === 'message.delivered') {
    const { message, from, t } = event
    if (message.type !== 'healthy' && message.type !== 'unhealthy') return servers
    return change(from, ({ health }) => ({ health: afterReply(health, message, t, settings) }))
  }
  const { down } = shownBy(event)
  if (!down) return servers
  return Object.keys(servers).reduce(
    (all, name) => change(name, () => ({ isShownInRotation: !down.includes(name) }), all),
    servers,
  )
}

export function balancerFold(settings: LoadBalancingSettings): TraceFold<BalancerModel, LoadBalancingTrace> {
  const callsFold = proxiedCallsFold(PRIMARY)
  return {
    start: {
      calls: callsFold.start,
      servers: Object.fromEntries(serversOf(settings).map((id) => [id, INITIAL_SERVER])),
    },
    next: (model, event, id) => {
      const calls = callsFold.next(model.calls, event, id)
      const servers = nextServers(model.servers, event, id, settings)
      return calls === model.calls && servers === model.servers ? model : { calls, servers }
    },
  }
}
