// Apart from the other default captions, because the page needs it at start-up.
import type { Claim } from '../sim/claim.ts'
import type { LocalizedText } from '../text/localizedText.ts'

/**
 * Returns the caption for a violated claim. It assigns no blame, because whether the claim's assumptions hold depends
 * on all the faults of the run.
 */
export function describeViolation({ title }: Claim): LocalizedText {
  return { en: `Violated: ${title.en}.`, fr: `Propriété violée : ${title.fr}.` }
}
