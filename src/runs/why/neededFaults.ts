// Finds the faults that a violation needs, by simulating the run without them. Following the events' causes would not
// find them, because most faults act by making something not happen.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import type { Run } from '../../sim/run.ts'
import { withValidInterventions } from '../validInterventions.ts'
import type { Replayer } from './replay.ts'

export interface NeededFault {
  readonly fault: Intervention
  /** True if the run without this one fault has no violation. Otherwise, other faults can take its place. */
  readonly isDecisive: boolean
}

/**
 * Returns faults that are enough to violate the claim, and of which none can be left out. The list is empty if the claim
 * is violated without any fault, and null if the budget ran out. `at` is the time of the violation (µs).
 */
export function findNeededFaults(run: Run, pattern: Pattern, at: number, replayer: Replayer): NeededFault[] | null {
  const allFaults = run.interventions.filter(isFault)
  const violationTimes = new Map<string, number | undefined>()

  /** When the claim is violated if only these faults occur. A crash takes its restart with it. */
  function violatedAt(faults: readonly Intervention[]): number | undefined {
    const key = faults.map((fault) => allFaults.indexOf(fault)).join()
    if (!violationTimes.has(key) && replayer.isComplete()) {
      const interventions = run.interventions.filter((line) => !isFault(line) || faults.includes(line))
      violationTimes.set(key, replayer.replay(withValidInterventions({ ...run, interventions }, pattern))?.verdict.at)
    }
    return violationTimes.get(key)
  }

  let needed = allFaults.filter((fault) => startTime(fault) <= at)
  if (needed.length === 0) return []
  const without = (faults: readonly Intervention[], fault: Intervention) => faults.filter((other) => other !== fault)
  // First remove the faults that change nothing, so that what remains explains this violation rather than another one.
  for (const fault of needed) if (violatedAt(without(needed, fault)) === at) needed = without(needed, fault)
  for (let count = Number.POSITIVE_INFINITY; needed.length < count; ) {
    count = needed.length
    for (const fault of needed) if (violatedAt(without(needed, fault)) !== undefined) needed = without(needed, fault)
  }
  const result = needed.map((fault) => ({ fault, isDecisive: violatedAt(without(allFaults, fault)) === undefined }))
  return replayer.isComplete() ? result : null
}
