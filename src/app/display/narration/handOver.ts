// The ways on from a situation: its suggestion carried out, the healthy system that the user breaks, or a new start.
import { useMemo } from 'react'
import { healthyRunOf } from '../../../impact/faults.ts'
import { yourTurnOf } from '../../../pattern-api/initialRuns.ts'
import { showMeRun } from '../../../runs/scripts/showMeRun.ts'
import { isTask } from '../../../runs/subjects/isTask.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { isFreeRun, startOf } from '../../../session/playback/experiment.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { presentationOfAnswer } from '../../../session/playback/presentation.ts'
import type { SessionState } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { hasTriedSuggestion, lacksAnswer } from '../../../session/suggestion.ts'
import type { Run } from '../../../sim/run.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { revealStage } from '../../ui/state/panels.ts'

export function offersYourTurn(session: SessionState): boolean {
  const { run, pattern } = session
  return run !== null && pattern !== null && isFreeRun(session) && !isTask(run) && yourTurnOf(pattern) !== undefined
}

export const isYourTurn = ({ origin }: SessionState): boolean =>
  origin?.situation.yourTurn !== undefined && !origin.isEdited

/** True while an unedited situation has paused on its conclusion, where it asks its question. */
export function useIsAsking(): boolean {
  const isPaused = usePlayback(({ concluded }) => concluded !== null && concluded !== 'end')
  return useSession(({ origin }) => origin?.isEdited === false) && isPaused
}

/** True while an edited situation has ended without its answer. */
export function useLacksAnswer(): boolean {
  const hasEnded = usePlayback(({ concluded }) => concluded === 'end')
  return useSession((session) => hasEnded && lacksAnswer(session))
}

/** True if that ending asks its question again, because the user has tried something else. */
export function useIsAskingAgain(): boolean {
  const hasTried = useHasTriedSuggestion()
  return useLacksAnswer() && !hasTried
}

export function useHasTriedSuggestion(): boolean {
  const origin = useSession((session) => session.origin)
  const run = useSession((session) => session.run)
  const pattern = useSession((session) => session.pattern)
  return useMemo(() => hasTriedSuggestion({ origin, run, pattern }), [origin, run, pattern])
}

export function startYourTurn(): void {
  const session = useSession.getState()
  const situation = session.pattern && yourTurnOf(session.pattern)
  revealStage()
  if (isYourTurn(session)) usePlayback.getState().playOn()
  else if (session.pattern && situation) void session.openSituation(session.pattern, situation)
}

export function showMe(): void {
  const { pattern, origin, applyEdit, clearToast } = useSession.getState()
  const suggestion = origin?.situation.showMe
  if (!pattern || !suggestion) return
  const { situation } = origin
  revealStage()
  // An edit that takes effect at 0 does not extend the run.
  const problems = applyEdit((run) => ({ ...run, ...showMeRun(pattern, situation, suggestion) }), 0)
  // The user has asked for this replay, so no toast needs to explain it over the drawing.
  clearToast()
  reportProblems(problems)
  const { setSpeed, seek, play } = usePlayback.getState()
  setSpeed('auto')
  seek(presentationOfAnswer(situation, suggestion).startUs)
  play()
}

/** Takes back the user's changes or, if there are none, the faults that the run came with. */
export function startAgain(): void {
  const { pattern, past, applyEdit } = useSession.getState()
  if (!pattern) return
  const { seek, play } = usePlayback.getState()
  const edit = (run: Run) => (past.length > 0 && !run.design ? openedRunOf(run, past) : healthyRunOf(run, pattern))
  reportProblems(applyEdit(edit, 0))
  seek(startOf(useSession.getState()))
  play()
}
