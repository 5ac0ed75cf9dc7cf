// A node of the bully algorithm, in which the highest-ranked running node becomes the leader (Garcia-Molina 1982; the
// rules follow Coulouris et al., Distributed Systems §15.3). It assumes that a node that stays silent has crashed.
// Simplified: Garcia-Molina's group numbers, two-phase handover and "are you normal?" polling are omitted, and failures
// are detected through the leader's heartbeats. Nothing is stored on disk.

import { assign, cancel, setup } from 'xstate'
import { rank } from '../../../pattern-parts/election/rank.ts'
import { HEARTBEAT_TIMER } from '../../../pattern-parts/election/timing.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { redirect } from '../../../pattern-parts/roles/leaderClient.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received } from '../../../sim/node.ts'
import type { ElectionSettings } from '../parameters.ts'
import type { BullyMessage } from './messages.ts'
import { initialContext, type RankedContext, type RankedEvent, rankedActions } from './rankedNode.ts'
import { coordinatorTimeoutMs } from './timing.ts'
import { type BullyTimer, send, startTimer } from './trace.ts'

interface BullyContext extends RankedContext {
  readonly lower: readonly string[]
  readonly higher: readonly string[]
  readonly restarted: boolean
  /**
   * True for one answer timeout after an election is decided. An ELECTION that arrives in that time probably crossed the
   * announcement, so it is answered but starts no new election ("unless it has begun one already", Coulouris §15.3).
   */
  readonly isJustDecided: boolean
}

type BullyEvent = RankedEvent | Received<BullyMessage> | BullyTimer

function start(input: NodeInput<ElectionSettings>): BullyContext {
  const nodes = idsOf(input.nodes, 'bullyNode')
  const lower = nodes.filter((other) => rank(other) < rank(input.id))
  const higher = nodes.filter((other) => rank(other) > rank(input.id))
  const { restarted } = input
  return { ...initialContext(input, [...lower, ...higher]), lower, higher, restarted, isJustDecided: false }
}

const toAction = handlerActions<BullyContext>()

const bully = setup({
  types: {} as { context: BullyContext; events: BullyEvent; input: NodeInput<ElectionSettings> },
  guards: {
    restarted: ({ context }) => context.restarted,
    highest: ({ context }) => context.higher.length === 0,
    crossing: ({ context }) => context.isJustDecided,
    lowerLeads: ({ context, event }) =>
      context.leader === null && 'from' in event && rank(event.from) < rank(context.id),
    lowerUninformed: ({ context, event }) =>
      !context.isJustDecided && 'from' in event && rank(event.from) < rank(context.id),
    // The sender ranks at least as high as the known leader, or as this node if it knows no leader.
    fromLeader: ({ context, event }) => 'from' in event && rank(event.from) >= rank(context.leader ?? context.id),
  },
  actions: {
    ...effects,
    ...rankedActions,
    markDecided: toAction(({ timing }) => ({
      update: { isJustDecided: true },
      effects: [startTimer(timing.answerMs, 'crossingTimeout')],
    })),
    challengeHigherNodes: toAction(({ higher, timing }) => ({
      effects:
        higher.length > 0 ? [send(higher, { type: 'ELECTION' }), startTimer(timing.answerMs, 'answerTimeout')] : [],
    })),
    answer: toAction((_, { from }: Received<BullyMessage>) => ({ effects: [send(from, { type: 'ANSWER' })] })),
    announce: toAction(({ lower }) => ({ effects: [send(lower, { type: 'COORDINATOR' })] })),
    startCoordinatorTimer: toAction(({ timing }) => ({
      effects: [startTimer(coordinatorTimeoutMs(timing), 'coordinatorTimeout')],
    })),
  },
})

export const bullyNode = bully.createMachine({
  id: 'bullyNode',
  context: ({ input }) => start(input),
  initial: 'starting',
  on: {
    ELECTION: { actions: 'answer' },
    COORDINATOR: { target: '.follower', actions: ['followSender', 'markDecided'] },
    HEARTBEAT: { guard: 'fromLeader', target: '.follower', actions: 'followSender' },
    crossingTimeout: { actions: assign({ isJustDecided: false }) },
    request: { actions: redirect },
  },
  states: {
    // A node that restarts holds an election, and takes over if it has the highest rank.
    starting: { always: [{ guard: 'restarted', target: 'electing' }, { target: 'follower' }] },
    follower: {
      entry: 'startElectionTimer',
      exit: cancel('electionTimeout'),
      on: {
        electionTimeout: 'electing',
        startElection: 'electing',
        ELECTION: [
          { guard: 'crossing', actions: 'answer' },
          { target: 'electing', actions: 'answer' },
        ],
        // A lower-ranked node was elected while this one was unreachable.
        HEARTBEAT: { guard: 'lowerLeads', target: 'electing' },
      },
    },
    electing: {
      entry: ['forgetLeader', 'challengeHigherNodes'],
      exit: cancel('answerTimeout'),
      always: { guard: 'highest', target: 'leader' },
      on: {
        ANSWER: 'waiting',
        answerTimeout: 'leader',
      },
    },
    waiting: {
      entry: 'startCoordinatorTimer',
      exit: cancel('coordinatorTimeout'),
      on: {
        startElection: 'electing',
        coordinatorTimeout: 'electing',
      },
    },
    leader: {
      entry: ['takeOver', 'announce', 'markDecided', 'startHeartbeatTimer'],
      exit: cancel(HEARTBEAT_TIMER),
      on: {
        startElection: 'electing',
        heartbeat: { actions: 'sendHeartbeats' },
        ELECTION: [{ guard: 'crossing', actions: 'answer' }, { actions: ['answer', 'announce', 'markDecided'] }],
        // A lower-ranked node still acts as the leader, so it must have missed the announcement.
        HEARTBEAT: { guard: 'lowerUninformed', actions: ['announce', 'markDecided'] },
        request: { actions: 'confirmWrite' },
      },
    },
  },
})
