import { endOf, faultsUntil } from '../../../impact/faults.ts'
import { followFaults } from '../../../impact/status/faultsInForce.ts'
import type { StatusChange } from '../../../impact/status/statusHistory.ts'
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
  return findRepairTime(run, pattern, topology, { t, snapshot }) > Math.max(...violations.map(({ since }) => since))
}

/** True if every fault has ended by this frame, and the system was degraded or stopped while they lasted. */
export function isOutageOver(
  run: Run,
  pattern: Pattern,
  topology: Topology,
  frame: Pick<Frame, 't' | 'snapshot'>,
  changes: readonly StatusChange[],
): boolean {
  const [first] = faultsUntil(run, pattern, frame.t)
  if (!first) return false
  const repairUs = findRepairTime(run, pattern, topology, frame)
  return changes.some(({ t, level }) => t >= startTime(first) && t < repairUs && level !== null && level !== 'working')
}

/** When the last fault ended, or -Infinity if one is still in force or none has had a duration. */
function findRepairTime(
  run: Run,
  pattern: Pattern,
  topology: Topology,
  { t, snapshot }: Pick<Frame, 't' | 'snapshot'>,
): number {
  const faults = faultsUntil(run, pattern, t)
  // A node can crash without a line, and nothing ends an operator's action that counts as a fault.
  const isAnyInForce =
    Object.values(snapshot.nodes).some(({ status }) => status === 'crashed') ||
    faults.some(({ kind }) => kind === 'do') ||
    followFaults(run.interventions, topology)(t).lines.length > 0
  if (isAnyInForce) return -Infinity
  const ends = faults.flatMap((fault) => {
    const endUs = endOf(fault, run, topology.nodes)
    return endUs > startTime(fault) && endUs <= t ? [endUs] : []
  })
  return Math.max(...ends)
}
