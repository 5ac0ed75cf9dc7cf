import { situationRun } from '../pattern-api/initialRuns.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { showMeRun } from '../runs/scripts/showMeRun.ts'
import { isTask } from '../runs/subjects/isTask.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { newInterventions } from './edits.ts'
import { presentsSituation } from './playback/presentation.ts'
import type { SessionState } from './state.ts'

/** What the situation suggests trying, unless that relies on lines of its script that are gone. */
export function suggestionOf({
  origin,
  run,
  pattern,
}: Pick<SessionState, 'origin' | 'run' | 'pattern'>): LocalizedText | undefined {
  if (!origin || !run || !pattern) return undefined
  const { situation, shown } = origin
  const isApplicable =
    shown || situation.showMe?.standsAlone || newInterventions(run, situationRun(pattern, situation)).length === 0
  return isApplicable ? situation.tryThis : undefined
}

/** True if the user has edited a situation, but not exactly as it suggests, so that only “Show me” leads to its answer. */
export function lacksAnswer(session: SessionState): boolean {
  const { origin, run, opening } = session
  if (!origin?.isEdited || origin.shown || !origin.situation.showMe) return false
  // “Show me” would discard the work on a task, or the question of a “what if?”.
  if (!run || isTask(run) || opening.whatIf) return false
  return presentsSituation(session)
}

/** True if the user has made every edit that the situation suggests, at any time and perhaps among others. */
export function hasTriedSuggestion({
  origin,
  run,
  pattern,
}: Pick<SessionState, 'origin' | 'run' | 'pattern'>): boolean {
  const showMe = origin?.isEdited && origin.situation.showMe
  if (!showMe || !run || !pattern) return false
  const original = situationRun(pattern, origin.situation)
  const gesturesOf = (edited: Run) =>
    newInterventions(original, edited).map((line) => printIntervention(line).replace(/ (at|from) \d.*/, ''))
  const [own, settings] = [gesturesOf(run), resolveSettings(pattern, run.variant, run.parameters)]
  return (
    (showMe.variant ?? run.variant) === run.variant &&
    Object.entries(showMe.parameters ?? {}).every(([id, value]) => settings[id] === value) &&
    gesturesOf(showMeRun(pattern, origin.situation, showMe)).every((gesture) => own.includes(gesture))
  )
}
