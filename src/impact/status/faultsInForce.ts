// What a run's lines have broken at an instant. Times are in µs.
import type { Intervention } from '../../sim/intervention.ts'
import { endTime, type Faults, faultsAt } from '../../sim/interventions/activeFaults.ts'
import { expandAllHosts } from '../../sim/interventions/hosts.ts'
import type { Topology } from '../../sim/model.ts'

export interface FaultsInForce {
  readonly faults: Faults
  /** The lines in force, other than crashes. */
  readonly lines: readonly Intervention[]
}

export function faultsInForce(interventions: readonly Intervention[], topology: Topology, t: number): FaultsInForce {
  const faults = faultsAt(expandAllHosts(interventions, topology.nodes), t)
  const { partition, skewUs } = faultsAt(interventions, t)
  const isInForce = (line: Intervention): boolean => {
    if ('from' in line) return line.from <= t && t < endTime(line, interventions)
    if (line.kind === 'partition') return line.groups === partition
    if (line.kind === 'slowCall') return line.at <= t && t < line.at + line.byUs * line.calls
    // No repair undoes these.
    return (line.kind === 'diskLose' || line.kind === 'diskCorrupt') && line.at <= t
  }
  // Jumps of the same clock add up, and can cancel out.
  const skews = Object.entries(skewUs).flatMap(([node, byUs]): Intervention[] =>
    byUs === 0 ? [] : [{ kind: 'skew', node, byUs, at: t }],
  )
  return { faults, lines: [...interventions.filter(isInForce), ...skews] }
}
