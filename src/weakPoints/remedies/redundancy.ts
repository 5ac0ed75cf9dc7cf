// Remedies that let other replicas take over: health checks, replicas, failover, draining and zones.
import { isReplicated, isSynchronous } from '../../designer/control/configuration.ts'
import type { Design, HealthCheck } from '../../designer/design.ts'
import { allArrivals, arrivalsAwaitedBy, arrivalsOfMessages, callsOn } from '../../designer/document/arrivals.ts'
import { NODES_MAX } from '../../designer/document/limits.ts'
import { findOverloads } from '../../designer/document/overloads.ts'
import * as schema from '../../designer/document/schema.ts'
import { sourcesOf } from '../../designer/document/wiring.ts'
import { editComponent } from '../../designer/editing/changes.ts'
import { addFailover, setReplicas } from '../../designer/editing/operations.ts'
import { isDeployed, KINDS } from '../../designer/kinds.ts'
import { autoscaleOf, initialNodesOf } from '../../designer/nodeIds.ts'
import { zoneOf } from '../../designer/zones.ts'
import { isFarApart } from './calls.ts'
import { editConnections } from './designEdits.ts'
import { isProvided, isSlowdown, type Server, type Symptom, serverOf, serversOf } from './symptom.ts'

const HEALTH_CHECK = schema.healthCheck.parse({})

/** The components that lose a replica to the fault. */
function struckBy({ design, fault, suspect }: Symptom): Server[] {
  if (fault?.kind !== 'zone') return suspect && fault && fault.kind !== 'all-slow' ? [suspect] : []
  return serversOf(design).filter((server) =>
    initialNodesOf(server).some((_, index) => zoneOf(design, server, index) === fault.zone),
  )
}

const isWrittenDatabase = (design: Design, { id, kind }: Server): boolean =>
  kind === 'database' && allArrivals(design).some(({ at, write }) => at === id && write)

/** Only the callers that can choose between its replicas check them. */
function withHealthChecks(design: Design, { id }: Server): Design {
  const { kind, replicas } = serverOf(design, id) as Server
  if (replicas === 1 || !KINDS[kind].hasInterchangeableReplicas) return design
  const checked = editConnections(design, id, (connection, caller) => {
    const needsPrimary = kind === 'database' && callsOn(design, connection).every(({ write }) => write)
    return caller.kind === 'load-balancer' || needsPrimary
      ? {}
      : { healthCheck: connection.healthCheck ?? HEALTH_CHECK }
  })
  return serversOf(design)
    .filter(
      (caller) => caller.kind === 'load-balancer' && !caller.healthCheck && sourcesOf(design, id).includes(caller.id),
    )
    .reduce((next, balancer) => editComponent(next, balancer.id, { healthCheck: HEALTH_CHECK }), checked)
}

/** A check does no work, so a slow replica passes it. */
export function checkHealth(symptom: Symptom): Design | undefined {
  return isSlowdown(symptom.fault) ? undefined : struckBy(symptom).reduce(withHealthChecks, symptom.design)
}

const detectionMs = ({ intervalMs, failures, timeoutMs }: HealthCheck): number => intervalMs * failures + timeoutMs

/** For a check that takes twice as long as the usual one to notice a dead replica. A very slow one gets the usual times, and another half of them. */
function hasten(check: HealthCheck | undefined): { healthCheck?: HealthCheck } {
  if (!check || !isFarApart(detectionMs(HEALTH_CHECK), detectionMs(check))) return {}
  const shorten = (ms: number, usualMs: number) => Math.min(ms, ms >= 4 * usualMs ? usualMs : usualMs / 2)
  const intervalMs = shorten(check.intervalMs, HEALTH_CHECK.intervalMs)
  const timeoutMs = shorten(check.timeoutMs, HEALTH_CHECK.timeoutMs)
  return { healthCheck: { ...check, intervalMs, timeoutMs, failures: Math.min(check.failures, HEALTH_CHECK.failures) } }
}

export function checkSooner(symptom: Symptom): Design | undefined {
  if (isSlowdown(symptom.fault)) return undefined
  return struckBy(symptom)
    .filter(({ replicas }) => replicas > 1)
    .reduce(
      (design, { id }) =>
        serversOf(design).reduce(
          (next, caller) =>
            caller.kind === 'load-balancer' && sourcesOf(design, id).includes(caller.id)
              ? editComponent(next, caller.id, hasten(caller.healthCheck))
              : next,
          editConnections(design, id, ({ healthCheck }) => hasten(healthCheck)),
        ),
      symptom.design,
    )
}

