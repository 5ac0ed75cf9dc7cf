// How a run that makes a point is played: where it starts and pauses, and which captions it shows.
import type { ShowMe, Situation } from '../../pattern-api/definePattern.ts'
import type { Excerpt } from '../../runs/links/excerpt.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { SessionState } from '../state.ts'
import type { TimedCaption } from './captionFold.ts'
import type { Milestones } from './pace.ts'

export interface Presentation extends Milestones {
  /** What happened. It is shown at `endUs`. An excerpt may leave that to the status. */
  readonly conclusion: LocalizedText | null
  readonly skippedMs: readonly number[]
}

export function presentationOf({ atMs = 0, point }: Situation): Presentation | undefined {
  if (!point) return undefined
  return {
    startUs: atMs * US_PER_MS,
    mainEventUs: point.mainEventMs * US_PER_MS,
    endUs: point.madeAtMs * US_PER_MS,
    conclusion: point.says,
    skippedMs: point.skippedMs ?? [],
  }
}

export function presentationOfAnswer(
  { atMs = 0 }: Situation,
  { fromMs = atMs, answeredAtMs, answer }: ShowMe,
): Presentation {
  const startUs = fromMs * US_PER_MS
  return { startUs, mainEventUs: startUs, endUs: answeredAtMs * US_PER_MS, conclusion: answer, skippedMs: [] }
}

/** The excerpt that the open run came with, until the user edits the run. */
export function openExcerpt({ opening, past }: SessionState): Excerpt | undefined {
  return past.length === 0 ? opening.excerpt : undefined
}

/** Returns the presentation of the open run: its excerpt's, or else its situation's. */
export function openPresentation(state: SessionState): Presentation | undefined {
  const own = situationPresentation(state)
  const { fromUs, toUs, closing } = openExcerpt(state) ?? {}
  if (toUs === undefined && closing === undefined) return own
  const startUs = fromUs ?? state.opening.atUs
  const endUs = toUs ?? own?.endUs ?? state.run?.until ?? 0
  // A situation's conclusion may be false at any other instant.
  const conclusion = closing ? { en: closing, fr: closing } : own?.endUs === endUs ? own.conclusion : null
  return { startUs, mainEventUs: own?.mainEventUs ?? startUs, endUs, conclusion, skippedMs: own?.skippedMs ?? [] }
}

/**
 * True if the open run's situation may draw its conclusions. A story or a comparison makes a point of its own. The
 * conclusion of a pair is about both runs, so it needs both.
 */
export function presentsSituation({ origin, walkthrough, comparison }: SessionState): boolean {
  if (!origin || walkthrough) return false
  return origin.situation.twin ? comparison?.pair?.id === origin.situation.id : !comparison
}

/** Returns the presentation of the open situation, or of its answer. After any other edit, its conclusion may be false. */
export function situationPresentation(state: SessionState): Presentation | undefined {
  if (!state.origin || !presentsSituation(state)) return undefined
  const { situation, isEdited, shown } = state.origin
  if (shown) return presentationOfAnswer(situation, shown)
  return isEdited ? undefined : presentationOf(situation)
}

export function withoutSkipped(captions: readonly TimedCaption[], { skippedMs }: Presentation): TimedCaption[] {
  return captions.filter(({ t }) => !skippedMs.includes(Math.floor(t / US_PER_MS)))
}
