// What a story still does in a “what if?”. It is apart from `storyScript.ts`, so that a first visit does not load the faults' wording.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { activeLines } from '../../sim/interventions/activeFaults.ts'
import { boundariesOf } from '../../sim/interventions/boundaries.ts'
import { endingOf } from '../../sim/interventions/wording/describeFault.ts'
import type { Run } from '../../sim/run.ts'
import { isVersionOf, listOwnLines, remainingScript, type TimedLine } from './storyScript.ts'

/** Returns the story's lines that start after `t` in this run, requests aside, and the ends of its timed faults, in order of time. */
export function listLaterLines(story: Run, run: Run, pattern: Pattern, t: number): TimedLine[] {
  const script = remainingScript(story, run, pattern)
  const ownEnds = listOwnLines(story, run, pattern).map(({ line }) => line)
  return listTimedLines(run).filter(
    ({ line, t: at }) =>
      at > t &&
      script.some((scripted) => isVersionOf(scripted, line)) &&
      (at === startTime(line) || !ownEnds.includes(line)),
  )
}

/** Returns a run's lines, requests aside, and the ends of its timed faults, in order of time. */
export function listTimedLines(run: Run): TimedLine[] {
  return boundariesOf(run.interventions).flatMap(({ at, edge, intervention: line }) =>
    line.kind !== 'ask' && (edge === 'start' || endsAlone(line, run)) ? { line, t: at } : [],
  )
}

/** True if a fault ends by itself, and no other keeps the same thing from being back to normal, like a ramp's plateau. */
function endsAlone(fault: Intervention, { interventions }: Run): boolean {
  if (!('to' in fault) || fault.to === undefined) return false
  return !activeLines(interventions, fault.to).some((other) => endingOf(other) === endingOf(fault))
}
