import { isFaultIn } from '../pattern-api/faultActions.ts'
import { situationRun } from '../pattern-api/initialRuns.ts'
import { isTask } from '../runs/isTask.ts'
import { linesInTheWay } from '../runs/linesInTheWay.ts'
import { takeOver } from '../runs/takeOver.ts'
import type { Intervention } from '../sim/intervention.ts'
import { newInterventions } from './edits.ts'
import type { SessionState } from './state.ts'

/**
 * Returns the lines that give way to the user's. In a “what if?”, those are only the story's lines that would undo a
 * fault. In a situation, the first fault takes over from the script, unless that is a task or someone has sent it.
 */
export function linesTakenOver(added: readonly Intervention[], session: SessionState): Intervention[] {
  const { run, pattern, topology, origin, opening, walkthrough } = session
  if (!run || !pattern || walkthrough || isTask(run)) return []
  if (opening.whatIf) {
    const own = newInterventions(opening.whatIf.story, run)
    return linesInTheWay(run.interventions, added, topology?.nodes ?? []).filter((line) => !own.includes(line))
  }
  const scripted = opening.allowsTakeOver && origin && situationRun(pattern, origin.situation)
  if (!scripted || newInterventions(scripted, run).some((line) => isFaultIn(pattern, line))) return []
  const kept = takeOver(run.interventions, added, pattern)
  return run.interventions.filter((line) => !kept.includes(line))
}
