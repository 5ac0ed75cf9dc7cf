// What a remedy costs under faults that it was not tested with, or in a real system. These follow from the design's settings.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design } from '../../designer/design.ts'
import { findOverloads } from '../../designer/document/overloads.ts'
import { mostRetriedChain } from '../../designer/document/retryChains.ts'
import { kindOf } from '../../designer/document/wiring.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { isOptional } from './calls.ts'
import { SAFE_LOAD } from './load.ts'
import * as texts from './remedyTexts.ts'
import { serverOf } from './symptom.ts'

export function describeRisks(before: Design, after: Design): LocalizedText[] {
  const risks = after.components.flatMap((server, index) => {
    const old = before.components[index]
    if (server.kind === 'queue' && old?.kind === 'queue' && server.replicas > old.replicas)
      return nameComponents(texts.onlyPartitions(server.id), after)
    if (server.kind === 'load-balancer' && old?.kind === 'load-balancer' && old.algorithm === 'hash')
      return server.algorithm === 'hash' ? [] : texts.LOSES_AFFINITY
    if ('ttlMs' in server && old && 'ttlMs' in old) return server.ttlMs < old.ttlMs ? texts.LOWERS_HIT_RATE : []
    if (server.kind !== 'database' || old?.kind !== 'database' || !server.failover) return []
    if (old.failover && old.lagMs === server.lagMs) return []
    if (server.lagMs !== undefined) return nameComponents(texts.losesLag(server.id, server.lagMs), after)
    return server.replicas > 2 && server.failover.anyStandby ? [] : texts.STALLS_WITHOUT_STANDBY
  })
  const makesClientCheck = after.connections.some(
    ({ from, healthCheck }, index) =>
      healthCheck && !before.connections[index]?.healthCheck && kindOf(after, from) === 'client',
  )
  const addsBulkhead = after.connections.some(({ bulkhead }, index) => bulkhead && !before.connections[index]?.bulkhead)
  const hurried = after.connections.filter(
    ({ timeoutMs = Number.POSITIVE_INFINITY }, index) =>
      timeoutMs < (before.connections[index]?.timeoutMs ?? Number.POSITIVE_INFINITY),
  )
  const layersOf = (design: Design) => mostRetriedChain(design, () => true).layers
  return [
    ...new Set(risks),
    ...describeLostCapacity(before, after),
    ...(makesClientCheck ? [texts.CLIENTS_DO_NOT_CHECK] : []),
    ...(hurried.some(({ to }) => kindOf(after, to) === 'database') ? [texts.CUTS_WRITES] : []),
    ...(hurried.some((connection) => isOptional(after, connection)) ? [texts.CUTS_OPTIONAL_CALLS] : []),
    ...(addsBulkhead ? [texts.CAPS_TRAFFIC] : []),
    ...(layersOf(after) > Math.max(1, layersOf(before)) ? [texts.RETRIES_MULTIPLY] : []),
  ]
}

/** Warns of each component whose fewer workers only just keep up with the normal traffic. */
function describeLostCapacity(before: Design, after: Design): LocalizedText[] {
  const workersIn = (design: Design, id: string) => serverOf(design, id)?.workers ?? 0
  return findOverloads(after, SAFE_LOAD)
    .filter(({ id }) => workersIn(after, id) < workersIn(before, id))
    .map((load) => nameComponents(texts.noSpareCapacity(load), after))
}
