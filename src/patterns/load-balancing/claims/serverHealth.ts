// Monitors that depend on the real health of the servers, which they take from the faults and not from the balancer.

import { unresponsiveNodes } from '../../../pattern-parts/claims/monitors.ts'
import { DISTURBED, exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { type Faults, faultsAt, findBarrier, selectsLink } from '../../../sim/interventions/activeFaults.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { balancersOf } from '../protocol/failover.ts'
import { serversOf } from '../protocol/servers.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'

const trackDisturbance = createDisturbanceTracker({ harmless: [] })

function losesEverything(faults: Faults, from: string, to: string): boolean {
  const isDropped = faults.drops.some(({ link, percent }) => percent === 100 && selectsLink(link, from, to))
  return isDropped || findBarrier(faults, from, to) !== null
}

function isUnusable(disturbance: Disturbance, balancer: string, server: string): boolean {
  const { faults } = disturbance
  const isCutOff = losesEverything(faults, balancer, server) || losesEverything(faults, server, balancer)
  return isCutOff || faults.fail[server] === 100 || unresponsiveNodes(disturbance).includes(server)
}

interface Outage {
  readonly balancer: string
  readonly server: string
  /** In µs. */
  readonly since: number
}

interface OutageState {
  readonly disturbance: Disturbance
  readonly outages: readonly Outage[]
}

/** Tracks which servers each balancer is unable to use, and since when. */
export function outagesFold(settings: LoadBalancingSettings): TraceFold<OutageState> {
  const servers = serversOf(settings)
  const pairs = balancersOf(settings).flatMap((balancer) => servers.map((server) => ({ balancer, server })))
  return {
    start: { disturbance: UNDISTURBED, outages: [] },
    next: (before, event, id) => {
      const disturbance = trackDisturbance(before.disturbance, event, id)
      if (disturbance === before.disturbance) return before
      if (disturbance.last === before.disturbance.last) return { ...before, disturbance }
      const outages = pairs
        .filter(({ balancer, server }) => isUnusable(disturbance, balancer, server))
        .map((pair) => {
          const known = before.outages.find(
            ({ balancer, server }) => balancer === pair.balancer && server === pair.server,
          )
          return known ?? { ...pair, since: event.t }
        })
      return { disturbance, outages }
    },
  }
}

/** No request goes to a server that its balancer has been unable to use for longer than `detectionMs`. */
export function avoidsFailedServers(settings: LoadBalancingSettings, detectionMs: number): Monitor<unknown> {
  const fold = outagesFold(settings)
  /** The servers that the balancer sending this message should have removed by now. */
  const overdue = ({ outages }: OutageState, event: TraceEvent<LoadBalancingTrace>) =>
    event.type === 'message.sent' && (event.message.type === 'request' || event.message.type === 'error')
      ? outages.filter(({ balancer, since }) => balancer === event.from && event.t - since > detectionMs * US_PER_MS)
      : []
  return exercisedBy(
    (event, { state }) => overdue(state, event).length > 0,
    safetyMonitor<OutageState, LoadBalancingTrace>(fold.start, (before, event, id, reportViolation) => {
      if (event.type === 'message.sent' && overdue(before, event).some(({ server }) => server === event.to))
        reportViolation(id)
      return fold.next(before, event, id)
    }),
  )
}

function isHealthy(disturbance: Disturbance, server: string): boolean {
  const affects = (fault: Intervention) =>
    'link' in fault
      ? fault.link.a === server || fault.link.b === server
      : fault.kind === 'heal' || ('node' in fault && fault.node === server)
  const faults = faultsAt(disturbance.interventions.filter(affects), disturbance.last.t)
  return !(server in disturbance.down) && isFaultFree({ ...disturbance, faults }, ['crash'])
}

interface GatedState {
  readonly disturbance: Disturbance
  readonly hasHealthyServer: boolean
  readonly inner: unknown
}

/** Suspends a liveness monitor while no server is healthy: it is not told of the requests that start then. */
export function whileAnyServerIsHealthy(
  settings: LoadBalancingSettings,
  monitor: Monitor<unknown>,
): Monitor<GatedState> {
  const servers = serversOf(settings)
  return {
    start: { disturbance: UNDISTURBED, hasHealthyServer: true, inner: monitor.start },
    next: (before, event, id) => {
      if (event.type === 'operation.invoked' && !before.hasHealthyServer) return before
      const disturbance = trackDisturbance(before.disturbance, event, id)
      const inner = monitor.next(before.inner, event, id)
      if (disturbance === before.disturbance && inner === before.inner) return before
      const isSame = disturbance.last === before.disturbance.last
      const hasHealthyServer = isSame
        ? before.hasHealthyServer
        : servers.some((server) => isHealthy(disturbance, server))
      return { disturbance, hasHealthyServer, inner }
    },
    judge: ({ hasHealthyServer, inner }) => (hasHealthyServer ? monitor.judge(inner) : DISTURBED),
  }
}
