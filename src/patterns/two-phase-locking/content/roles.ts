// The kinds of node, and how their states, fields and messages are displayed.
import { type ArrowWords, defineRole, operatorOnly } from '../../../pattern-api/role.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { clientFields, clientMachine } from '../protocol/client.ts'
import { siteFields, siteMachine } from '../protocol/site.ts'

/** Why a waiting transaction aborts, by variant. */
const ABORTS = {
  edgeChasing: {
    en: 'deadlock: the youngest releases its locks',
    fr: 'interblocage : la plus jeune libère ses verrous',
  },
  timeout: { en: 'waits too long: releases its locks', fr: 'attend trop longtemps : libère ses verrous' },
  waitDie: {
    en: 'younger than the holder: dies, releases its locks',
    fr: 'plus jeune que le détenteur : meurt, libère ses verrous',
  },
  woundWait: {
    en: 'wounded by an older one: releases its locks',
    fr: 'blessée par une plus ancienne : libère ses verrous',
  },
}
const DELAYED_RETRY = { en: 'retries after a delay', fr: 'réessaie après un délai' }
const stampedRetry = (isKept: boolean): LocalizedText =>
  isKept
    ? { en: 'retries, keeping its age', fr: 'réessaie, en gardant son ancienneté' }
    : { en: 'retries as the youngest', fr: 'réessaie, comme la plus jeune' }
const LATE_ABORT = { en: 'a delayed abort arrives', fr: 'annulation reçue après coup' }
const CANCELLED = { en: 'is cancelled', fr: 'est abandonnée' }

/** A cancellation ends a transaction in any state, and the next one starts immediately. So it takes these arrows too. */
const WITH_CANCELLATIONS: ArrowWords = {
  'waiting -> idle': {
    en: 'gets the second lock and commits, or is cancelled: releases all',
    fr: 'obtient le second verrou et valide, ou est abandonnée : libère tout',
  },
  'working -> waiting': {
    en: 'requests the second lock, or is cancelled for the next',
    fr: 'demande le second verrou, ou est abandonnée pour la suivante',
  },
  'aborted -> waiting': {
    en: 'retries, or is cancelled for the next',
    fr: 'réessaie, ou est abandonnée pour la suivante',
  },
}

