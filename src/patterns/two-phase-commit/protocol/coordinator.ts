// The coordinator. It runs several transactions at once, and its state is that of the oldest unfinished one. Section numbers
// refer to Mohan, Lindsay and Obermarck 1986 (R*): §2 is the basic protocol, now called presumed nothing, and §3 is presumed
// abort. See also Gray 1978, §5.8.3.
// Simplified: the coordinator is never a participant, and there is only one, so the tree of coordinators in R* is flat. After a
// restart it rejects requests from the previous session and the client resends them, as it would over a new connection.

import { setup } from 'xstate'
import { type Effect, SYNC, write } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { type HandlerResult, inOrder } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received } from '../../../sim/node.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { changesByParticipant, participantsOf } from './accounts.ts'
import { append, highestOverwrittenOp, type Log, type LogRecord, readLog } from './log.ts'
import type { AbortReason, Ack, DecisionRequest, Request, VoteAbort, VoteCommit } from './messages.ts'
import { cancelTimeout, startTimeout, type Timeout } from './timers.ts'
import { send } from './trace.ts'

/** An `end` record means that every participant has acknowledged the decision. */
export type CoordinatorRecord = LogRecord & {
  readonly record: 'commit' | 'abort' | 'end'
  readonly decided: 'commit' | 'abort'
  readonly op: number
  readonly client: string
  /** The participants that must receive the decision. */
  readonly participants: readonly string[]
}

interface Transaction {
  readonly tx: number
  readonly op: number
  readonly client: string
  readonly participants: readonly string[]
  readonly state: 'waiting' | 'committing' | 'aborting'
  /** The participants that have voted yes. */
  readonly votes: readonly string[]
  readonly unacknowledged: readonly string[]
}

export interface CoordinatorContext {
  readonly settings: TwoPhaseSettings
  readonly presumesAbort: boolean
  readonly participants: readonly string[]
  /** The highest transaction id that is reserved on the disk, and the highest one used. */
  readonly reservedTx: number
  readonly lastTx: number
  /** The first transaction id since the last restart. Requests must quote it. */
  readonly session: number
  /** The unfinished transactions, oldest first. */
  readonly open: readonly Transaction[]
  readonly log: Log<CoordinatorRecord>
  /** To detect duplicate requests: this session's latest operation ids, and the highest one dropped from that list. */
  readonly recentOps: readonly number[]
  readonly highestDroppedOp: number
  readonly committed: number
  readonly aborted: number
}

type Result = HandlerResult<CoordinatorContext>

/** Ids are reserved in blocks, like a database sequence's cache, so that one forced write covers many transactions. */
const ID_BLOCK = 100
const RESERVED_KEY = 'reserved'
/**
 * A coordinator that has lost its disk starts from a multiple of this number, so that it reuses no id. Simplified: the
 * boot count stands for the process and the time that make a real id unique, as in Narayana's `Uid`.
 */
const IDS_PER_BOOT = 100_000
const MAX_RECENT_OPS = 64

/** A presumed abort needs no end record (§3). */
const isFinished = (record: CoordinatorRecord['record'], presumesAbort: boolean) =>
  record === 'end' || (record === 'abort' && presumesAbort)

/** §2.2: after a restart, an unfinished decision is open again. */
function startCoordinator({ nodes, settings, variant, disk, boot }: NodeInput<TwoPhaseSettings>): CoordinatorContext {
  const presumesAbort = variant === 'presumed-abort'
  const log = readLog<CoordinatorRecord>(disk)
  const lastTx = typeof disk[RESERVED_KEY] === 'number' ? disk[RESERVED_KEY] : boot * IDS_PER_BOOT
  const open = log.flatMap(({ tx, op, client, record, participants }): Transaction[] => {
    if (isFinished(record, presumesAbort) || !Array.isArray(participants)) return []
    const state = record === 'commit' ? 'committing' : 'aborting'
    return [{ tx, op, client, participants, state, votes: [], unacknowledged: participants }]
  })
  return {
    settings,
    presumesAbort,
    participants: participantsOf(nodes),
    log,
    open: open.sort((a, b) => a.tx - b.tx),
    lastTx,
    reservedTx: lastTx + ID_BLOCK,
    session: lastTx + 1,
    recentOps: [],
    highestDroppedOp: 0,
    committed: 0,
    aborted: 0,
  }
}

const reserveIds = (upTo: number) => [write(RESERVED_KEY, upTo), SYNC]

const openSession = ({ reservedTx }: CoordinatorContext): Result => ({ effects: reserveIds(reservedTx) })

