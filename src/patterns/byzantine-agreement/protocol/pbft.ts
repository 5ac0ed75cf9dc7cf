// The normal case of Castro and Liskov, "Practical Byzantine Fault Tolerance", §4.2. The commander is the primary.
// Simplified: there is no client, view change, checkpoint or retransmission, and links stand in for signatures. A
// replica keeps only each sender's latest votes, works only on its latest order, and gives it up if it crashes.
import { setup } from 'xstate'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import { type ByzantineSettings, PERIOD_MS, quorumOf } from '../parameters.ts'
import { betray, decide, type General, generalFields, startGeneral, tell } from './general.ts'
import type { Order, Treason, Vote, VoteMessage, Votes } from './trace.ts'
import { COMMANDER, sendersOf, startTimer } from './trace.ts'

/** The latest vote of each sender. It can be for an order whose pre-prepare has not arrived yet. */
type Log = Readonly<Record<string, Vote>>

interface Replica extends General {
  /** The order in the latest pre-prepare that it accepted. */
  readonly accepted: Order
  /** The primary sends no prepare, so its entry is its pre-prepare. */
  readonly prepares: Log
  readonly commits: Log
}

type Heard = Received<VoteMessage<'PrePrepare' | 'Prepare' | 'Commit'>>

const FIRST_ORDER_MS = 100

const NUMBER_KEY = 'number'
const numberRecord = diskRecords<number>()

function currentVotes({ number }: Replica, log: Log): Votes {
  const current = Object.entries(log).filter(([, vote]) => vote.number === number)
  return Object.fromEntries(current.map(([sender, { order }]) => [sender, order]))
}

export const replicaFields = shownFields((replica: Replica) => ({
  ...generalFields.show(replica),
  prepares: currentVotes(replica, replica.prepares),
  commits: currentVotes(replica, replica.commits),
}))

/** Only a sender's first vote on an order counts. */
const withVote = (log: Log, sender: string, { number, order }: Vote): Log =>
  number > (log[sender]?.number ?? 0) ? { ...log, [sender]: { number, order } } : log

const hasQuorum = (replica: Replica, log: Log) =>
  sendersOf(currentVotes(replica, log), replica.accepted).length >= quorumOf(replica.settings)

/**
 * Logs a pre-prepare. The primary sends it to the backups, and a backup sends its prepare to everyone. The number goes
 * to disk first, so that a replica never accepts two pre-prepares with one number, even after a restart.
 */
function accept(replica: Replica, { number, order }: Vote): HandlerResult<Replica> {
  const { id, others, prepares } = replica
  const vote = { number, order }
  const type = id === COMMANDER ? 'PrePrepare' : 'Prepare'
  return {
    update: { number, accepted: order, decision: null, prepares: { ...prepares, [COMMANDER]: vote, [id]: vote } },
    effects: [numberRecord.write(NUMBER_KEY, number), SYNC, ...tell(replica, others, { type, ...vote })],
  }
}

const toAction = handlerActions<Replica>()

const actions = {
  betray: toAction(betray),
  scheduleFirstOrder: toAction(({ id }) => ({
    effects: id === COMMANDER ? [startTimer(FIRST_ORDER_MS, 'nextOrder')] : [],
  })),
  scheduleOrder: toAction(() => ({ effects: [startTimer(PERIOD_MS, 'nextOrder')] })),
  giveOrder: toAction((primary) => accept(primary, { number: primary.number + 1, order: primary.settings.order })),
  acceptOrder: toAction((backup, { message }: Heard) => accept(backup, message)),
  logPrepare: toAction(({ prepares }, { from, message }: Heard) => ({
    update: { prepares: withVote(prepares, from, message) },
  })),
  logCommit: toAction(({ commits }, { from, message }: Heard) => ({
    update: { commits: withVote(commits, from, message) },
  })),
  sendCommit: toAction((replica) => {
    const vote = { number: replica.number, order: replica.accepted }
    return {
      update: { commits: withVote(replica.commits, replica.id, vote) },
      effects: tell(replica, replica.others, { type: 'Commit', ...vote }),
    }
  }),
  decide: toAction((replica) => decide(replica, replica.accepted, currentVotes(replica, replica.commits))),
}

const base = setup({
  types: {} as {
    context: Replica
    events: Heard | Signal<Treason> | Signal<'nextOrder'>
    input: NodeInput<ByzantineSettings>
  },
  actions: effects,
  guards: {
    newOrder: ({ context, event }) => 'message' in event && event.message.number > context.number,
    // "Prepared": the pre-prepare, and 2f matching prepares from different backups, its own included.
    prepareQuorum: ({ context }) => hasQuorum(context, context.prepares),
    // "Committed-local": prepared, and 2f + 1 matching commits from different replicas, its own included.
    commitQuorum: ({ context }) => hasQuorum(context, context.commits),
    // A traitor sends its commit without waiting for a quorum.
    traitor: ({ context }) => context.treason !== null,
  },
})

export const replicaMachine = base.extend({ actions }).createMachine({
  id: 'replica',
  context: ({ input }) => ({
    ...startGeneral(input, numberRecord.read(NUMBER_KEY, input.disk[NUMBER_KEY]) ?? 0),
    accepted: 'retreat',
    prepares: {},
    commits: {},
  }),
  on: {
    lie: { actions: 'betray' },
    equivocate: { actions: 'betray' },
    nextOrder: { target: '.prePrepared', actions: ['scheduleOrder', 'giveOrder'] },
    PrePrepare: { guard: 'newOrder', target: '.prePrepared', actions: 'acceptOrder' },
    Prepare: { actions: 'logPrepare' },
    Commit: { actions: 'logCommit' },
  },
  initial: 'idle',
  states: {
    idle: { entry: 'scheduleFirstOrder' },
    prePrepared: {
      always: [
        { guard: 'prepareQuorum', target: 'prepared' },
        { guard: 'traitor', target: 'prepared' },
      ],
    },
    prepared: { entry: 'sendCommit', always: { guard: 'commitQuorum', target: 'committed' } },
    committed: { entry: 'decide' },
  },
})
