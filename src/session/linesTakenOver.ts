import { isFaultIn } from '../pattern-api/faultActions.ts'
import { situationRun } from '../pattern-api/initialRuns.ts'
import { situationOf } from '../runs/scripts/situationOf.ts'
import { findStoppedLines, rewritesFault } from '../runs/scripts/storyScript.ts'
import { takeOver } from '../runs/scripts/takeOver.ts'
import { isTask } from '../runs/subjects/isTask.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import { addInterventions, newInterventions, removeLines } from './edits.ts'
import { withRoomForGesture } from './extendRun.ts'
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

/** Returns the lines of a story that give way when the open run becomes `after`. `effectUs` is undefined if a line only moves. */
export function storyLinesStopped(after: Run, effectUs: number | undefined, session: SessionState): Intervention[] {
  const { run, pattern, opening, walkthrough } = session
  if (!run || !pattern || !opening.story || walkthrough) return []
  // The lab lets a script be tuned, and “Show what breaks” replaces it with a situation's.
  const isRewrite = effectUs === undefined || rewritesFault(run, after)
  if (isRewrite && (!opening.whatIf || situationOf(after, pattern))) return []
  return findStoppedLines(opening.story, run, after, pattern)
}

/** Returns the run that adding `line` to the open one would give, without the lines that give way. It is not validated. */
export function runWithLine(line: Intervention, run: Run, session: SessionState): Run {
  const longer = session.pattern ? withRoomForGesture(startTime(line), run, session.pattern) : run
  const after = addInterventions(line)(longer)
  return removeLines([...linesTakenOver([line], session), ...storyLinesStopped(after, startTime(line), session)])(after)
}