/** §2.2: resends the decisions found in the log. */
function recover(context: CoordinatorContext): Result {
  return { effects: context.open.flatMap((transaction) => announce(context, transaction, null, true)) }
}

/**
 * True for a duplicate, and for a request so old that its record may have been overwritten. Both are ignored, because
 * starting them again could make the transfer twice.
 */
function isRepeated({ recentOps, highestDroppedOp, log }: CoordinatorContext, { op }: Request): boolean {
  return op <= highestDroppedOp || recentOps.includes(op) || op <= highestOverwrittenOp(log)
}

const loggedDecision = ({ log }: CoordinatorContext, { op }: Request) => log.find((record) => record.op === op)

function respondAgain(context: CoordinatorContext, { message }: Received<Request>): Result {
  const record = loggedDecision(context, message)
  return { effects: record ? [respond(context, record, record.decided === 'commit', null)] : [] }
}

function refuseStale({ session }: CoordinatorContext, { message: { op }, from }: Received<Request>): Result {
  return { effects: [send(from, { type: 'response', op, session, tx: null, outcome: 'stale', why: null })] }
}

/** Phase 1 (§2.1): sends PREPARE to all participants in parallel. */
function begin(context: CoordinatorContext, { message, from: client }: Received<Request>): Result {
  const { op } = message
  const tx = context.lastTx + 1
  const needsIds = tx > context.reservedTx
  const reservedTx = context.reservedTx + (needsIds ? ID_BLOCK : 0)
  const changes = changesByParticipant(message, context.participants)
  const participants = [...changes.keys()]
  const ops = [...context.recentOps, op]
  return {
    update: {
      reservedTx,
      lastTx: tx,
      open: [...context.open, { tx, op, client, participants, state: 'waiting', votes: [], unacknowledged: [] }],
      recentOps: ops.slice(-MAX_RECENT_OPS),
      highestDroppedOp: Math.max(context.highestDroppedOp, ...ops.slice(0, -MAX_RECENT_OPS)),
    },
    effects: [
      ...(needsIds ? reserveIds(reservedTx) : []),
      ...[...changes].map(([to, work]) => send(to, { type: 'PREPARE', tx, work, participants })),
      startTimeout(context.settings.voteTimeout, 'voteTimeout', tx),
    ],
  }
}

const findOpen = ({ open }: CoordinatorContext, tx: number) => open.find((other) => other.tx === tx)

const save = ({ open }: CoordinatorContext, changed: Transaction): Result => ({
  update: { open: open.map((other) => (other.tx === changed.tx ? changed : other)) },
})

const forget = ({ open }: CoordinatorContext, tx: number): Result => ({
  update: { open: open.filter((other) => other.tx !== tx) },
})

/** True if a yes from `voter` is the last vote missing. */
function isUnanimous({ state, participants, votes }: Transaction, voter: string): boolean {
  return state === 'waiting' && participants.every((id) => id === voter || votes.includes(id))
}

/** Counts a yes. The last one starts phase 2 (§2.1), whose forced commit record is the commit point. */
function countVote(context: CoordinatorContext, { message: { tx }, from }: Received<VoteCommit>): Result {
  const waiting = findOpen(context, tx)
  if (waiting?.state !== 'waiting' || waiting.votes.includes(from)) return {}
  const voted = { ...waiting, votes: [...waiting.votes, from] }
  if (!isUnanimous(waiting, from)) return save(context, voted)
  const decided = decide(context, { ...voted, state: 'committing', unacknowledged: voted.participants }, null)
  return inOrder(context, decided, { update: { committed: context.committed + 1 } })
}

/** Handles a no, or a missing vote. The participant that voted no does not need the decision. */
function abort(context: CoordinatorContext, event: Received<VoteAbort> | Timeout<'voteTimeout'>): Result {
  const isVeto = event.type === 'VOTE_ABORT'
  const { tx, why } = isVeto ? event.message : { tx: event.tx, why: 'timeout' as const }
  const waiting = findOpen(context, tx)
  if (waiting?.state !== 'waiting') return {}
  const unacknowledged = waiting.participants.filter((id) => !isVeto || id !== event.from)
  const decided = decide(context, { ...waiting, state: 'aborting', unacknowledged }, why)
  return inOrder(context, decided, { update: { aborted: context.aborted + 1 } })
}

/**
 * Logs and announces the decision. §2.1: its record is forced, and every participant that receives it must acknowledge
 * it. §3: presumed abort forces nothing, expects no ACK, and forgets the transaction immediately.
 */
