// Builds a status from its level and its words. `status.ts` defines the levels.

import { US_PER_MS } from '../sim/time.ts'
import { formatDuration } from '../text/durations.ts'
import { capitalize } from '../text/grammar.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { toSentence } from '../text/sentences.ts'
import type { Level, Ruling, Status } from './status.ts'

/**
 * A level, or one of two ways to be `degraded`, or null to leave it to the marks.
 * - `behind`: work that clients do not see is late, such as a backlog or a stale copy.
 * - `partly-down`: some client, key or kind of request is not served.
 */
export type Outlook = Level | 'behind' | 'partly-down' | null

/** The sentence gets its capital, so it may start with any clause. */
export function say(outlook: Outlook, en: string, fr: string): Status {
  const says = { en: capitalize(en), fr: capitalize(fr) }
  return outlook === 'behind' || outlook === 'partly-down'
    ? { level: 'degraded', kind: outlook, says }
    : { level: outlook, says }
}

export interface Explanation {
  readonly level: Outlook
  /** Two clauses, which "so" can join. Without an `effect`, the judge gives the one that the marks show. */
  readonly cause: LocalizedText
  readonly effect?: LocalizedText | undefined
}

/** "Cause, so effect." or "Cause. 6 of the last 20 requests failed." The `mechanism` is a sentence that follows if it fits. */
export function explain({ level, cause, effect }: Explanation, mechanism?: LocalizedText): Ruling {
  const status = effect
    ? say(level, `${cause.en}, so ${effect.en}.`, `${cause.fr}, donc ${effect.fr}.`)
    : { ...say(level, `${cause.en}.`, `${cause.fr}.`), isCounted: true as const }
  return mechanism ? { ...status, mechanism } : status
}

/** "Cause. Then.", for a pattern that has more to say than the usual effect. `then` is a sentence. */
export function explainWith({ level, cause }: Explanation, then: LocalizedText): Status {
  return say(level, `${cause.en}. ${then.en}`, `${cause.fr}. ${then.fr}`)
}

/** Names a cause, and leaves both its effect and the level to the marks. */
export const counting = (cause: LocalizedText, mechanism?: LocalizedText): Ruling =>
  explain({ level: null, cause }, mechanism)

/** "Cause, but reason.", for a fault that does no harm. */
export function tolerating(cause: LocalizedText, reason: LocalizedText): Status {
  return {
    level: 'working',
    says: toSentence({ en: `${cause.en}, but ${reason.en}`, fr: `${cause.fr}, mais ${reason.fr}` }),
  }
}

export const formatMs = (ms: number): LocalizedText => formatDuration(ms * US_PER_MS)
