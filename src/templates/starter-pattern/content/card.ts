// The catalogue entry.
import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'starter-pattern',
  family: 'data',
  title: { en: 'Starter pattern', fr: 'Starter pattern' },
  summary: {
    en: 'Syncs each write to disk before acknowledging it, so that a crash cannot lose it.',
    fr: 'Met chaque écriture sur le disque avant de la confirmer, pour qu’un crash ne puisse pas l’effacer.',
  },
  synonyms: [],
  symptoms: [
    {
      says: { en: 'A value is gone after a restart', fr: 'Une valeur a disparu après un redémarrage' },
      situation: 'lost-write',
    },
  ],
}
