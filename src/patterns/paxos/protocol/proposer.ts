// The proposer of "Paxos Made Simple". It runs one ballot after another until a majority accepts its proposal.
// It sends both phases to all the acceptors, where the paper only requires a majority.
// Simplified: it handles one request at a time, and drops it in a crash. It does not remember the outcome, so every
// request runs both phases.
import { setup } from 'xstate'
import { type Backoff, backoffMs } from '../../../pattern-parts/algorithms/retryPolicy.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Invoked, type Received } from '../../../sim/node.ts'
import type { PaxosSettings } from '../parameters.ts'
import type { Accepted, Nack, Promised, Value } from './messages.ts'
import { ballotOf, majorityOf, type Propose, requestedValue, roundOf } from './messages.ts'
import { complete, type Delay, send } from './trace.ts'

interface Proposer {
  readonly id: string
  readonly settings: PaxosSettings
  readonly acceptors: readonly string[]
  /** The highest round that this proposer has used, or seen in a Nack. */
  readonly round: number
  readonly ballot: number
  /** The latest request, and the number of ballots started for it. */
  readonly request: { readonly id: number; readonly value: Value; readonly attempts: number }
  /** The accepted proposal with the highest ballot among the promises so far. */
  readonly reported: Promised | null
  /** The acceptors that have responded in the current phase. */
  readonly responders: readonly string[]
}

type ProposerEvent = Invoked<Propose> | Received<Promised | Accepted | Nack>

const BACKOFF: Backoff = { baseMs: 100, capMs: 1000, jitter: 'full' }

export const proposerFields = shownFields(({ ballot }: Proposer) => ({ ballot }))

const ROUND_KEY = 'round'
const roundRecord = diskRecords<number>()

const toAction = handlerActions<Proposer>()

/** Phase 2a (§2.2): the value must be that of the highest-numbered proposal reported, if there is one. */
const valueToPropose = ({ settings, reported, request }: Proposer) =>
  (settings.adoptValue ? reported?.acceptedValue : null) ?? request.value

const actions = {
  storeRequest: toAction(({ id: proposer }, { id, operation }: Invoked<Propose>) => ({
    update: { request: { id, value: requestedValue(proposer, operation), attempts: 0 } },
  })),
  refuseRequest: toAction((_, { id }: Invoked<Propose>) => ({ effects: [complete(id, 'fail')] })),
  // Phase 1a (§2.2). The round goes to disk first, so that no ballot is reused after a restart (§2.5).
  sendPrepare: toAction(({ id, acceptors, request, round: lastRound }) => {
    const round = lastRound + 1
    const ballot = ballotOf(round, id)
    return {
      update: {
        round,
        ballot,
        request: { ...request, attempts: request.attempts + 1 },
        reported: null,
        responders: [],
      },
      effects: [roundRecord.write(ROUND_KEY, round), SYNC, send(acceptors, { type: 'Prepare', ballot })],
    }
  }),
  countResponse: toAction(({ responders }, { from }: Received<Promised | Accepted>) => ({
    update: { responders: [...responders, from] },
  })),
  keepHighest: toAction(({ reported }, { message }: Received<Promised>) =>
    message.acceptedBallot > (reported?.acceptedBallot ?? 0) ? { update: { reported: message } } : {},
  ),
  sendAccept: toAction((context) => ({
    update: { responders: [] },
    effects: [send(context.acceptors, { type: 'Accept', ballot: context.ballot, value: valueToPropose(context) })],
  })),
  returnValue: toAction((context) => ({ effects: [complete(context.request.id, 'ok', valueToPropose(context))] })),
  noteRound: toAction(({ round }, { message }: Received<Nack>) => ({
    update: { round: Math.max(round, roundOf(message.promised)) },
  })),
}

const isCurrent = ({ ballot }: Proposer, event: ProposerEvent) => 'message' in event && event.message.ballot === ballot

/** False for a duplicate, and for a late response to an earlier ballot. */
const isNew = (context: Proposer, event: ProposerEvent) =>
  isCurrent(context, event) && 'from' in event && !context.responders.includes(event.from)

const delays: Record<Delay, (args: { context: Proposer; event: ProposerEvent }) => number> = {
  timeout: ({ context }) => context.settings.timeout,
  // §2.4 ends duels by electing one proposer. Random delays do it without an election.
  backoff: ({ context, event }) => backoffMs(BACKOFF, context.request.attempts, 0, event.random),
}

const base = setup({
  types: {} as { context: Proposer; events: ProposerEvent; input: NodeInput<PaxosSettings> },
  actions: effects,
  guards: {
    currentBallot: ({ context, event }) => isCurrent(context, event),
    newResponse: ({ context, event }) => isNew(context, event),
    majority: ({ context, event }) =>
      isNew(context, event) && context.responders.length + 1 >= majorityOf(context.acceptors.length),
    backoffOff: ({ context }) => !context.settings.randomBackoff,
  },
  delays,
})

const ABANDON_BALLOT = { guard: 'currentBallot', target: 'backingOff', actions: 'noteRound' } as const

export const proposerMachine = base.extend({ actions }).createMachine({
  id: 'proposer',
  context: ({ input: { id, settings, nodes, disk } }) => ({
    id,
    settings,
    acceptors: idsOf(nodes, 'acceptor'),
    round: roundRecord.read(ROUND_KEY, disk[ROUND_KEY]) ?? 0,
    ballot: 0,
    request: { id: 0, value: '', attempts: 0 },
    reported: null,
    responders: [],
  }),
  on: { invoke: { actions: 'refuseRequest' }, Nack: { actions: 'noteRound' } },
  initial: 'idle',
  states: {
    idle: { on: { invoke: { target: 'preparing', actions: 'storeRequest' } } },
    preparing: {
      entry: 'sendPrepare',
      after: { timeout: 'backingOff' },
      on: {
        Promise: [
          { guard: 'majority', target: 'accepting', actions: 'keepHighest' },
          { guard: 'newResponse', actions: ['countResponse', 'keepHighest'] },
        ],
        Nack: ABANDON_BALLOT,
      },
    },
    accepting: {
      entry: 'sendAccept',
      after: { timeout: 'backingOff' },
      on: {
        Accepted: [
          { guard: 'majority', target: 'idle', actions: 'returnValue' },
          { guard: 'newResponse', actions: 'countResponse' },
        ],
        Nack: ABANDON_BALLOT,
      },
    },
    backingOff: { always: { guard: 'backoffOff', target: 'preparing' }, after: { backoff: 'preparing' } },
  },
})
