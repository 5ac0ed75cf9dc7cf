// Chooses the instant that a task's slide shows. Most situations end after their fault has been repaired, so the end of
// the run often has no sign of what the instructions describe.
import type { TaskPart } from '../../../../runs/plans/plan.ts'
import type { RecordedRun } from '../../../../runs/walkthroughs/evaluateStep.ts'
import { startTime } from '../../../../sim/intervention.ts'
import { categoryOf, isFault } from '../../../../sim/interventionCategory.ts'
import type { Run } from '../../../../sim/run.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { builtInSceneOf } from '../../../learn/course/formerTasks.ts'
import type { StillSubject } from '../../stills/still.ts'

/**
 * Returns the scene that `builtInSceneOf` lists for the task's situation. Any other situation is shown at the first violation
 * of a claim, or else at the last instant of its faults, or else at its end.
 */
export function findTaskScene(part: TaskPart, recorded: RecordedRun): Pick<StillSubject, 'atUs' | 'shows'> {
  const scene = builtInSceneOf(part)
  if (scene) return { atUs: scene.atMs * US_PER_MS, shows: scene.shows }
  return { atUs: firstViolation(recorded) ?? lastFaultyInstant(recorded.run) ?? recorded.run.until }
}

export function firstViolation({ recording: { events } }: RecordedRun): number | undefined {
  for (let id = events.start; id < events.length; id++) {
    const event = events.at(id)
    if (event?.type === 'claim.violated') return event.t
  }
  return undefined
}

/** Returns undefined if there is no fault, or if the last one is never repaired. */
function lastFaultyInstant({ interventions }: Run): number | undefined {
  const faults = interventions.filter(isFault)
  const ends = [
    ...interventions.filter((intervention) => categoryOf(intervention) === 'repair').map(startTime),
    ...faults.flatMap((fault) => ('from' in fault ? (fault.to ?? []) : [])),
  ]
  const lastEnd = Math.max(0, ...ends)
  return faults.length > 0 && faults.every((fault) => startTime(fault) < lastEnd) ? lastEnd - 1 : undefined
}
