// Narrates the first transfer that takes each path through the protocol, and the participants that are left in doubt.
// Transfers overlap, so each caption names its own, as the picture does.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { withKey } from '../../../pattern-parts/node/records.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import { joinWithAnd } from '../../../text/grammar.ts'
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
      if (message.tx === 2)
        return {
          node,
          once: 'second transfer',
          says: SECOND_TRANSFER,
          staysTrue: (_, later) => later.type !== 'operation.completed',
        }
      return { node, once: message.type, says: describePrepare(message.tx, message.participants) }
    case 'VOTE_COMMIT':
      return { node, once: message.type, says: describeYes(node, message.tx) }
    case 'VOTE_ABORT':
      return { node, once: `no: ${message.why}`, says: describeNo(node, message.tx, message.why) }
    default:
      return null
  }
})

/** The state is the transfer that each bank was last asked to prepare. */
const lockCaptions: Captions<Readonly<Record<string, number>>, TwoPhaseTrace> = {
  start: {},
  next(asked, event, emit) {
    if (event.type === 'message.delivered' && event.message.type === 'PREPARE')
      return withKey(asked, event.to, event.message.tx)
    if (event.type !== 'node.context' || queueLength(participantFields.changedBy(event).waiting) === 0) return asked
    const { node } = event
    const says = {
      en: `Transfer t${asked[node]} has to wait, because another one has locked the account at @${node}.`,
      fr: `Le virement t${asked[node]} doit attendre, car un autre a verrouillé le compte à @${node}.`,
    }
    emit({ node, once: 'locked', says, staysTrue: (_, later) => !emptiesQueue(later, node) })
    return asked
  },
}

function emptiesQueue(event: TraceEvent<TraceTypes>, bank: string): boolean {
  if (event.type === 'node.crashed') return event.node === bank
  if (event.type !== 'node.context' || event.node !== bank) return false
  const { waiting } = participantFields.changedBy(event)
  return waiting !== undefined && queueLength(waiting) === 0
}

/** What it takes to explain a decision. */
interface Background {
  readonly disks: Disks
  /** The number of times that the coordinator has restarted. */
  readonly restarts: number
  /** The transfers up to this one began before its last restart. */
  readonly lastOldTx: number
  /** The transfers up to this one began while an older one was still blocked, whose end matters more than theirs. */
  readonly lastDelayedTx: number
  /** By transfer, a bank whose no vote has reached the coordinator. */
  readonly vetoers: PersistentMap<string>
}

const backgroundFold: TraceFold<Background, TwoPhaseTrace> = {
  start: { disks: disksFold.start, restarts: 0, lastOldTx: 0, lastDelayedTx: 0, vetoers: EMPTY },
  next: (before, event, id) => {
    const disks = disksFold.next(before.disks, event, id)
    if (disks !== before.disks) return { ...before, disks }
    if (event.type === 'node.restarted' && event.node === COORDINATOR)
      return { ...before, restarts: before.restarts + 1, lastOldTx: Number.POSITIVE_INFINITY }
    if (event.type === 'message.delivered' && event.message.type === 'VOTE_ABORT')
      return { ...before, vetoers: put(before.vetoers, String(event.message.tx), event.from) }
    if (event.type !== 'message.sent' || event.message.type !== 'PREPARE') return before
    const { tx } = event.message
    const lastOldTx = Math.min(before.lastOldTx, tx - 1)
    const isDelayed = disks.doubts.some((doubt) => doubt.tx <= lastOldTx)
    return { ...before, lastOldTx, lastDelayedTx: isDelayed ? tx : before.lastDelayedTx }
  },
}

const decisionCaptions = captionsFromFold(backgroundFold, (event, background) => {
  if (event.type !== 'message.sent' || event.from !== COORDINATOR || !isDecision(event.message)) return null
  const captionOf = event.message.tx <= background.lastOldTx ? recoveredDecisionCaption : newDecisionCaption
  return captionOf(event.message, background)
})

