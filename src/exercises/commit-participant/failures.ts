// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { TwoPhaseSettings } from '../../patterns/two-phase-commit/parameters.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import { banksFold, inboxOf, isLogWrite, lacksFunds, loggedAt, recordIn } from './banks.ts'

/** What the bank knew about the transaction of a message or of a record. */
function transactionOf({ before, event, message, node }: Breach) {
  const banks = before(banksFold)
  const tx = isLogWrite(event) ? recordIn(event).tx : Number(message.tx)
  return { banks, ...loggedAt(banks, node, tx), ...inboxOf(banks, node, tx) }
}

const notLogged = did((breach) => {
  const { durable } = transactionOf(breach)
  return durable
    ? {
        en: `although its disk had that transaction as ${quote(durable.record)}`,
        fr: `alors que cette transaction était notée ${quote(durable.record)} sur son disque`,
      }
    : {
        en: 'although its disk had no record of that transaction',
        fr: 'alors que son disque ne gardait aucune trace de cette transaction',
      }
})

export const failures: Failures<TwoPhaseSettings> = {
  'logged-before-reply': notLogged,
  'logged-before-veto': notLogged,
  'logged-before-ack': notLogged,
  'every-request-answered': overdue({
    en: 'it had sent no matching vote or acknowledgement',
    fr: 'elle n’avait pas envoyé le vote ou l’acquittement attendu',
  }),
  'true-veto-reason': did(({ message }) => {
    const reason = quote(message.why === 'locked' ? 'funds' : 'locked')
    return {
      shows: ['why'],
      en: `although the real reason was ${reason}`,
      fr: `alors que la vraie raison était ${reason}`,
    }
  }),
  'prepares-only-if-able': did((breach) => {
    const { banks, work = [] } = transactionOf(breach)
    if (lacksFunds(banks, breach.node, work))
      return {
        shows: ['work'],
        en: 'although the transfer would make a balance negative',
        fr: 'alors que ce virement rendrait un solde négatif',
      }
    return {
      shows: ['work'],
      en: `although the requested changes were ${quote(work)}`,
      fr: `alors que les modifications demandées étaient ${quote(work)}`,
    }
  }),
  'respects-locks': did((breach) => {
    const { banks, work = [] } = transactionOf(breach)
    const accounts = work.map(([account]) => account)
    const { tx } = required(
      banks.disks.doubts.find(
        (doubt) => doubt.node === breach.node && doubt.work.some(([account]) => accounts.includes(account)),
      ),
    )
    return {
      shows: ['record'],
      en: `although the prepared transaction ${tx} had locked one of those accounts`,
      fr: `alors que la transaction préparée ${tx} verrouillait l’un de ces comptes`,
      events: [breach.received('PREPARE').find((prepare) => prepare.message.tx === tx)],
    }
  }),
  'no-needless-veto': did({
    shows: ['record'],
    en: 'although the accounts were unlocked and had sufficient funds',
    fr: 'alors que les comptes étaient libres et suffisamment approvisionnés',
  }),
  'keeps-record': did((breach) => {
    const record = quote(transactionOf(breach).now?.record)
    return {
      shows: ['record'],
      en: `on a \`PREPARE\` for a transaction that it had already logged as ${record}`,
      fr: `à la réception d’un \`PREPARE\` pour une transaction déjà notée ${record}`,
    }
  }),
  'follows-decision': did({
    shows: ['record'],
    en: 'without having received that decision from @coordinator',
    fr: 'sans avoir reçu cette décision de @coordinator',
  }),
  'asks-for-decision': overdue(({ settings }) => ({
    shows: ['record'],
    en: `it was still in doubt, with no new \`DECISION_REQUEST\` for a prepared transaction, although \`decisionTimeout\` is ${settings.decisionTimeout} ms`,
    fr: `elle restait incertaine, sans nouveau \`DECISION_REQUEST\` pour une transaction préparée, alors que \`decisionTimeout\` vaut ${settings.decisionTimeout} ms`,
  })),
  'no-needless-request': did((breach) => {
    const record = transactionOf(breach).now?.record
    if (record === 'prepared')
      return {
        en: 'less than half of `decisionTimeout` after its previous request',
        fr: 'moins de la moitié de `decisionTimeout` après sa demande précédente',
      }
    return {
      en: `although it had already logged that transaction as ${quote(record)}`,
      fr: `alors qu’elle avait déjà noté cette transaction ${quote(record)}`,
    }
  }),
  'money-conserved': did({
    shows: ['record'],
    en: 'and the balances then no longer added up to the initial total',
    fr: 'et la somme des soldes ne correspondait alors plus au total initial',
  }),
}
