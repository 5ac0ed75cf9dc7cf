// A participant. It is `prepared` while any transaction is in doubt. Otherwise its state says how the last one ended.
// §2 (presumed nothing) and §3 (presumed abort) refer to Mohan, Lindsay and Obermarck 1986, and §7.4 (cooperative
// termination) to Bernstein, Hadzilacos and Goodman 1987. See also Gray 1978, §5.8.3.
// Simplified: the work arrives with PREPARE and takes no time. Locks are exclusive, and are taken at PREPARE rather than at the
// first access. There are no read-only participants, and no heuristic decisions by operators.

import { setup } from 'xstate'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC, write } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { type HandlerResult, inOrder, reduceEach } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { accountsAt, balanceOnDisk, participantsOf } from './accounts.ts'
import { showQueue } from './lockQueue.ts'
import { append, highestOverwrittenTx, isLogKey, type Log, type LogRecord, readLog, recordOf } from './log.ts'
import {
  type AbortReason,
  type Change,
  COORDINATOR,
  type Decision,
  type DecisionRequest,
  type Prepare,
} from './messages.ts'
import { showAccounts } from './shownAccounts.ts'
import { cancelTimeout, startTimeout, type Timeout } from './timers.ts'
import { send } from './trace.ts'

/** Only a prepared record has `work` and `participants`. */
export type ParticipantRecord = LogRecord & {
  readonly record: 'prepared' | 'committed' | 'aborted'
  readonly work?: readonly Change[]
  readonly participants?: readonly string[]
}

export const participantRecords = diskRecords<ParticipantRecord>(isLogKey)

export interface ParticipantContext {
  readonly id: string
  readonly settings: TwoPhaseSettings
  readonly presumesAbort: boolean
  readonly balances: Readonly<Record<string, number>>
  readonly log: Log<ParticipantRecord>
  /** The transactions that are waiting for a lock, in order of arrival. */
  readonly queue: readonly Prepare[]
  /** True if an operator has asked for the next vote to be no. */
  readonly refuses: boolean
}

type Result = HandlerResult<ParticipantContext>

/** Locks are derived from the prepared records, so they survive a restart. */
function startParticipant(input: NodeInput<TwoPhaseSettings>): ParticipantContext {
  const { id, nodes, settings, variant, disk } = input
  const balances = accountsAt(id, participantsOf(nodes)).map((account) => [account, balanceOnDisk(disk[account])])
  return {
    id,
    settings,
    presumesAbort: variant === 'presumed-abort',
    queue: [],
    refuses: false,
    balances: Object.fromEntries(balances),
    log: readLog<ParticipantRecord>(disk),
  }
}

export const inDoubt = (log: Log<ParticipantRecord>) => log.filter(({ record }) => record === 'prepared')

/** The prepared record of the transaction that holds the account's lock. */
export function lockHolder(log: Log<ParticipantRecord>, account: string): ParticipantRecord | undefined {
  return inDoubt(log).find(({ work }) => work?.some(([locked]) => locked === account))
}

const isLocked = ({ log }: ParticipantContext, { work }: Prepare) => work.some(([account]) => lockHolder(log, account))

const isQueued = ({ queue }: ParticipantContext, tx: number) => queue.some((queued) => queued.tx === tx)

/** True if the participant has seen the transaction before, or may have seen and forgotten it. */
function isOld(context: ParticipantContext, tx: number): boolean {
  return recordOf(context.log, tx) !== undefined || isQueued(context, tx) || tx <= highestOverwrittenTx(context.log)
}

/** Returns the reason for voting no at this moment, or null if the participant can vote yes. */
function vetoReason(context: ParticipantContext, prepare: Prepare, isFailing: boolean): AbortReason | null {
  if (isFailing) return 'failed'
  if (context.refuses) return 'operator'
  if (isLocked(context, prepare)) return 'locked'
  return canPay(context, prepare) ? null : 'funds'
}

const canPay = ({ balances }: ParticipantContext, { work }: Prepare) =>
  work.every(([account, by]) => (balances[account] ?? 0) + by >= 0)

