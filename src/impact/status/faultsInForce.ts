// What a run's lines have broken at an instant. Times are in µs.

import { type Intervention, startTime } from '../../sim/intervention.ts'
import { activeLines, type Faults, faultsAt } from '../../sim/interventions/activeFaults.ts'
import { boundariesOf } from '../../sim/interventions/boundaries.ts'
import { expandAllHosts } from '../../sim/interventions/hosts.ts'
import type { Topology } from '../../sim/model.ts'
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'

export interface FaultsInForce {
  readonly faults: Faults
  /** The lines in force, other than crashes. */
  readonly lines: readonly Intervention[]
}

/** Returns the faults in force at any instant. It keeps its last answer, which holds until a line begins or ends. */
export function followFaults(interventions: readonly Intervention[], topology: Topology): (t: number) => FaultsInForce {
  const slowCallEnds = interventions.filter((line) => line.kind === 'slowCall').map(endOfSlowCall)
  const changes = [...boundariesOf(interventions).map(({ at }) => at), ...slowCallEnds].sort((a, b) => a - b)
  let last: { readonly period: number; readonly inForce: FaultsInForce } | undefined
  return (t) => {
    const period = partitionPoint(changes.length, (index) => (changes[index] as number) > t)
    if (last?.period !== period) last = { period, inForce: faultsInForce(interventions, topology, t) }
    return last.inForce
  }
}

const endOfSlowCall = ({ at, byUs, calls }: Extract<Intervention, { kind: 'slowCall' }>) => at + byUs * calls

export function faultsInForce(interventions: readonly Intervention[], topology: Topology, t: number): FaultsInForce {
  const faults = faultsAt(expandAllHosts(interventions, topology.nodes), t)
  const { skewUs } = faultsAt(interventions, t)
  const active = new Set(activeLines(interventions, t))
  const isInForce = (line: Intervention): boolean => {
    if (active.has(line)) return true
    if (line.kind === 'slowCall') return line.at <= t && t < endOfSlowCall(line)
    // No repair undoes these.
    return (line.kind === 'diskLose' || line.kind === 'diskCorrupt') && line.at <= t
  }
  // Jumps of the same clock add up, and can cancel out.
  const skews = Object.entries(skewUs).flatMap(([node, byUs]): Intervention[] => {
    const jumps = interventions.filter((line) => line.kind === 'skew' && line.node === node && line.at <= t)
    return byUs === 0 ? [] : [{ kind: 'skew', node, byUs, at: Math.max(...jumps.map(startTime)) }]
  })
  return { faults, lines: [...interventions.filter(isInForce), ...skews] }
}
