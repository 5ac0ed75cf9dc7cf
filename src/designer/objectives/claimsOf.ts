// Turns a design's objectives into claims. A claim is guaranteed under the faults that the design must survive, so its
// violation there is a weak point of the design.

import type { Claim, Monitor } from '../../sim/claim.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { explainObjective } from '../causes/findCause.ts'
import type { Design, Objective } from '../design.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { lostWriteMonitor } from './acknowledgedWrites.ts'
import { describeAssumptions, mustSurvive, toleratedKinds } from './assumptions.ts'
import { backlogMonitor } from './backlog.ts'
import { databaseCallsMonitor } from './databaseCalls.ts'
import { duplicateWriteMonitor } from './duplicateWrite.ts'
import { describeOutlasted, isOutlasted, isSlowToTest } from './freshness.ts'
import { freshReadMonitor } from './freshReads.ts'
import { lostMessageMonitor } from './lostMessage.ts'
import { recoveryMonitor, successMonitor, tolerantSuccessMonitor } from './success.ts'
import { targetIn } from './successWindows.ts'
import { describeObjective, describeTooFewRequests, describeTooShortRun } from './wording.ts'

export function claimsOf(design: Design): Claim[] {
  const assumes = describeAssumptions(design)
  return [...objectivesById(design)].map(([id, objective]) => ({
    id,
    kind: objective.kind.startsWith('no-') || objective.kind === 'fresh-reads' ? 'safety' : 'liveness',
    ...describeObjective(objective),
    assumes,
    ...suspensionOf(design, objective),
    tolerates: toleratedKinds(design),
    // A design has no situations.
    counterexample: '',
    hasNoNearMisses: true,
    promised: (_settings, _variant, interventions) => mustSurvive(design, interventions),
    explain: (violation) => explainObjective(design, objective, violation),
    monitor: () => monitorOf(design, objective),
  }))
}

/** Says why a run may leave the objective untested although it has requests, if one can. */
export function suspensionOf(design: Design, objective: Objective): { readonly suspension?: LocalizedText } {
  const outlasted = describeOutlasted(design, objective)
  if (outlasted) return { suspension: outlasted }
  if (objective.kind === 'fresh-reads')
    return isSlowToTest(design, objective.staleMs) ? { suspension: describeTooShortRun(objective.staleMs) } : {}
  const isByWindow = 'percent' in objective || objective.kind === 'database-calls'
  return isByWindow ? { suspension: describeTooFewRequests(design, objective) } : {}
}

/**
 * An id is made of the objective's kind and of what it is about, as in `success-users-read`, so that it outlives a
 * change of its numbers or of the other objectives. A second objective with the same id gets `-2`, and so on.
 */
export function objectivesById({ objectives }: Design): ReadonlyMap<string, Objective> {
  const byId = new Map<string, Objective>()
  for (const objective of objectives) {
    const base = [objective.kind, ...subjectsOf(objective)].filter((word) => word !== undefined).join('-')
    let id = base
    for (let count = 2; byId.has(id); count++) id = `${base}-${count}`
    byId.set(id, objective)
  }
  return byId
}

/** The objectives that cannot hold, because TTLs and lags reach what they allow. */
export function outlastedIds(design: Design): string[] {
  return [...objectivesById(design)].flatMap(([id, objective]) => (isOutlasted(design, objective) ? id : []))
}

function subjectsOf(objective: Objective): readonly (string | undefined)[] {
  if (objective.kind === 'success' || objective.kind === 'recovery') return [objective.client, objective.route]
  return objective.kind === 'backlog' ? [objective.queue] : []
}

function monitorOf(design: Design, objective: Objective): Monitor<unknown> {
  switch (objective.kind) {
    case 'success':
      return objective.maxOutageMs === undefined
        ? successMonitor(targetIn(design, objective))
        : tolerantSuccessMonitor(targetIn(design, objective), objective.maxOutageMs)
    case 'recovery':
      return recoveryMonitor(targetIn(design, objective), objective.afterMs)
    case 'backlog':
      return backlogMonitor(queueNodes(design, objective.queue), objective.withinMs)
    case 'database-calls': {
      const databases = design.components.filter(({ kind }) => kind === 'database')
      return databaseCallsMonitor(new Set(databases.flatMap(nodeIdsOf)), objective.perRequest)
    }
    case 'no-duplicate-write':
      return duplicateWriteMonitor()
    case 'no-lost-message':
      return lostMessageMonitor(queueNodes(design))
    case 'no-lost-write':
      return lostWriteMonitor(design)
    case 'fresh-reads':
      return freshReadMonitor(design, objective.staleMs)
  }
}

/** Returns the replicas of one queue, or of all of them. */
export function queueNodes({ components }: Design, queue?: string): ReadonlySet<string> {
  return new Set(components.filter(({ id, kind }) => kind === 'queue' && id === (queue ?? id)).flatMap(nodeIdsOf))
}
