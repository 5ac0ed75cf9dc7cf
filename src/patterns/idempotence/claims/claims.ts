// The claim that no payment is applied twice.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, violatedBy } from '../../../sim/claim.ts'
import type { IdempotenceSettings } from '../parameters.ts'
import { explainDoubleDeposit } from './accounts.ts'
import { type Ledger, ledgerFold } from './ledger.ts'

export const appliedOnce: Claim<IdempotenceSettings> = {
  id: 'applied-once',
  kind: 'safety',
  title: { en: 'At-most-once effect', fr: 'Effet au plus une fois' },
  sentence: {
    en: 'A deposit is added to the balance at most once, even if it is retried or submitted again with the same key.',
    fr: 'Un dépôt est ajouté au solde au plus une fois, même s’il est renvoyé ou soumis de nouveau avec la même clé.',
  },
  assumes: {
    en: 'Every attempt carries the same key. The service stores that key before it updates the balance, or in the same transaction.',
    fr: 'Toutes les tentatives portent la même clé. Le service enregistre cette clé avant de modifier le solde, ou dans la même transaction.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  explain: explainDoubleDeposit,
  counterexample: 'added-twice',
  promised: ({ key, oneKey }, variant) => key && oneKey && variant !== 'keyLast',
  monitor: () =>
    exercisedBy<Ledger>((_, { isRepeated }) => isRepeated, { ...ledgerFold, judge: ({ proof }) => violatedBy(proof) }),
}
