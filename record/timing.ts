// How long a film holds each of its texts. A text that is not spoken is held for as long as it takes to read.
import type { Step } from '../src/pattern-api/walkthrough.ts'
import type { StepSpan } from '../src/runs/walkthroughs/evaluateStep.ts'
import { MAX_STEP_S } from '../src/runs/walkthroughs/stepTiming.ts'
import { SHORTEST_PLAY_S } from '../src/session/playback/pace.ts'
import { US_PER_S } from '../src/sim/time.ts'
import type { Language } from '../src/text/localizedText.ts'
import { stripMarkup } from '../src/text/markup.ts'

/** Subtitles usually run at 15 to 20. This is the limit for adults in Netflix's English Timed Text Style Guide. */
const CHARACTERS_PER_SECOND = 20
/** The time to notice a new text. */
const NOTICE_MS = 300
const MIN_READING_MS = 1500

export const DEFAULT_FPS = 25
/** The silence after a spoken line. */
export const BREATH_MS = 250
/** How long the title card and the last card are shown. */
export const CARD_MS = 2500
/** The countdown that follows a question, unless `--pause` sets another. */
export const DEFAULT_PAUSE_S = 3
/** The time in which a step's picture and its lead-in fade in. */
export const FADE_MS = 600
/** The shortest wait before a step plays. */
export const MIN_LEAD_IN_MS = FADE_MS + NOTICE_MS

export function readingMs(text: string): number {
  return Math.max(MIN_READING_MS, NOTICE_MS + (1000 * stripMarkup(text).length) / CHARACTERS_PER_SECOND)
}

/** The wait before a step plays. Its lead-in stays while it plays, so the wait only makes up for a short step. */
export function leadInWaitMs({ leadIn, speed }: Step, { from, to }: StepSpan, lang: Language): number {
  const playS = speed === undefined ? SHORTEST_PLAY_S : Math.min(MAX_STEP_S, (to - from) / US_PER_S / speed)
  return Math.max(MIN_LEAD_IN_MS, readingMs(leadIn[lang]) - (to > from ? 1000 * playS : 0))
}
