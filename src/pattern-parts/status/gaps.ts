// What the client of a gatherer gets when parts of its response are missing.

import { explain } from '../../pattern-api/say.ts'
import type { EndedRequest, Status } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { GathererSettings } from '../roles/partialResults.ts'

/** A response that hides its gaps is partial too. */
export function markPartial({ completed: { outcome, value } }: EndedRequest, needed: number): 'partial' | undefined {
  return outcome === 'ok' && (value as { readonly parts: number }).parts < needed ? 'partial' : undefined
}

/** The status when every response lacks `missing` of its `total` parts, because of `cause`. */
export function explainGaps(
  cause: LocalizedText,
  missing: number,
  total: number,
  { gaps }: GathererSettings,
  then?: LocalizedText,
): Status {
  if (missing === total) {
    const effect = {
      en: 'no part arrives, and every request fails',
      fr: 'aucune partie n’arrive, et toutes les requêtes échouent',
    }
    return explain({ level: 'stopped', cause, effect })
  }
  if (gaps === 'refused') {
    const effect = { en: 'every request fails', fr: 'toutes les requêtes échouent' }
    const rule = { en: 'Partial responses are not allowed.', fr: 'Les réponses partielles sont interdites.' }
    return explain({ level: 'stopped', cause, effect }, rule)
  }
  const isHidden = gaps === 'hidden'
  const effect = {
    en: `responses ${isHidden ? 'silently ' : ''}lack ${missing} of ${total} parts`,
    fr: `il manque ${missing} ${missing > 1 ? 'parties' : 'partie'} sur ${total} aux réponses${isHidden ? ', sans que rien ne le signale' : ''}`,
  }
  return explain({ level: 'partly-down', cause, effect }, then)
}
