import { endOf, faultsUntil } from '../../../impact/faults.ts'
import { followFaults } from '../../../impact/status/faultsInForce.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { startTime } from '../../../sim/intervention.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Run } from '../../../sim/run.ts'
import type { Frame } from '../../../view/frame.ts'

/**
 * True if a claim is violated at this frame, and every fault has ended, the last of them after the latest violation. A
 * fault without a duration, such as a lost message, has no end that could have repaired anything.
 */
export function isRepaired(
  run: Run,
  pattern: Pattern,
  topology: Topology,
  { t, snapshot }: Pick<Frame, 't' | 'snapshot'>,
): boolean {
  const violations = Object.values(snapshot.claims).filter(({ verdict }) => verdict === 'violated')
  if (violations.length === 0) return false
  const faults = faultsUntil(run, pattern, t)
  // A node can crash without a line, and nothing ends an operator's action that counts as a fault.
  const isAnyInForce =
    Object.values(snapshot.nodes).some(({ status }) => status === 'crashed') ||
    faults.some(({ kind }) => kind === 'do') ||
    followFaults(run.interventions, topology)(t).lines.length > 0
  if (isAnyInForce) return false
  const violatedUs = Math.max(...violations.map(({ since }) => since))
  return faults.some((fault) => {
    const endUs = endOf(fault, run, topology.nodes)
    return endUs > Math.max(startTime(fault), violatedUs) && endUs <= t
  })
}
