// Where the open run comes from: the run as it was opened, and its situation.
import type { Pattern, ShowMe, Situation } from '../pattern-api/definePattern.ts'
import { answerRunsOf } from '../runs/scripts/showMeRun.ts'
import { isSameUpToEnd, situationOf } from '../runs/scripts/situationOf.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { Move } from './branches/tree.ts'

export interface Origin {
  readonly situation: Situation
  readonly isEdited: boolean
  /** Set if the edits are exactly those that the situation suggests, whether by hand or with “Show me”. */
  readonly shown?: ShowMe
}

/** `past` is the undo stack, so its first `goTo` move leads back to the run as it was opened. */
export function openedRunOf(run: Run, past: readonly Move[]): Run {
  return past.find((move) => move.kind === 'goTo')?.run ?? run
}

/** Edits can lead to another situation. It then counts as unedited, since its texts are true of the run. */
export function originOf(run: Run, past: readonly Move[], pattern: Pattern): Origin | null {
  const opened = openedRunOf(run, past)
  const original = opened === run ? undefined : situationOf(opened, pattern)
  const shown = original?.showMe
  if (shown && run.until >= shown.answeredAtMs * US_PER_MS)
    if (answerRunsOf(pattern, original, shown).some((answer) => isSameUpToEnd(run, answer, pattern)))
      return { situation: original, isEdited: true, shown }
  const exact = situationOf(run, pattern)
  if (exact) return { situation: exact, isEdited: false }
  return original ? { situation: original, isEdited: true } : null
}
