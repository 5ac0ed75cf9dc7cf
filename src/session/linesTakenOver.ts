import { isFaultIn } from '../pattern-api/faultActions.ts'
import { situationRun } from '../pattern-api/initialRuns.ts'
import { isTask } from '../runs/isTask.ts'
import { takeOver } from '../runs/takeOver.ts'
import type { Intervention } from '../sim/intervention.ts'
import { newInterventions } from './edits.ts'
import type { SessionState } from './state.ts'

/** Returns the lines of a situation that give way to the user's first fault, unless it is a task or someone has sent it. */
export function linesTakenOver(added: readonly Intervention[], session: SessionState): Intervention[] {
  const { run, pattern, origin, opening, walkthrough } = session
  if (!run || !pattern || walkthrough || opening.story || isTask(run)) return []
  const scripted = opening.allowsTakeOver && origin && situationRun(pattern, origin.situation)
  if (!scripted || newInterventions(scripted, run).some((line) => isFaultIn(pattern, line))) return []
  const kept = takeOver(run.interventions, added, pattern)
  return run.interventions.filter((line) => !kept.includes(line))
}
