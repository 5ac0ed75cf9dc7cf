// Decides whether a run's faults are among those that the design must survive.
import { type Intervention, type InterventionKind, startTime } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinSentences, joinWithOr } from '../../text/sentences.ts'
import { reportingNodes } from '../control/configuration.ts'
import { rollingRestart } from '../control/rollout.ts'
import type { Design, FaultKind, SystemFaultKind } from '../design.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { zoneId, zonesOf } from '../zones.ts'

const INTERVENTION_KINDS: Readonly<Record<FaultKind | SystemFaultKind, readonly InterventionKind[]>> = {
  kill: ['kill'],
  crash: ['crash'],
  slow: ['slow'],
  'all-slow': ['slow'],
  'cut-off': ['cut', 'partition'],
  zone: ['crash'],
  'rolling-restart': ['kill'],
}

export function toleratedKinds({ mustSurvive }: Design): InterventionKind[] {
  return [...new Set(mustSurvive.faults.flatMap((fault) => INTERVENTION_KINDS[fault]))]
}

/** True if there is no fault, or a single one that the design must survive. A change of traffic counts as a fault. */
export function mustSurvive(design: Design, interventions: readonly Intervention[]): boolean {
  const faults = interventions.filter(isFault)
  const [fault] = faults
  if (!fault) return true
  const nodeCount = design.components.flatMap(nodeIdsOf).length + Math.sign(reportingNodes(design).length)
  const required = design.components.filter(({ id }) => design.mustSurvive.components.includes(id)).map(nodeIdsOf)
  const hasOneVictim = faults.length === 1 && victimsOf(fault, nodeCount).some((node) => required.flat().includes(node))
  return design.mustSurvive.faults.some((kind) => {
    if (kind === 'all-slow') return required.some((replicas) => slowsExactly(faults, replicas))
    if (kind === 'rolling-restart') return isRollingRestart(design, interventions)
    if (kind === 'zone')
      return faults.length === 1 && fault.kind === 'crash' && zonesOf(design).map(zoneId).includes(fault.node)
    return hasOneVictim && INTERVENTION_KINDS[kind].includes(fault.kind === 'slowCall' ? 'slow' : fault.kind)
  })
}

function isRollingRestart(design: Design, interventions: readonly Intervention[]): boolean {
  const lines = interventions.filter(({ kind }) => kind !== 'ask')
  const print = (list: readonly Intervention[]) => list.map(printIntervention).sort().join()
  return print(lines) === print(rollingRestart(design, Math.min(...lines.map(startTime))))
}

/** True if the faults slow down each of the replicas over the same period, and do nothing else. */
function slowsExactly(faults: readonly Intervention[], replicas: readonly string[]): boolean {
  const slowdowns = faults.filter((fault) => fault.kind === 'slow')
  return (
    faults.length === replicas.length &&
    replicas.every((replica) => slowdowns.some(({ node }) => node === replica)) &&
    slowdowns.every(({ from, to }) => from === slowdowns[0]?.from && to === slowdowns[0].to)
  )
}

/** Returns the nodes that the fault crashes, slows down, or cuts off from all the others. */
function victimsOf(fault: Intervention, nodeCount: number): readonly string[] {
  if (fault.kind === 'cut') {
    const { a, b, way } = fault.link
    return way === 'both' && (a === '*' || b === '*') ? [a, b] : []
  }
  if (fault.kind === 'partition') {
    const splitsAllInTwo = fault.groups.length === 2 && fault.groups.flat().length === nodeCount
    return splitsAllInTwo ? fault.groups.filter((group) => group.length === 1).flat() : []
  }
  return 'node' in fault ? [fault.node] : []
}

const FAULT_VERBS: Readonly<Record<FaultKind, LocalizedText>> = {
  kill: { en: 'is killed', fr: 'est tué' },
  crash: { en: 'crashes', fr: 'plante' },
  slow: { en: 'slows down', fr: 'ralentit' },
  'all-slow': { en: 'slows down with all its peers', fr: 'ralentit avec tous ses pairs' },
  'cut-off': { en: 'is cut off', fr: 'est isolé' },
}

const SYSTEM_FAULTS: Readonly<Record<SystemFaultKind, LocalizedText>> = {
  zone: { en: 'the loss of a zone', fr: 'la perte d’une zone' },
  'rolling-restart': { en: 'a rolling restart', fr: 'un redémarrage progressif' },
}

const isSystemFault = (kind: FaultKind | SystemFaultKind): kind is SystemFaultKind => kind in SYSTEM_FAULTS

export function describeAssumptions({ mustSurvive: { faults, components } }: Design): LocalizedText {
  const local = components.length === 0 ? [] : faults.filter((kind): kind is FaultKind => !isSystemFault(kind))
  const { en, fr } = joinWithOr(faults.filter(isSystemFault).map((kind) => SYSTEM_FAULTS[kind]))
  if (local.length > 0)
    return joinSentences([
      describeLocalFaults(local, components),
      en !== '' && { en: `It may also be ${en}.`, fr: `Ce peut aussi être ${fr}.` },
    ])
  if (en === '') return { en: 'There is no fault.', fr: 'Il n’y a aucune panne.' }
  return { en: `There is at most one fault: ${en}.`, fr: `Il y a au plus une panne : ${fr}.` }
}

function describeLocalFaults(faults: readonly FaultKind[], components: readonly string[]): LocalizedText {
  const verbs = joinWithOr(faults.map((fault) => FAULT_VERBS[fault]))
  const ids = joinWithOr(components.map((id) => ({ en: id, fr: id })))
  return {
    en: `There is at most one fault, in which one replica of ${ids.en} ${verbs.en}.`,
    fr: `Il y a au plus une panne : un réplica ${verbs.fr} (${ids.fr}).`,
  }
}