/** Logs the record, removes its transaction from the lock queue, and then performs `effects`. */
function logRecord(context: ParticipantContext, fields: Omit<ParticipantRecord, 'past'>, effects: Effect[]): Result {
  const queue = context.queue.filter(({ tx }) => tx !== fields.tx)
  const appended = append(context.log, fields, ({ record }) => record !== 'prepared')
  return inOrder(context, appended, { update: { queue }, effects })
}

/** §2.1: forces a prepared record, then votes yes. From then on the participant may not abort unilaterally. */
function voteYes(context: ParticipantContext, { tx, work, participants }: Prepare): Result {
  const vote = send(COORDINATOR, { type: 'VOTE_COMMIT', tx })
  return logRecord(context, { tx, record: 'prepared', work, participants }, [SYNC, vote, ...awaitDecision(context, tx)])
}

function awaitDecision({ settings: { decisionTimeout } }: ParticipantContext, tx: number): Effect[] {
  return decisionTimeout === 0 ? [] : [startTimeout(decisionTimeout, 'decisionTimeout', tx)]
}

/** §2.1: forces an abort record, then votes no. Presumed abort does not force the record (§3). */
function voteNo(context: ParticipantContext, tx: number, why: AbortReason): Result {
  const vote = send(COORDINATOR, { type: 'VOTE_ABORT', tx, why })
  const logged = logRecord(context, { tx, record: 'aborted' }, context.presumesAbort ? [vote] : [SYNC, vote])
  return inOrder(context, logged, { update: { refuses: false } })
}

/** Answers a duplicate PREPARE. A no is repeated, in case the coordinator never received it, but a yes is not. */
function repeatVeto({ log }: ParticipantContext, { message: { tx } }: Received<Prepare>): Result {
  const isAborted = recordOf(log, tx)?.record === 'aborted'
  return { effects: isAborted ? [send(COORDINATOR, { type: 'VOTE_ABORT', tx, why: 'asked' })] : [] }
}

/** The lock timeout also breaks deadlocks between transactions that wait for each other at two participants. */
function waitForLock({ queue, settings }: ParticipantContext, { message }: Received<Prepare>): Result {
  return {
    update: { queue: [...queue, message] },
    effects: [startTimeout(settings.lockTimeout, 'lockTimeout', message.tx)],
  }
}

/**
 * Logs and applies the decision, then lets the queued transactions whose locks are now free vote. §2.1: both decisions are
 * forced and acknowledged. §3: presumed abort does neither for an abort.
 */
function applyDecision(context: ParticipantContext, event: Received<Decision>): Result {
  const { tx } = event.message
  const isCommit = event.type === 'GLOBAL_COMMIT'
  const work = isCommit ? (recordOf(context.log, tx)?.work ?? []) : []
  const changed = work.map(([account, by]) => [account, (context.balances[account] ?? 0) + by] as const)
  const balances = { ...context.balances, ...Object.fromEntries(changed) }
  const writes = changed.map(([account, balance]) => write(account, balance))
  const { update = {}, effects = [] } = inOrder(
    context,
    { update: { balances }, effects: [cancelTimeout('decisionTimeout', tx), cancelTimeout('lockTimeout', tx)] },
    logRecord(context, { tx, record: isCommit ? 'committed' : 'aborted' }, writes),
    { effects: isCommit || !context.presumesAbort ? [SYNC] : [] },
    acknowledge(context, event),
    (decided) => reduceEach(decided, {}, decided.queue, voteIfUnlocked),
  )
  return { update, effects: groupCommit(effects) }
}

function voteIfUnlocked(context: ParticipantContext, prepare: Prepare): Result {
  if (isLocked(context, prepare)) return {}
  const vote = canPay(context, prepare) ? voteYes(context, prepare) : voteNo(context, prepare.tx, 'funds')
  return inOrder(context, { effects: [cancelTimeout('lockTimeout', prepare.tx)] }, vote)
}

