// Remedies that limit the load, steer it or add capacity for it.
import type { Connection, Design, LoadBalancer } from '../../designer/design.ts'
import { defaultBurst } from '../../designer/document/completeDesign.ts'
import { findOverloads } from '../../designer/document/overloads.ts'
import { clientsOf, sourcesOf, stepsOf, targetsOf } from '../../designer/document/wiring.ts'
import { editComponent, editConnection, findConnection, targetOf } from '../../designer/editing/changes.ts'
import { reaches } from '../../designer/editing/reach.ts'
import { autoscaleOf, nodeIdsOf } from '../../designer/nodeIds.ts'
import { roundTimeout } from '../../designer/roundTimeout.ts'
import { timeOut } from './calls.ts'
import { editCachedCalls, editConnections } from './designEdits.ts'
import { type Server, type Symptom, serverOf, serversOf, timeLimitMs } from './symptom.ts'

/** The load at which a server's queue is still short, as a share of its capacity. */
export const SAFE_LOAD = 0.7
/** A bulkhead allows this many times the most calls that were seen in progress together. */
const CONCURRENCY_MARGIN = 1.5
const STALE_IF_ERROR_MS = 600_000

/** The bottleneck, unless its workers only wait for the faulty component. */
function overloadedIn({ design, suspect, bottleneck }: Symptom): Server | undefined {
  const isBlocked =
    bottleneck && suspect && suspect !== bottleneck && reaches(design, bottleneck.id, suspect.id, 'calls')
  return isBlocked ? undefined : bottleneck
}

/** At least `wanted`, and large enough for normal traffic, unless that traffic is the problem. */
function bulkheadSize({ fault, latencies }: Symptom, { from, to }: Connection, wanted: number): number {
  const peak = (fault && latencies.find((one) => one.from === from && one.to === to)?.concurrency) || 0
  return Math.max(Math.ceil(wanted), roundTimeout(CONCURRENCY_MARGIN * peak, Math.ceil))
}

/**
 * Adds a bulkhead. The calls on this connection may hold half of the workers of this many `replicas` of the server. If
 * normal traffic needs more, the server gets as many more workers, so that the other half stays free.
 */
function reserveWorkers(symptom: Symptom, server: Server, connection?: Connection, replicas = 1): Design | undefined {
  if (!connection || connection.bulkhead) return undefined
  const half = Math.ceil((server.workers * replicas) / 2)
  const bulkhead = bulkheadSize(symptom, connection, half)
  const limited = editConnection(symptom.design, connection.from, connection.to, { bulkhead })
  return editComponent(limited, server.id, { workers: server.workers + Math.ceil((bulkhead - half) / replicas) })
}

export function addBulkhead(symptom: Symptom): Design | undefined {
  const { design, suspect, bottleneck } = symptom
  const overloaded = overloadedIn(symptom)
  if (!overloaded)
    return (
      suspect && bottleneck && reserveWorkers(symptom, bottleneck, findConnection(design, bottleneck.id, suspect.id))
    )
  // By Little's law, this many calls in progress wait for about half of the time limit.
  const { id, workers, replicas, timeMs } = overloaded
  const inProgress = workers * replicas * Math.min(6, Math.max(1, timeLimitMs(design) / 2 / timeMs))
  const callers = sourcesOf(design, id).reduce((sum, from) => sum + (serverOf(design, from)?.replicas ?? 1), 0)
  return editConnections(design, id, (connection, caller) =>
    caller.kind === 'client' || connection.bulkhead
      ? {}
      : { bulkhead: bulkheadSize(symptom, connection, inProgress / callers) },
  )
}

/** A client whose requests hold the workers that another's objective needs is limited to its share of them. */
export function confineMainClient(symptom: Symptom): Design | undefined {
  const { design, objective, bottleneck, cause } = symptom
  const culprit = clientsOf(design).find(({ id }) => id === cause.mainClient)
  if (!bottleneck || !culprit || !('percent' in objective)) return undefined
  const { client = culprit.id, route } = objective
  if (client === culprit.id && (route === undefined || route in culprit.routes)) return undefined
  const connection = design.connections.find(({ from }) => from === culprit.id)
  return reserveWorkers(symptom, bottleneck, connection, bottleneck.replicas)
}

/**
 * Limits the wait in the server's queue. A request that has waited for half of its caller's timeout would probably be
 * served in vain.
 */
export function shed(symptom: Symptom): Design | undefined {
  const { design } = symptom
  const server = overloadedIn(symptom)
  const limitsMs = design.connections.flatMap(({ to, timeoutMs }) => (to === server?.id ? (timeoutMs ?? []) : []))
  if (!server || limitsMs.length === 0) return undefined
  return editComponent(design, server.id, {
    maxWaitMs: server.maxWaitMs ?? roundTimeout(Math.min(...limitsMs) / 2, Math.floor),
  })
}

/** Makes the server drop abandoned work. A server that works for callers who have left can stay overloaded for ever. */
export function cancelAbandoned(symptom: Symptom): Design | undefined {
  const server = overloadedIn(symptom)
  if (server?.kind !== 'service' && server?.kind !== 'database') return undefined
  return editComponent(symptom.design, server.id, { cancelsAbandoned: true })
}

export function fillLate({ design, bottleneck }: Symptom): Design {
  return editCachedCalls(design, ({ call }) => (call === bottleneck?.id ? { lateFill: true } : {}))
}