/** For a single replica, or for survivors that cannot carry the load. A database that takes writes needs a failover instead. */
export function addReplica({ design, fault, objective, suspect, bottleneck }: Symptom): Design | undefined {
  if (!suspect || !fault || fault.kind === 'all-slow') return undefined
  const { id, kind, replicas } = suspect
  if (replicas > 1 && suspect !== bottleneck && !overloadsSurvivors(design, suspect)) return undefined
  if (isProvided(design, suspect) || kind === 'cache' || isWrittenDatabase(design, suspect)) return undefined
  if (fault.kind === 'slow' && kind !== 'worker') return undefined
  // No replica of a queue has the messages of another.
  const messages = objective.kind === 'backlog' && kind !== 'queue' ? arrivalsOfMessages(design, objective.queue) : []
  const work = 'percent' in objective ? arrivalsAwaitedBy(design, objective) : messages
  return work.some(({ at }) => at === id) ? withHealthChecks(setReplicas(design, id, replicas + 1), suspect) : undefined
}

/** This only shows in a run once a health check sends them the dead replica's share. An autoscaler would come too late. */
function overloadsSurvivors(design: Design, server: Server): boolean {
  const unscaled = autoscaleOf(server) ? editComponent(design, server.id, { autoscale: undefined }) : design
  return server.replicas - 1 <= replicasForLoad(unscaled, server.id)
}

function withFailover(design: Design, server: Server): Design {
  return server.kind === 'database' && !server.failover && isWrittenDatabase(design, server)
    ? addFailover(design, server)
    : design
}

export function failOver({ design, fault, suspect }: Symptom): Design | undefined {
  return suspect && fault && !isSlowdown(fault) ? withFailover(design, suspect) : undefined
}

/** A killed standby is noticed at once, but only a second one can stand in for a silent one. */
export function needOneStandby(symptom: Symptom): Design {
  const { design, fault } = symptom
  const hitsStandby = fault !== null && (fault.kind === 'zone' || ('isStandby' in fault && fault.isStandby === true))
  return struckBy(symptom).reduce((next, server) => {
    if (server.kind !== 'database' || !server.failover || !isSynchronous(server) || !hitsStandby || isSlowdown(fault))
      return next
    const replicas = Math.max(server.replicas, fault.kind === 'kill' ? 2 : 3)
    // Such a failover needs every standby, so it could not follow the loss of a zone that one shares with the primary.
    const standbys = Array.from({ length: replicas - 1 }, (_, index) => zoneOf(design, server, index + 1))
    if (server.zone === undefined && design.zones && standbys.includes(zoneOf(design, server, 0))) return next
    return editComponent(next, server.id, { replicas, failover: { ...server.failover, anyStandby: true } })
  }, design)
}

/**
 * It comes with a failover, which gives up a silent standby, and sends it no reads until it has caught up. Writes wait for
 * all the standbys, since any of them may be read.
 */
export function replicateSynchronously({ design }: Symptom): Design {
  return design.components.filter(isReplicated).reduce((next, { id, replicas, failover }) => {
    const managed = failover ?? schema.failover.parse({ anyStandby: replicas === 2 })
    return editComponent(next, id, { lagMs: undefined, failover: managed })
  }, design)
}

export function drain({ design, fault }: Symptom): Design | undefined {
  if (fault?.kind !== 'rolling-restart') return undefined
  return design.rollout?.drainMs
    ? design
    : { ...design, rollout: schema.rollout.parse({ startMs: design.rollout?.startMs }) }
}

export function drainPairs(symptom: Symptom): Design | undefined {
  const draining = drain(symptom)
  const singles = serversOf(symptom.design).filter((server) => isDeployed(server) && server.replicas === 1)
  return draining && singles.reduce((next, { id }) => setReplicas(next, id, 2), draining)
}

/** Each component in the lost zone gets enough replicas elsewhere, and a way to reach them. */
export function spreadOverZones(symptom: Symptom): Design | undefined {
  if (symptom.fault?.kind !== 'zone') return undefined
  return struckBy(symptom).reduce((next, server) => {
    const spread = setReplicas(
      editComponent(next, server.id, { zone: undefined }),
      server.id,
      replicasToLoseZone(next, server),
    )
    return withHealthChecks(withFailover(spread, serverOf(spread, server.id) as Server), server)
  }, symptom.design)
}

function replicasToLoseZone(design: Design, { id, replicas }: Server): number {
  const { zones = 2 } = design
  const survivorsOf = (count: number) => count - Math.ceil(count / zones)
  const needed = replicasForLoad(design, id)
  let count = replicas
  while (survivorsOf(count) <= needed && count <= NODES_MAX) count += 1
  return count
}

/** How many replicas the load would fill, by the estimate that the warnings use. 0 if one is enough. */
function replicasForLoad(design: Design, id: string): number {
  const overload = findOverloads(editComponent(design, id, { replicas: 1 })).find((one) => one.id === id)
  return overload ? overload.arriving / overload.capacity : 0
}