/** Replaces several syncs with one, which follows all the writes and precedes all the messages. */
function groupCommit(effects: readonly Effect[]): readonly Effect[] {
  if (effects.indexOf(SYNC) === effects.lastIndexOf(SYNC)) return effects
  const others = effects.filter(({ type }) => type !== 'write' && type !== 'sync')
  return [...effects.filter(({ type }) => type === 'write'), SYNC, ...others]
}

/** A decision from a peer is not acknowledged (§7.4), and neither is a presumed abort (§3). */
function acknowledge({ presumesAbort }: ParticipantContext, { message, from }: Received<Decision>): Result {
  const isExpected = from === COORDINATOR && (message.type === 'GLOBAL_COMMIT' || !presumesAbort)
  return { effects: isExpected ? [send(COORDINATOR, { type: 'ACK', tx: message.tx })] : [] }
}

/**
 * Answers a peer that is in doubt (§7.4). A participant that has not voted aborts unilaterally. One that is in doubt too, or
 * has forgotten the transaction, cannot help. The abort is forced even under presumed abort: otherwise this node could lose it
 * in a crash, vote yes to a late PREPARE, and commit a transaction that its peer has aborted.
 */
function respondToPeer(context: ParticipantContext, { message: { tx }, from }: Received<DecisionRequest>): Result {
  const record = recordOf(context.log, tx)?.record
  if (record === 'committed') return { effects: [send(from, { type: 'GLOBAL_COMMIT', tx })] }
  const abort = [SYNC, send(from, { type: 'GLOBAL_ABORT', tx })]
  if (record === 'aborted') return { effects: abort }
  if (record || tx <= highestOverwrittenTx(context.log)) return {}
  const logged = logRecord(context, { tx, record: 'aborted' }, abort)
  return inOrder(context, { effects: [cancelTimeout('lockTimeout', tx)] }, logged)
}

/** Asks the coordinator for the decision and, with cooperative termination, the other participants too. */
function requestDecision(context: ParticipantContext, { tx }: { readonly tx: number }): Result {
  const participants = context.settings.cooperativeTermination ? recordOf(context.log, tx)?.participants : []
  const peers = (participants ?? []).filter((id) => id !== context.id)
  return { effects: [send([COORDINATOR, ...peers], { type: 'DECISION_REQUEST', tx }), ...awaitDecision(context, tx)] }
}

/** §2.2: a participant that restarts with prepared records asks for their decisions immediately. */
const recover = (context: ParticipantContext) => reduceEach(context, {}, inDoubt(context.log), requestDecision)

type ParticipantEvent =
  | Received<Prepare | Decision | DecisionRequest>
  | Timeout<'lockTimeout'>
  | Timeout<'decisionTimeout'>
  | Signal<'voteAbort'>

function txOf(event: ParticipantEvent): number {
  if ('message' in event) return event.message.tx
  return 'tx' in event ? event.tx : 0
}

const isInDoubt = ({ log }: ParticipantContext, tx: number) => recordOf(log, tx)?.record === 'prepared'

const toAction = handlerActions<ParticipantContext>()

