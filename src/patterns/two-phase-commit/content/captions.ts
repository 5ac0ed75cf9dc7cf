// Narrates the first transfer that takes each path through the protocol, and the participants that are left in doubt.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionLabel } from '../../../text/mentions.ts'
import { type Disks, disksFold } from '../claims/disks.ts'
import { queueLength } from '../protocol/lockQueue.ts'
import { type AbortReason, COORDINATOR, type Decision, isDecision } from '../protocol/messages.ts'
import { participantFields } from '../protocol/participant.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'

export function captions(): Captions {
  return combineCaptions(reversedDecisions, votingCaptions, lockCaptions, decisionCaptions, doubtCaptions)
}

const votingCaptions = eventCaptions<TwoPhaseTrace>((event) => {
  if (event.type !== 'message.sent') return null
  const { from: node, message } = event
  switch (message.type) {
    case 'PREPARE':
      if (message.tx === 2) return { node, once: 'second transfer', says: SECOND_TRANSFER }
      return { node, once: message.type, says: describePrepare(message.participants) }
    case 'VOTE_COMMIT':
      return { node, once: message.type, says: describeYes(node) }
    case 'VOTE_ABORT':
      return { node, once: `no: ${message.why}`, says: describeNo(node, message.why) }
    default:
      return null
  }
})

const lockCaptions = eventCaptions((event) => {
  if (event.type !== 'node.context' || queueLength(participantFields.changedBy(event).waiting) === 0) return null
  return {
    node: event.node,
    once: 'locked',
    says: {
      en: `The account at @${event.node} is locked by another transfer, so this one has to wait.`,
      fr: `Ce virement doit attendre, car un autre a verrouillé le compte à @${event.node}.`,
    },
  }
})

/** What it takes to explain a decision. */
interface Background {
  readonly disks: Disks
  /** The number of times that the coordinator has restarted. */
  readonly restarts: number
  /** The transfers up to this one began before its last restart. */
  readonly lastOldTx: number
  /** The bank whose no vote the coordinator has not acted on yet. */
  readonly vetoer: string | null
}

const backgroundFold: TraceFold<Background, TwoPhaseTrace> = {
  start: { disks: disksFold.start, restarts: 0, lastOldTx: 0, vetoer: null },
  next: (before, event, id) => {
    const disks = disksFold.next(before.disks, event, id)
    if (disks !== before.disks) return { ...before, disks }
    if (event.type === 'node.restarted' && event.node === COORDINATOR)
      return { ...before, restarts: before.restarts + 1, lastOldTx: Number.POSITIVE_INFINITY }
    if (event.type !== 'message.sent') return before
    const { from, message } = event
    if (message.type === 'VOTE_ABORT') return { ...before, vetoer: from }
    if (message.type === 'PREPARE') return { ...before, lastOldTx: Math.min(before.lastOldTx, message.tx - 1) }
    return isDecision(message) ? { ...before, vetoer: null } : before
  },
}

const decisionCaptions = captionsFromFold(backgroundFold, (event, background) => {
  if (event.type !== 'message.sent' || event.from !== COORDINATOR || !isDecision(event.message)) return null
  const captionOf = event.message.tx <= background.lastOldTx ? recoveredDecisionCaption : newDecisionCaption
  return captionOf(event.message, background)
})

function newDecisionCaption({ type }: Decision, { vetoer }: Background): Caption {
  if (type === 'GLOBAL_COMMIT') return { node: COORDINATOR, once: type, says: UNANIMOUS }
  if (vetoer === null) return { node: COORDINATOR, once: 'missing vote', says: MISSING_VOTE }
  return { node: COORDINATOR, once: type, says: describeVeto(vetoer) }
}

function recoveredDecisionCaption({ type, tx }: Decision, { disks, restarts }: Background): Caption | null {
  // After a restart, the coordinator may also repeat a decision that every bank has already applied.
  if (!disks.doubts.some((doubt) => doubt.tx === tx)) return null
  const describe = type === 'GLOBAL_COMMIT' ? describeRecoveredCommit : describeRecoveredAbort
  return { node: COORDINATOR, once: `${type} ${restarts}`, says: describe(tx) }
}

/** The coordinator goes back on a decision. Its state is the transactions for which it has announced a commit. */
const reversedDecisions: Captions<PersistentMap<boolean>, TwoPhaseTrace> = {
  start: EMPTY,
  next(committed, event, emit) {
    if (event.type !== 'message.sent' || event.from !== COORDINATOR || !isDecision(event.message)) return committed
    const { from: node, to, message } = event
    const tx = `t${message.tx}`
    if (message.type === 'GLOBAL_ABORT' && lookUp(committed, tx)) {
      const says = {
        en: `The coordinator committed transfer ${tx} before it crashed, but never logged that decision, so it now tells @${to} to abort.`,
        fr: `Le coordinateur a validé le virement ${tx} avant son crash, sans journaliser sa décision : il demande maintenant à @${to} de l’annuler.`,
      }
      emit({ node, says, once: `forgot ${tx}`, explains: ['atomic', 'money-conserved'] })
    }
    return message.type === 'GLOBAL_COMMIT' ? put(committed, tx, true) : committed
  },
}

