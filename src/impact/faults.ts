// Reads a run's script: which faults have begun, when they end, and the run without them. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { categoryOf, isCrash } from '../sim/interventionCategory.ts'
import { endTime } from '../sim/interventions/activeFaults.ts'
import { expandHosts } from '../sim/interventions/hosts.ts'
import type { NodeSpec } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_S } from '../sim/time.ts'

/** The faults that have begun by `t`, oldest first. */
export function faultsUntil({ interventions }: Run, pattern: Pattern, t: number): Intervention[] {
  return interventions
    .filter((line) => isFaultIn(pattern, line) && startTime(line) <= t)
    .sort((a, b) => startTime(a) - startTime(b))
}

/** Returns the run that plays on from `t` to `until`: the faults in force stay, and the later lines are dropped. */
export function playingOn(run: Run, t: number, until: number): Run {
  const interventions = run.interventions
    .filter((line) => startTime(line) <= t)
    // A ramp keeps its end, which gives its slope.
    .map((line) =>
      'to' in line && (line.to ?? 0) > t && !('first' in line) ? { ...line, to: until + US_PER_S } : line,
    )
  return { ...run, interventions, until }
}

/** The same requests and operator actions, with no fault and so no repair. */
export function healthyRunOf(run: Run, pattern: Pattern): Run {
  const isKept = (line: Intervention) => !isFaultIn(pattern, line) && categoryOf(line) !== 'repair'
  return { ...run, interventions: run.interventions.filter(isKept) }
}

/** When the fault ends on all of its nodes, or Infinity. One that has no repair, such as a lost message, ends as it begins. */
export function endOf(fault: Intervention, { interventions }: Run, nodes: readonly NodeSpec[]): number {
  if ('from' in fault || fault.kind === 'partition') return endTime(fault, interventions)
  if (!isCrash(fault)) return startTime(fault)
  const crashes = expandHosts(fault, nodes)
  const script = interventions.flatMap((line) => (line === fault ? crashes : expandHosts(line, nodes)))
  return Math.max(...crashes.map((crash) => endTime(crash, script)))
}