const participantSetup = setup({
  types: {} as { context: ParticipantContext; events: ParticipantEvent; input: NodeInput<TwoPhaseSettings> },
  guards: {
    old: ({ context, event }) => isOld(context, txOf(event)),
    locked: ({ context, event }) =>
      event.type === 'PREPARE' &&
      context.settings.lockTimeout > 0 &&
      vetoReason(context, event.message, event.fail) === 'locked',
    willing: ({ context, event }) => event.type === 'PREPARE' && !vetoReason(context, event.message, event.fail),
    // This looks ahead, because a decision can release a lock and so let a queued transaction prepare.
    lastInDoubt: ({ context, event }) =>
      (event.type === 'GLOBAL_COMMIT' || event.type === 'GLOBAL_ABORT') &&
      inDoubt(applyDecision(context, event).update?.log ?? context.log).length === 0,
    decidedBefore: ({ context, event }) =>
      isOld(context, txOf(event)) && !isInDoubt(context, txOf(event)) && !isQueued(context, txOf(event)),
    waiting: ({ context, event }) => isQueued(context, txOf(event)),
    inDoubt: ({ context, event }) => isInDoubt(context, txOf(event)),
    anyInDoubt: ({ context }) => inDoubt(context.log).length > 0,
    notVoted: ({ context, event }) => isQueued(context, txOf(event)) || !isOld(context, txOf(event)),
  },
  actions: {
    ...effects,
    voteYes: toAction((context, { message }: Received<Prepare>) => voteYes(context, message)),
    voteNo: toAction((context, { message, fail }: Received<Prepare>) =>
      voteNo(context, message.tx, vetoReason(context, message, fail) ?? 'funds'),
    ),
    giveUpOnLock: toAction((context, { tx }: Timeout<'lockTimeout'>) => voteNo(context, tx, 'locked')),
    waitForLock: toAction(waitForLock),
    repeatVeto: toAction(repeatVeto),
    applyDecision: toAction(applyDecision),
    acknowledge: toAction(acknowledge),
    respondToPeer: toAction(respondToPeer),
    requestDecision: toAction(requestDecision),
    recover: toAction(recover),
    refuseNext: toAction(() => ({ update: { refuses: true } })),
  },
})

const ON_PREPARE = [
  { guard: 'old', actions: 'repeatVeto' },
  { guard: 'willing', target: 'prepared', actions: 'voteYes' },
  { target: 'aborted', actions: 'voteNo' },
] as const
const ON_ABORT = [
  { guard: 'decidedBefore', actions: 'acknowledge' },
  { target: 'aborted', actions: 'applyDecision' },
] as const
const ON_REQUEST = [
  { guard: 'notVoted', target: 'aborted', actions: 'respondToPeer' },
  { actions: 'respondToPeer' },
] as const
/** The transitions of every state in which no transaction is in doubt, so that no account is locked. */
const IDLE = { PREPARE: ON_PREPARE, GLOBAL_ABORT: ON_ABORT, DECISION_REQUEST: ON_REQUEST } as const

export const participantMachine = participantSetup.createMachine({
  id: 'participant',
  context: ({ input }) => startParticipant(input),
  initial: 'working',
  on: {
    GLOBAL_COMMIT: { actions: 'acknowledge' },
    DECISION_REQUEST: { actions: 'respondToPeer' },
    voteAbort: { actions: 'refuseNext' },
  },
  states: {
    working: {
      always: { guard: 'anyInDoubt', target: 'prepared', actions: 'recover' },
      on: IDLE,
    },
    prepared: {
      on: {
        PREPARE: [
          { guard: 'old', actions: 'repeatVeto' },
          { guard: 'locked', actions: 'waitForLock' },
          { guard: 'willing', actions: 'voteYes' },
          { actions: 'voteNo' },
        ],
        GLOBAL_COMMIT: [
          { guard: 'decidedBefore', actions: 'acknowledge' },
          { guard: 'lastInDoubt', target: 'committed', actions: 'applyDecision' },
          { guard: 'inDoubt', actions: 'applyDecision' },
        ],
        GLOBAL_ABORT: [
          { guard: 'decidedBefore', actions: 'acknowledge' },
          { guard: 'lastInDoubt', target: 'aborted', actions: 'applyDecision' },
          { actions: 'applyDecision' },
        ],
        decisionTimeout: { guard: 'inDoubt', actions: 'requestDecision' },
        lockTimeout: { guard: 'waiting', actions: 'giveUpOnLock' },
      },
    },
    committed: { on: IDLE },
    aborted: { on: IDLE },
  },
})

type ShownContext = Pick<ParticipantContext, 'balances' | 'log' | 'queue' | 'refuses'>

export const participantFields = shownFields(({ balances, log, queue, refuses }: ShownContext) => {
  const accounts = showAccounts(balances, (account) => lockHolder(log, account)?.tx)
  return Object.assign(accounts, {
    inDoubt: inDoubt(log).map(({ tx }) => `t${tx}`),
    waiting: showQueue(queue),
    refuses,
  })
})