const doubtCaptions = captionsFromFold<Disks, TwoPhaseTrace>(disksFold, (event, { doubts }) => {
  if (event.type === 'node.crashed' && event.node === COORDINATOR && doubts.length > 0)
    return { node: COORDINATOR, says: describeCrash(doubts.map(({ node }) => node)) }
  if (event.type !== 'message.sent' || event.message.type !== 'DECISION_REQUEST') return null
  const { t, from: node, message } = event
  const since = doubts.find((doubt) => doubt.node === node && doubt.tx === message.tx)?.t ?? t
  return { node, once: `${message.type} ${node}`, says: describeDoubt(node, t - since) }
})

function describePrepare(participants: readonly string[]): LocalizedText {
  const banks = participants.map(mentionLabel).join(', ')
  return {
    en: `Phase 1: the coordinator asks each bank in the transfer (${banks}) to prepare.`,
    fr: `Phase 1 : le coordinateur demande à chaque banque concernée (${banks}) de préparer le virement.`,
  }
}

const describeYes = (node: string): LocalizedText => ({
  en: `@${node} votes yes. Its account stays locked until it receives the decision.`,
  fr: `@${node} vote oui. Son compte reste verrouillé jusqu’à la décision.`,
})

function describeNo(node: string, why: AbortReason): LocalizedText {
  const { en, fr } = REASONS[why]
  return { en: `@${node} votes no, because ${en}.`, fr: `@${node} vote non, car ${fr}.` }
}

const describeVeto = (vetoer: string): LocalizedText => ({
  en: `@${vetoer} voted no, so the coordinator tells the other banks to abort.`,
  fr: `@${vetoer} a voté non : le coordinateur demande aux autres banques d’annuler.`,
})

function describeCrash(banksInDoubt: readonly string[]): LocalizedText {
  const banks = [...new Set(banksInDoubt.map(mentionLabel))].sort().join(', ')
  return {
    en: `The coordinator crashes. Every bank that voted yes (${banks}) is in doubt and must keep its locks.`,
    fr: `Le coordinateur plante. Toute banque qui a voté oui (${banks}) reste dans l’incertitude et doit garder ses verrous.`,
  }
}

function describeDoubt(node: string, durationUs: number): LocalizedText {
  const { en, fr } = formatDuration(durationUs)
  return {
    en: `@${node} has been in doubt for ${en}, so it asks for the decision.`,
    fr: `@${node} est dans l’incertitude depuis ${fr} et réclame donc la décision.`,
  }
}

const describeRecoveredCommit = (tx: number): LocalizedText => ({
  en: `The coordinator finds its decision to commit t${tx} in its log, and sends it to the banks.`,
  fr: `Le coordinateur retrouve dans son journal sa décision de valider t${tx}, et l’envoie aux banques.`,
})
const describeRecoveredAbort = (tx: number): LocalizedText => ({
  en: `The coordinator finds no COMMIT for t${tx} in its log, so it aborts, even if every bank voted yes.`,
  fr: `Faute de COMMIT pour t${tx} dans son journal, le coordinateur annule, même si toutes les banques ont voté oui.`,
})
const SECOND_TRANSFER = { en: 'A second transfer begins.', fr: 'Un deuxième virement commence.' }
const UNANIMOUS = {
  en: 'Phase 2: every bank voted yes, so the coordinator decides to commit.',
  fr: 'Phase 2 : toutes les banques ont voté oui, donc le coordinateur décide de valider (commit).',
}
const MISSING_VOTE = {
  en: 'A vote did not arrive before the timeout, so the coordinator decides to abort.',
  fr: 'Il manque un vote à l’expiration du timeout : le coordinateur décide d’annuler.',
}

const REASONS: Readonly<Record<AbortReason, LocalizedText>> = {
  funds: { en: 'the account has insufficient funds', fr: 'le solde du compte est insuffisant' },
  locked: {
    en: 'another transfer still holds the lock on the account',
    fr: 'un autre virement détient encore le verrou du compte',
  },
  failed: { en: 'its part of the transfer failed', fr: 'sa part du virement a échoué' },
  operator: { en: 'the operator told it to', fr: 'l’opérateur l’a demandé' },
  timeout: { en: 'its timeout expired', fr: 'son timeout a expiré' },
  asked: {
    en: 'another bank asked for the decision before it had voted',
    fr: 'une autre banque lui a demandé la décision avant son vote',
  },
}