const client = defineRole({
  title: { en: 'Client', fr: 'Client' },
  machine: clientMachine,
  possible: ({ handleDeadlocks }, _, lines) => ({
    retryPending: handleDeadlocks === true,
    ...operatorOnly(lines, 'working: noTransaction', 'aborted: noTransaction'),
  }),
  client: true,
  work: 'heavy',
  usesDisk: true,
  // The only delays are then those of the network and of the locks.
  syncMs: 0,
  clock: 'timeOfDay',
  actions: { cancel: { en: 'Cancel the transaction', fr: 'Abandonner la transaction' } },
  show: clientFields.show,
  states: {
    idle: {
      title: { en: 'idle', fr: 'au repos' },
      tone: 'neutral',
      condition: { en: 'no transaction in progress', fr: 'aucune transaction en cours' },
    },
    waiting: {
      title: { en: 'waiting', fr: 'en attente' },
      tone: 'waiting',
      condition: { en: 'has requested a lock', fr: 'a demandé un verrou' },
    },
    working: {
      title: { en: 'working', fr: 'au travail' },
      tone: 'calm',
      condition: { en: 'has read the first account', fr: 'a lu le premier compte' },
    },
    aborted: {
      title: { en: 'aborted', fr: 'annulation' },
      tone: 'warning',
      condition: { en: 'will retry the transaction', fr: 'va réessayer la transaction' },
    },
  },
  arrows: ({ holdLocks, keepTimestamp }, variant, lines) => ({
    'idle -> waiting': { en: 'requests the first lock', fr: 'demande le premier verrou' },
    'waiting -> working': holdLocks
      ? { en: 'gets the first lock', fr: 'obtient le premier verrou' }
      : { en: 'gets the first lock, reads, releases it', fr: 'obtient le premier verrou, lit, le libère' },
    'working -> waiting': holdLocks
      ? { en: 'holds one lock, requests the second', fr: 'garde un verrou, demande le second' }
      : { en: 'requests the second lock', fr: 'demande le second verrou' },
    'waiting -> idle': {
      en: 'gets the second lock: commits, then releases',
      fr: 'obtient le second verrou : valide, puis libère tout',
    },
    'working -> idle': CANCELLED,
    'waiting -> aborted': ABORTS[variant as keyof typeof ABORTS],
    'working -> aborted': variant === 'woundWait' ? ABORTS.woundWait : LATE_ABORT,
    'aborted -> waiting': variant === 'timeout' ? DELAYED_RETRY : stampedRetry(keepTimestamp === true),
    'aborted -> idle': CANCELLED,
    ...(lines.some(({ kind }) => kind === 'do') && WITH_CANCELLATIONS),
  }),
  fields: {
    transaction: { en: 'Transaction', fr: 'Transaction' },
    attempt: { en: 'Attempt', fr: 'Tentative' },
    awaited: { en: 'Lock requested at', fr: 'Verrou demandé sur' },
    queued: { en: 'Transfers not started yet', fr: 'Virements pas encore commencés' },
  },
  messages: {
    lock: {
      name: { en: 'a lock request', fr: 'une demande de verrou' },
      title: { en: 'Requests the exclusive lock on the account.', fr: 'Demande le verrou exclusif du compte.' },
      tone: 'request',
    },
    commit: {
      name: { en: 'a commit', fr: 'un commit' },
      title: {
        en: 'Stores the new balance, and releases the lock.',
        fr: 'Enregistre le nouveau solde, et libère le verrou.',
      },
      tone: 'command',
    },
    release: {
      name: { en: 'a release', fr: 'une libération' },
      title: {
        en: 'Gives up the lock, or the wait for it, without writing.',
        fr: 'Renonce au verrou, ou cesse de l’attendre, sans rien écrire.',
      },
      tone: 'news',
    },
    probe: {
      name: { en: 'a probe', fr: 'une sonde' },
      title: {
        en: 'Carries a path of waits to the holder’s client, and on to the site at which that transaction waits.',
        fr: 'Porte un chemin d’attentes au client du détenteur, puis au site sur lequel cette transaction attend.',
      },
      tone: 'probe',
    },
  },
})

const site = defineRole({
  title: { en: 'Site', fr: 'Site' },
  kind: 'database',
  machine: siteMachine,
  usesDisk: true,
  syncMs: 0,
  show: siteFields.show,
  states: {
    unlocked: { title: { en: 'unlocked', fr: 'libre' }, tone: 'neutral', condition: null },
    locked: {
      title: { en: 'locked', fr: 'verrouillé' },
      tone: 'calm',
      condition: { en: 'a transaction holds the lock', fr: 'une transaction détient le verrou' },
    },
  },
  fields: {
    balance: { en: 'Balance (€)', fr: 'Solde (€)' },
    holder: { en: 'Lock holder', fr: 'Détenteur du verrou' },
    waiting: { en: 'Waiting for the lock', fr: 'En attente du verrou' },
  },
  messages: {
    grant: {
      name: { en: 'a grant', fr: 'un accord' },
      title: { en: 'Grants the lock, and returns the balance.', fr: 'Accorde le verrou, et renvoie le solde.' },
      tone: 'answer',
    },
    abort: {
      name: { en: 'an abort', fr: 'une annulation' },
      title: {
        en: 'Tells a client to abort its transaction, unless it has already committed.',
        fr: 'Demande à un client d’annuler sa transaction, sauf si elle est déjà validée.',
      },
      tone: 'error',
    },
    inquiry: {
      name: { en: 'an inquiry', fr: 'une demande d’état' },
      title: {
        en: 'Asks whether a transaction that has held the lock for a long time is over.',
        fr: 'Demande si une transaction qui détient le verrou depuis longtemps est terminée.',
      },
      tone: 'vote',
    },
  },
})

export const roles = { client, site }
