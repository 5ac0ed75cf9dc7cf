import type { LocalizedText } from '../text/localizedText.ts'
import type { ImpactKind } from './kind.ts'

/** The names in the heading of `why`. `unnoticed` has none, since a claim can be violated while requests fare as usual. */
export const IMPACT_NAMES: Readonly<Record<ImpactKind, LocalizedText | null>> = {
  untouched: { en: 'Same messages', fr: 'Mêmes messages' },
  unnoticed: null,
  slower: { en: 'Slower', fr: 'Plus lent' },
  behind: { en: 'Behind', fr: 'En retard' },
  'some-failed': { en: 'Some failures', fr: 'Échecs partiels' },
  interrupted: { en: 'Interrupted', fr: 'Interruption' },
  'partly-down': { en: 'Partly down', fr: 'Panne partielle' },
  down: { en: 'Down', fr: 'Hors service' },
}

export const ALREADY_DOWN: LocalizedText = { en: 'Already down', fr: 'Déjà hors service' }