function newDecisionCaption({ type, tx }: Decision, { vetoers, lastDelayedTx }: Background): Caption | null {
  if (tx <= lastDelayedTx) return null
  if (type === 'GLOBAL_COMMIT') return { node: COORDINATOR, once: type, says: describeUnanimity(tx) }
  const vetoer = lookUp(vetoers, String(tx))
  if (vetoer === undefined) return { node: COORDINATOR, once: 'missing vote', says: describeMissingVote(tx) }
  return { node: COORDINATOR, once: type, says: describeVeto(vetoer, tx) }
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
    return {
      node: COORDINATOR,
      says: describeCrash(doubts),
      // A decision that had already left still arrives.
      staysTrue: (later) => doubts.every((doubt) => later.doubts.includes(doubt)),
    }
  if (event.type !== 'message.sent' || event.message.type !== 'DECISION_REQUEST') return null
  const { t, from: node, message } = event
  const doubt = doubts.find((other) => other.node === node && other.tx === message.tx)
  return {
    node,
    once: `${message.type} ${node}`,
    says: describeDoubt(node, message.tx, t - (doubt?.t ?? t)),
    staysTrue: (later) => later.doubts.some((other) => other === doubt),
  }
})

function describePrepare(tx: number, participants: readonly string[]): LocalizedText {
  const banks = participants.map(mentionLabel).join(', ')
  return {
    en: `Phase 1: the coordinator asks each bank in transfer t${tx} (${banks}) to prepare.`,
    fr: `Phase 1 : le coordinateur demande à chaque banque concernée (${banks}) de préparer le virement t${tx}.`,
  }
}

const describeYes = (node: string, tx: number): LocalizedText => ({
  en: `@${node} votes yes on t${tx}. Its account stays locked until it receives the decision.`,
  fr: `@${node} vote oui pour t${tx}. Son compte reste verrouillé jusqu’à la décision.`,
})

function describeNo(node: string, tx: number, why: AbortReason): LocalizedText {
  const { en, fr } = REASONS[why]
  return { en: `@${node} votes no on t${tx}, because ${en}.`, fr: `@${node} vote non pour t${tx}, car ${fr}.` }
}

const describeVeto = (vetoer: string, tx: number): LocalizedText => ({
  en: `@${vetoer} voted no, so the coordinator tells the other banks to abort t${tx}.`,
  fr: `@${vetoer} a voté non : le coordinateur demande aux autres banques d’annuler t${tx}.`,
})

function describeCrash(doubts: Disks['doubts']): LocalizedText {
  const banks = [...new Set(doubts.map(({ node }) => mentionLabel(node)))].sort().join(', ')
  const transfers = [...new Set(doubts.map(({ tx }) => `t${tx}`))]
  return {
    en: `The coordinator crashes during ${joinWithAnd(transfers, 'en')}. Every bank that voted yes (${banks}) is in doubt and must keep its locks.`,
    fr: `Le coordinateur plante pendant ${joinWithAnd(transfers, 'fr')}. Toute banque qui a voté oui (${banks}) reste dans l’incertitude et doit garder ses verrous.`,
  }
}

function describeDoubt(node: string, tx: number, durationUs: number): LocalizedText {
  const { en, fr } = formatDuration(durationUs)
  return {
    en: `@${node} has been in doubt about t${tx} for ${en}, so it asks for the decision.`,
    fr: `@${node} est dans l’incertitude sur t${tx} depuis ${fr}, et réclame donc la décision.`,
  }
}

const describeRecoveredCommit = (tx: number): LocalizedText => ({
  en: `The blocked transfer t${tx} commits: the coordinator finds that decision in its log, and sends it to the banks.`,
  fr: `Le virement bloqué t${tx} est validé : le coordinateur retrouve cette décision dans son journal, et l’envoie aux banques.`,
})
const describeRecoveredAbort = (tx: number): LocalizedText => ({
  en: `The coordinator finds no COMMIT in its log, so it aborts the blocked transfer t${tx}, even if every bank voted yes.`,
  fr: `Faute de COMMIT dans son journal, le coordinateur annule le virement bloqué t${tx}, même si toutes les banques ont voté oui.`,
})
const SECOND_TRANSFER = { en: 'A second transfer, t2, begins.', fr: 'Un deuxième virement, t2, commence.' }
const describeUnanimity = (tx: number): LocalizedText => ({
  en: `Phase 2: every bank voted yes, so the coordinator decides to commit t${tx}.`,
  fr: `Phase 2 : toutes les banques ont voté oui, donc le coordinateur décide de valider t${tx} (commit).`,
})
const describeMissingVote = (tx: number): LocalizedText => ({
  en: `A vote did not arrive before the timeout, so the coordinator decides to abort t${tx}.`,
  fr: `Il manque un vote à l’expiration du timeout : le coordinateur décide d’annuler t${tx}.`,
})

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
