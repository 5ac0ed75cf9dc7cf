import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'commit-timestamps',
  family: 'transactions',
  title: { en: 'Commit timestamps (Spanner)', fr: 'Estampilles de validation (Spanner)' },
  summary: {
    en: 'Puts transactions in real order with imperfect clocks, by waiting until each timestamp is certainly in the past.',
    fr: 'Range les transactions dans l’ordre réel malgré des horloges imparfaites, en attendant que chaque estampille soit à coup sûr passée.',
  },
  synonyms: [
    'Spanner',
    'TrueTime',
    'commit wait',
    'external consistency',
    'hybrid logical clock',
    'HLC',
    'MVCC',
    'CockroachDB',
    'cohérence externe',
    'horloge logique hybride',
  ],
  symptoms: [
    {
      says: {
        en: 'A later write gets an earlier timestamp',
        fr: 'Une écriture plus récente reçoit une estampille plus ancienne',
      },
      situation: 'wall-clocks',
    },
    {
      says: {
        en: 'The same snapshot gives two different results',
        fr: 'Un même snapshot donne deux résultats différents',
      },
      situation: 'snapshot-changes',
    },
  ],
}
