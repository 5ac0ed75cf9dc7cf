// A node of a unidirectional ring (Chang and Roberts 1979). Tokens travel around the ring, and only the token of the
// highest-ranked node returns to its owner. With failure detection, each hop is acknowledged and a silent successor is
// skipped. Without it, this is exactly the original algorithm, which assumes that nothing fails.
// Simplified: every node knows the whole ring and never repairs it, so the next token tries a skipped node again.
// The token of a crashed node is discarded.

import { assign, cancel, not, setup } from 'xstate'
import { rank } from '../../../pattern-parts/election/rank.ts'
import { HEARTBEAT_TIMER } from '../../../pattern-parts/election/timing.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { redirect } from '../../../pattern-parts/roles/leaderClient.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import type { ElectionSettings } from '../parameters.ts'
import type { Ack, Token } from './messages.ts'
import {
  detectsFailures,
  electionTimer,
  initialContext,
  type RankedContext,
  type RankedEvent,
  rankedActions,
  rankedFields,
} from './rankedNode.ts'
import { circulationMs } from './timing.ts'
import { type AckTimerName, send } from './trace.ts'

type AckTimeout = Signal<'ackTimeout', { readonly to: string; readonly token: Token }>
type RingEvent = RankedEvent | Received<Token | Ack> | AckTimeout

export const ringFields = shownFields((node: RankedContext) => {
  const { leader, accepted } = rankedFields.show(node)
  return { leader, successor: node.peers[0] ?? null, accepted }
})

function start(input: NodeInput<ElectionSettings>): RankedContext {
  const ring = idsOf(input.nodes, 'ringNode')
  const position = ring.indexOf(input.id)
  return initialContext(input, [...ring.slice(position + 1), ...ring.slice(0, position)])
}

const tokenIn = (event: RingEvent): Token | null =>
  event.type === 'ELECTION' || event.type === 'ELECTED' ? event.message : null
const rankIn = (event: RingEvent) => rank(tokenIn(event)?.id ?? 'n0')

const ackTimerId = (type: Token['type'], owner: string): AckTimerName => `ackTimeout ${type} ${owner}`

/** Sends the token to the next node, or to the one after `skipped`, and waits for its ACK. */
function passToken(node: RankedContext, token: Token, skipped?: string): HandlerResult<RankedContext> {
  const to = node.peers[skipped ? node.peers.indexOf(skipped) + 1 : 0]
  if (!to) return {}
  const event = { type: 'ackTimeout', to, token }
  const ackTimer: Effect = { type: 'timer', id: ackTimerId(token.type, token.id), delay: node.timing.ackMs, event }
  return { effects: [send(to, token), ...(detectsFailures(node) ? [ackTimer] : [])] }
}

const toAction = handlerActions<RankedContext>()

const ring = setup({
  types: {} as { context: RankedContext; events: RingEvent; input: NodeInput<ElectionSettings> },
  guards: {
    own: ({ context, event }) => tokenIn(event)?.id === context.id,
    higher: ({ context, event }) => rankIn(event) > rank(context.id),
    fromLeader: ({ context, event }) => 'from' in event && rank(event.from) >= rank(context.leader ?? 'n0'),
    ownerSkipped: ({ event }) => event.type === 'ackTimeout' && event.to === event.token.id,
    nobodyElse: ({ context, event }) => event.type === 'ackTimeout' && event.to === context.peers.at(-1),
    alone: ({ context, event }) =>
      event.type === 'ackTimeout' && event.token.type === 'ELECTION' && event.to === context.peers.at(-1),
  },
  actions: {
    ...effects,
    ...rankedActions,
    nominate: toAction((node) => passToken(node, { type: 'ELECTION', id: node.id })),
    announce: toAction((node) => passToken(node, { type: 'ELECTED', id: node.id })),
    forward: toAction((node, { message }: Received<Token>) => passToken(node, message)),
    skip: toAction((node, { token, to }: AckTimeout) => passToken(node, token, to)),
    ack: toAction((node, { from, message: { type, id } }: Received<Token>) => ({
      effects: detectsFailures(node) ? [send(from, { type: 'ACK', of: type, id })] : [],
    })),
    // A token can be lost with a node that crashes, so a participant starts again once the token is overdue.
    startRetryTimer: toAction((node, event: object) =>
      electionTimer(node, event, circulationMs(node.timing, node.peers.length + 1)),
    ),
  },
})

/** The state `electing` is Chang and Roberts' "participant". */
export const ringNode = ring.createMachine({
  id: 'ringNode',
  context: ({ input }) => start(input),
  initial: 'follower',
  on: {
    // The node's own ELECTED has completed the ring, or was sent before a crash, so it goes no further.
    ELECTED: [
      { guard: 'own', actions: 'ack' },
      { target: '.follower', actions: ['ack', assign(({ event }) => ({ leader: event.message.id })), 'forward'] },
    ],
    ACK: { actions: cancel(({ event }) => ackTimerId(event.message.of, event.message.id)) },
    ackTimeout: [
      // The silent node owns the token, which would otherwise circulate forever.
      { guard: 'ownerSkipped', target: '.electing', actions: 'nominate' },
      { guard: 'alone', target: '.leader' },
      { guard: 'nobodyElse' },
      { actions: 'skip' },
    ],
    HEARTBEAT: { guard: 'fromLeader', target: '.follower', actions: 'followSender' },
    request: { actions: redirect },
  },
  states: {
    follower: {
      entry: 'startElectionTimer',
      exit: cancel('electionTimeout'),
      on: {
        electionTimeout: { target: 'electing', actions: 'nominate' },
        startElection: { target: 'electing', actions: 'nominate' },
        ELECTION: [
          { guard: 'own', target: 'leader', actions: 'ack' },
          { guard: 'higher', target: 'electing', actions: ['ack', 'forward'] },
          { target: 'electing', actions: ['ack', 'nominate'] },
        ],
      },
    },
    electing: {
      entry: ['forgetLeader', 'startRetryTimer'],
      exit: cancel('electionTimeout'),
      on: {
        electionTimeout: { target: 'electing', reenter: true, actions: 'nominate' },
        ELECTION: [
          { guard: 'own', target: 'leader', actions: 'ack' },
          { guard: 'higher', actions: ['ack', 'forward'] },
          // The token is discarded, because this node has already sent a higher one.
          { actions: 'ack' },
        ],
      },
    },
    leader: {
      entry: ['takeOver', 'announce', 'startHeartbeatTimer'],
      exit: cancel(HEARTBEAT_TIMER),
      on: {
        startElection: { target: 'electing', actions: 'nominate' },
        heartbeat: { actions: 'sendHeartbeats' },
        ELECTION: [
          { guard: 'own', actions: 'ack' },
          { guard: 'higher', target: 'electing', actions: ['ack', 'forward'] },
          { target: 'electing', actions: ['ack', 'nominate'] },
        ],
        // A lower-ranked node was elected in the meantime. This node's next heartbeat will make it step down.
        ELECTED: { guard: not('higher'), actions: 'ack' },
        ackTimeout: { guard: 'ownerSkipped' },
        request: { actions: 'confirmWrite' },
      },
    },
  },
})
