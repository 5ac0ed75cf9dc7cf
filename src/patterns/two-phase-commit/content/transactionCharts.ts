// The words of a transaction's two statecharts: at the coordinator, and at a bank.
import { decidedGuard, type Instances } from '../../../pattern-api/role.ts'
import { branchMachine } from '../protocol/branchMachine.ts'
import { type TransactionValues, transactionMachine } from '../protocol/transactionMachine.ts'

/** A node's own state sums up all its transactions, so its chart would lead from “committed” to “aborted”. */
const TRANSACTION = {
  title: { en: 'Transaction', fr: 'Transaction' },
  name: (id) => ({ en: `Transaction t${id}`, fr: `Transaction t${id}` }),
  standsAlone: true,
  guidesSearch: true,
} satisfies Partial<Instances>

const ENDS: Instances['states'] = {
  committed: { title: { en: 'committed', fr: 'validée' }, tone: 'good' },
  aborted: { title: { en: 'aborted', fr: 'annulée' }, tone: 'warning' },
}

const NO_OR_TIMEOUT = { en: 'a no, or a missing vote: sends abort', fr: 'un non, ou un vote manquant : envoie abort' }
const RESEND = { en: 'missing ACK: resends the decision', fr: 'ACK manquant : renvoie la décision' }
const ACKNOWLEDGED = { en: 'no ACK is missing', fr: 'aucun ACK ne manque' }

export const transactionInstances: Instances = {
  ...TRANSACTION,
  machine: transactionMachine,
  describeValues: ({ participants, votes, awaited, isDecided }: TransactionValues, { nameOf }) => {
    const names = awaited.map((id) => nameOf(id)).join(', ')
    const [yes, all] = [votes.length, participants.length]
    const missing = isDecided
      ? { en: `no ACK yet: ${names}`, fr: `ACK attendu : ${names}` }
      : { en: `no vote yet: ${names}`, fr: `vote attendu : ${names}` }
    return [
      // The log does not keep the votes, so a transaction that is read from it has none to show.
      ...(yes > 0 ? [{ en: `yes votes: ${yes} of ${all}`, fr: `votes oui : ${yes} sur ${all}` }] : []),
      ...(awaited.length > 0 ? [missing] : []),
    ]
  },
  states: {
    init: { title: { en: 'requested', fr: 'demandée' }, tone: 'neutral' },
    waiting: { title: { en: 'collecting votes', fr: 'attend les votes' }, tone: 'trying' },
    committing: { title: { en: 'commit decided', fr: 'commit décidé' }, tone: 'good' },
    aborting: { title: { en: 'abort decided', fr: 'abort décidé' }, tone: 'warning' },
    ...ENDS,
  },
  possible: (_, variant) => decidedGuard('presumedAbort', variant === 'presumed-abort'),
  arrows: ({ decisionLog }) => ({
    'init -> waiting': { en: 'sends PREPARE to the banks', fr: 'envoie PREPARE aux banques' },
    'waiting -> waiting: VOTE_COMMIT': { en: 'a bank votes yes', fr: 'une banque vote oui' },
    'waiting -> committing': decisionLog
      ? {
          en: 'all vote yes: logs commit (the commit point), sends it',
          fr: 'tous votent oui : journalise commit (point de validation), l’envoie',
        }
      : {
          en: 'all vote yes: sends commit, without logging it',
          fr: 'tous votent oui : envoie commit, sans le journaliser',
        },
    'waiting -> aborting': NO_OR_TIMEOUT,
    'waiting -> aborted': {
      en: 'a no, or a missing vote: sends abort, awaits no ACK',
      fr: 'un non, ou un vote manquant : envoie abort, sans attendre d’ACK',
    },
    'committing -> committing: resend': RESEND,
    'aborting -> aborting: resend': RESEND,
    'committing -> committed': ACKNOWLEDGED,
    'aborting -> aborted': ACKNOWLEDGED,
  }),
}

export const branchInstances: Instances = {
  ...TRANSACTION,
  machine: branchMachine,
  states: {
    notVoted: { title: { en: 'no vote yet', fr: 'pas encore de vote' }, tone: 'neutral' },
    prepared: {
      title: { en: 'prepared: in doubt, keeps its locks', fr: 'préparée : incertaine, garde ses verrous' },
      tone: 'waiting',
    },
    ...ENDS,
  },
  possible: ({ lockTimeout, cooperativeTermination }) => ({
    locked: lockTimeout !== 0,
    lockFreed: lockTimeout !== 0,
    lockTimeout: lockTimeout !== 0,
    DECISION_REQUEST: cooperativeTermination === true,
  }),
  arrows: () => ({
    'notVoted -> notVoted: [locked]': { en: 'waits for a lock', fr: 'attend un verrou' },
    'notVoted -> prepared': { en: 'locks, logs, votes yes', fr: 'verrouille, journalise, vote oui' },
    'notVoted -> aborted': { en: 'votes no, or aborts before voting', fr: 'vote non, ou annule avant de voter' },
    'prepared -> prepared: noDecision': {
      en: 'no decision: it can only ask',
      fr: 'pas de décision : ne peut que la réclamer',
    },
    'prepared -> committed': { en: 'learns the decision: commit', fr: 'apprend la décision : commit' },
    'prepared -> aborted': { en: 'learns the decision: abort', fr: 'apprend la décision : abort' },
  }),
}
