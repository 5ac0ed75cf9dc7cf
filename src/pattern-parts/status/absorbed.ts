// The reasons why a fault does no harm that many patterns share. See `absorbs` in pattern-api/status.ts.
import type { InterventionKind } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export type Reasons = Partial<Record<InterventionKind, LocalizedText | undefined>>

/** For reasons that depend only on the kind of fault. */
export const absorbing =
  (reasons: Reasons) =>
  (kind: InterventionKind): LocalizedText | undefined =>
    reasons[kind]

/** For the clock of a node whose timers only bound its waits. */
export const ONLY_TIMEOUTS: LocalizedText = {
  en: 'only its timeouts depend on it, and none is expiring',
  fr: 'seuls ses timeouts en dépendent, et aucun n’expire',
}

/** For duplicates among calls that are safe to serve twice. */
export const SECOND_RESPONSE: LocalizedText = {
  en: 'a caller ignores a second response to the same call',
  fr: 'un appelant ignore toute seconde réponse au même appel',
}
