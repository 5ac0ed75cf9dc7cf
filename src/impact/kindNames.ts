import type { LocalizedText } from '../text/localizedText.ts'
import type { ImpactKind } from './kind.ts'

export const IMPACT_NAMES: Readonly<Record<ImpactKind, LocalizedText>> = {
  untouched: { en: 'Same messages', fr: 'Mêmes messages' },
  unnoticed: { en: 'No harm measured', fr: 'Aucune gêne mesurée' },
  slower: { en: 'Slower', fr: 'Plus lent' },
  behind: { en: 'Behind', fr: 'En retard' },
  'some-failed': { en: 'Some failures', fr: 'Échecs partiels' },
  interrupted: { en: 'Interrupted', fr: 'Interruption' },
  'partly-down': { en: 'Partly down', fr: 'Panne partielle' },
  down: { en: 'Down', fr: 'Hors service' },
}

export const ALREADY_DOWN: LocalizedText = { en: 'Already down', fr: 'Déjà hors service' }