/** A noisy neighbour gets at most half of its rate, and no more than the other clients leave of the server's capacity. */
export function limitLargestClient({ design, fault, bottleneck }: Symptom): Design | undefined {
  if (!bottleneck || fault) return undefined
  const { id, workers, replicas, timeMs } = bottleneck
  const [largest, ...others] = clientsOf(design)
    .filter((client) => reaches(design, client.id, id, 'calls-and-messages'))
    .toSorted((a, b) => b.rate - a.rate)
  if (!largest || others.length === 0) return undefined
  const spare = (SAFE_LOAD * workers * replicas * 1000) / timeMs - others.reduce((sum, { rate }) => sum + rate, 0)
  // Behind a cache, the server only sees a part of the requests, and the others may seem to leave nothing.
  const rate = Math.ceil(spare > 0 ? Math.min(spare, largest.rate / 2) : largest.rate / 2)
  return editConnections(design, null, ({ from, rateLimit = { rate, burst: defaultBurst(rate), perClient: false } }) =>
    from === largest.id ? { rateLimit } : {},
  )
}

export function coalesce({ design, bottleneck }: Symptom): Design {
  return editCachedCalls(design, ({ call }) => (call === bottleneck?.id ? { coalesce: true } : {}))
}

/** Switches to least connections the load balancers that use this algorithm in front of the server. */
function rebalance(
  design: Design,
  server: Server | undefined,
  algorithm: LoadBalancer['algorithm'],
): Design | undefined {
  if (!server || nodeIdsOf(server).length === 1) return undefined
  return serversOf(design)
    .filter(
      (one) =>
        one.kind === 'load-balancer' && one.algorithm === algorithm && targetsOf(design, one.id).includes(server.id),
    )
    .reduce((next, { id }) => editComponent(next, id, { algorithm: 'least-connections' }), design)
}

export function preferIdleReplicas({ design, fault, suspect }: Symptom): Design | undefined {
  return fault?.kind === 'slow' ? rebalance(design, suspect, 'round-robin') : undefined
}

/**
 * Switches a load balancer from hashing to least connections. Hashing keeps a key on its replica, however hot the key
 * or slow the replica.
 */
export function stopHashing(symptom: Symptom): Design | undefined {
  const { design, fault, suspect } = symptom
  return rebalance(design, fault?.kind === 'slow' ? suspect : overloadedIn(symptom), 'hash')
}

export function serveStale({ design, fault, suspect }: Symptom): Design {
  const isInFront = ({ id }: Server) =>
    fault?.kind === 'zone' || (suspect && id !== suspect.id && reaches(design, id, suspect.id, 'calls'))
  return serversOf(design)
    .filter((one) => one.kind === 'cdn' && !one.staleIfErrorMs && isInFront(one))
    .reduce((next, { id }) => editComponent(next, id, { staleIfErrorMs: STALE_IF_ERROR_MS }), design)
}

/** By Little's law, the workers that a third party's quota can keep busy. Infinite if the server calls none. */
function workersWithinQuota(design: Design, { id, kind, replicas, timeMs }: Server): number {
  const callees = kind === 'worker' ? targetsOf(design, id).map((to) => serverOf(design, to) as Server) : []
  const jobMs = callees.reduce((sum, callee) => sum + callee.timeMs, timeMs)
  const quota = Math.min(
    ...callees.map((callee) => (callee.kind === 'third-party' && callee.rateLimit) || Number.POSITIVE_INFINITY),
  )
  return Math.max(1, Math.floor((quota * Math.max(1, jobMs)) / 1000 / replicas))
}

/** Lowers the workers to what a quota allows. Workers that catch up faster than a quota allows only have their calls rejected. */
export function fitQuota({ design, objective }: Symptom): Design | undefined {
  if (objective.kind !== 'backlog') return undefined
  const fit = (next: Design, server: Server) =>
    editComponent(next, server.id, { workers: Math.min(server.workers, workersWithinQuota(design, server)) })
  return serversOf(design).reduce(fit, design)
}

/** Replicas that already run need no time to start. */
export function raiseMinimum({ design, bottleneck }: Symptom): Design | undefined {
  const max = bottleneck && autoscaleOf(bottleneck)?.max
  return max && 2 * bottleneck.replicas < max
    ? editComponent(design, bottleneck.id, { replicas: 2 * bottleneck.replicas })
    : undefined
}

/** Twice the workers, or enough for the load that the server gets when a faulty cache and a bulkhead pass everything on. */
export function addWorkers(symptom: Symptom): Design | undefined {
  const { design, suspect } = symptom
  const server = overloadedIn(symptom)
  if (!server) return undefined
  const uncached = editCachedCalls(design, ({ cache }) => (cache === suspect?.id ? { cache: undefined } : {}))
  const overload = findOverloads(editConnections(uncached, server.id, () => ({ bulkhead: undefined }))).find(
    ({ id }) => id === server.id,
  )
  const workers = Math.ceil(
    server.workers * Math.max(2, overload ? overload.arriving / overload.capacity / SAFE_LOAD : 0),
  )
  return workers > workersWithinQuota(design, server) ? undefined : editComponent(design, server.id, { workers })
}

/**
 * Shortens a cache's timeout, and adds workers behind it. A shorter timeout sends all of a dead cache's reads to the
 * component behind it, which must then carry them.
 */
export function bypassCache(symptom: Symptom): Design | undefined {
  const { design, suspect } = symptom
  const quick = suspect?.kind === 'cache' && timeOut(symptom)
  if (!quick || JSON.stringify(quick) === JSON.stringify(design)) return undefined
  const read = design.components.flatMap(stepsOf).find(({ step }) => 'call' in step && step.cache === suspect.id)?.step
  return addWorkers({ ...symptom, design: quick, suspect, bottleneck: serverOf(design, read && targetOf(read)) })
}
