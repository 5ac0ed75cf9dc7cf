import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'two-phase-commit',
  family: 'transactions',
  title: { en: 'Two-phase commit', fr: 'Validation en deux phases' },
  summary: {
    en: 'Makes several databases commit a transaction together, or not at all. Each database votes, and then a coordinator announces the decision.',
    fr: 'Garantit qu’une transaction est validée sur toutes les bases, ou sur aucune. Chaque base vote, puis un coordinateur annonce la décision.',
  },
  synonyms: [
    '2PC',
    'atomic commitment',
    'distributed transaction',
    'XA',
    'JTA',
    'presumed abort',
    'presumed nothing',
    'in-doubt transaction',
    'blocking',
    'prepare',
    'vote',
    'coordinator',
    'validation atomique',
    'transaction distribuée',
    'présomption d’annulation',
    'transaction en doute',
    'blocage',
    'coordinateur',
    'virement',
  ],
  symptoms: [
    {
      says: {
        en: 'A transaction hangs, and rows stay locked',
        fr: 'Une transaction se bloque, et des lignes restent verrouillées',
      },
      situation: 'blocked-for-good',
    },
    {
      says: {
        en: 'One database committed the transaction, but the other didn’t',
        fr: 'Une base a validé la transaction, mais pas l’autre',
      },
      situation: 'forgotten-decision',
    },
  ],
}