function decide(context: CoordinatorContext, transaction: Transaction, why: AbortReason | null): Result {
  const { tx, state, unacknowledged } = transaction
  const isPresumed = state === 'aborting' && context.presumesAbort
  const awaitsAcks = !isPresumed && unacknowledged.length > 0
  return inOrder(
    context,
    { effects: [cancelTimeout('voteTimeout', tx)] },
    logRecord(context, transaction, decisionOf(transaction)),
    { effects: [...(isPresumed ? [] : [SYNC]), ...announce(context, transaction, why, awaitsAcks)] },
    awaitsAcks ? save(context, transaction) : forget(context, tx),
    (logged) => (awaitsAcks || isPresumed ? {} : logRecord(logged, transaction, 'end')),
  )
}

const decisionOf = ({ state }: Transaction) => (state === 'committing' ? 'commit' : 'abort')

/** Writes nothing if the decision log is switched off. */
function logRecord(context: CoordinatorContext, transaction: Transaction, record: CoordinatorRecord['record']): Result {
  if (!context.settings.decisionLog) return {}
  const { tx, op, client, unacknowledged } = transaction
  return append<CoordinatorRecord>(
    context.log,
    { tx, record, decided: decisionOf(transaction), op, client, participants: record === 'end' ? [] : unacknowledged },
    (other) => isFinished(other.record, context.presumesAbort),
  )
}

/** Sends the decision to the participants and to the client. */
function announce(context: CoordinatorContext, transaction: Transaction, why: AbortReason | null, awaitsAcks: boolean) {
  const { tx, state, unacknowledged } = transaction
  return [
    ...(unacknowledged.length > 0 ? [sendDecision(unacknowledged, tx, state === 'committing')] : []),
    respond(context, transaction, state === 'committing', why),
    ...(awaitsAcks ? [startTimeout(context.settings.ackTimeout, 'ackTimeout', tx)] : []),
  ]
}

function sendDecision(to: string | readonly string[], tx: number, isCommit: boolean): Effect {
  return send(to, { type: isCommit ? 'GLOBAL_COMMIT' : 'GLOBAL_ABORT', tx })
}

function respond(
  { session }: CoordinatorContext,
  { tx, op, client }: Transaction | CoordinatorRecord,
  isCommit: boolean,
  why: AbortReason | null,
): Effect {
  return send(client, { type: 'response', op, session, tx, outcome: isCommit ? 'committed' : 'aborted', why })
}

function isLastAck({ state, unacknowledged }: Transaction, sender: string): boolean {
  return state !== 'waiting' && unacknowledged.every((id) => id === sender)
}

/** §2.1: the end record is not forced. If it is lost, the decision is merely sent once more. */
function countAck(context: CoordinatorContext, { message: { tx }, from }: Received<Ack>): Result {
  const transaction = findOpen(context, tx)
  if (!transaction) return {}
  const unacknowledged = transaction.unacknowledged.filter((id) => id !== from)
  if (!isLastAck(transaction, from)) return save(context, { ...transaction, unacknowledged })
  const cancel = { effects: [cancelTimeout('ackTimeout', tx)] }
  return inOrder(context, cancel, forget(context, tx), logRecord(context, transaction, 'end'))
}

/** §2.2: the decision is resent periodically to the participants that have not acknowledged it. */
function resendDecision(context: CoordinatorContext, { tx }: Timeout<'ackTimeout'>): Result {
  const transaction = findOpen(context, tx)
  if (!transaction || transaction.state === 'waiting') return {}
  const resend = sendDecision(transaction.unacknowledged, tx, transaction.state === 'committing')
  return { effects: [resend, startTimeout(context.settings.ackTimeout, 'ackTimeout', tx)] }
}

/** §2.2: an unknown transaction must have aborted, because a commit is remembered until every participant has it. */
function respondWithDecision(context: CoordinatorContext, { message, from }: Received<DecisionRequest>): Result {
  const state = findOpen(context, message.tx)?.state
  return state === 'waiting' ? {} : { effects: [sendDecision(from, message.tx, state === 'committing')] }
}

type CoordinatorEvent =
  Received<Request | VoteCommit | VoteAbort | Ack | DecisionRequest> | Timeout<'voteTimeout'> | Timeout<'ackTimeout'>

/** Returns the oldest unfinished transaction, if the event concerns it. */
function oldestFor({ open: [oldest] }: CoordinatorContext, event: CoordinatorEvent) {
  if (event.type === 'request') return undefined
  return oldest?.tx === ('tx' in event ? event.tx : event.message.tx) ? oldest : undefined
}

