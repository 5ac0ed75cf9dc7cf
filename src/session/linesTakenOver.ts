import { isFaultIn } from '../pattern-api/faultActions.ts'
import { situationRun } from '../pattern-api/initialRuns.ts'
import { isTask } from '../runs/isTask.ts'
import { takeOver } from '../runs/takeOver.ts'
import type { Intervention } from '../sim/intervention.ts'
import { newInterventions } from './edits.ts'
import { openedRunOf } from './origin.ts'
import type { SessionState } from './state.ts'

/**
 * Returns the lines that give way to the user's first fault in a “what if?”, or in a situation unless that is a task or
 * someone has sent it.
 */
export function linesTakenOver(added: readonly Intervention[], session: SessionState): Intervention[] {
  const { run, pattern, origin, opening, walkthrough, past } = session
  if (!run || !pattern || walkthrough || isTask(run)) return []
  const situation = opening.allowsTakeOver && origin && situationRun(pattern, origin.situation)
  const scripted = opening.whatIf ? openedRunOf(run, past) : situation
  if (!scripted || newInterventions(scripted, run).some((line) => isFaultIn(pattern, line))) return []
  const kept = takeOver(run.interventions, added, pattern)
  return run.interventions.filter((line) => !kept.includes(line))
}