const toAction = handlerActions<CoordinatorContext>()

const coordinatorSetup = setup({
  types: {} as { context: CoordinatorContext; events: CoordinatorEvent; input: NodeInput<TwoPhaseSettings> },
  guards: {
    stale: ({ context, event }) => event.type === 'request' && event.message.session !== context.session,
    decidedBefore: ({ context, event }) => event.type === 'request' && !!loggedDecision(context, event.message),
    repeated: ({ context, event }) => event.type === 'request' && isRepeated(context, event.message),
    oldest: ({ context, event }) => oldestFor(context, event) !== undefined,
    unanimous: ({ context, event }) => {
      const oldest = oldestFor(context, event)
      return oldest !== undefined && 'from' in event && isUnanimous(oldest, event.from)
    },
    lastAck: ({ context, event }) => {
      const oldest = oldestFor(context, event)
      return oldest !== undefined && 'from' in event && isLastAck(oldest, event.from)
    },
    forgotten: ({ context }) => context.open[0]?.state !== 'aborting',
    votesAwaited: ({ context }) => context.open[0]?.state === 'waiting',
    commitUnfinished: ({ context }) => context.open[0]?.state === 'committing',
    abortUnfinished: ({ context }) => context.open[0]?.state === 'aborting',
  },
  actions: {
    ...effects,
    openSession: toAction(openSession),
    recover: toAction(recover),
    begin: toAction(begin),
    refuseStale: toAction(refuseStale),
    respondAgain: toAction(respondAgain),
    countVote: toAction(countVote),
    abort: toAction(abort),
    countAck: toAction(countAck),
    resendDecision: toAction(resendDecision),
    respondWithDecision: toAction(respondWithDecision),
  },
})

const OLD_REQUEST = [
  { guard: 'stale', actions: 'refuseStale' },
  { guard: 'decidedBefore', actions: 'respondAgain' },
  { guard: 'repeated' },
] as const
const NEW_REQUEST = [...OLD_REQUEST, { target: 'waiting', actions: 'begin' }] as const

export const coordinatorMachine = coordinatorSetup.createMachine({
  id: 'coordinator',
  context: ({ input }) => startCoordinator(input),
  initial: 'init',
  on: {
    request: [...OLD_REQUEST, { actions: 'begin' }],
    VOTE_COMMIT: { actions: 'countVote' },
    VOTE_ABORT: { actions: 'abort' },
    ACK: { actions: 'countAck' },
    DECISION_REQUEST: { actions: 'respondWithDecision' },
    voteTimeout: { actions: 'abort' },
    ackTimeout: { actions: 'resendDecision' },
  },
  states: {
    init: {
      entry: 'openSession',
      always: [
        { guard: 'commitUnfinished', target: 'committing', actions: 'recover' },
        { guard: 'abortUnfinished', target: 'aborting', actions: 'recover' },
      ],
      on: { request: NEW_REQUEST },
    },
    waiting: {
      on: {
        VOTE_COMMIT: { guard: 'unanimous', target: 'committing', actions: 'countVote' },
        VOTE_ABORT: { guard: 'oldest', target: 'aborting', actions: 'abort' },
        voteTimeout: { guard: 'oldest', target: 'aborting', actions: 'abort' },
      },
    },
    committing: {
      on: { ACK: { guard: 'lastAck', target: 'done', actions: 'countAck' } },
    },
    aborting: {
      always: { guard: 'forgotten', target: 'done' },
      on: { ACK: { guard: 'lastAck', target: 'done', actions: 'countAck' } },
    },
    // The oldest transaction has finished. If another is open, the chart moves straight to that one's state.
    done: {
      always: [
        { guard: 'votesAwaited', target: 'waiting' },
        { guard: 'commitUnfinished', target: 'committing' },
        { guard: 'abortUnfinished', target: 'aborting' },
      ],
      on: { request: NEW_REQUEST },
    },
  },
})

const MAX_SHOWN_TRANSACTIONS = 6

export const coordinatorFields = shownFields(({ open, committed, aborted, session }: CoordinatorContext) => {
  const transactions = open
    .slice(0, MAX_SHOWN_TRANSACTIONS)
    .map(({ tx, op, state, participants, votes, unacknowledged }) => {
      return { tx: `t${tx}`, op, state, participants, votes, unacknowledged }
    })
  return { open: open.length, transactions, committed, aborted, session }
})
