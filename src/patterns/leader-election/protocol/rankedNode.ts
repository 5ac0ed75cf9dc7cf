// What bully and ring nodes have in common: heartbeats, the election timer, and a leader that accepts writes alone.

import { heartbeatTimer, randomTimeoutMs } from '../../../pattern-parts/election/timing.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Request } from '../../../pattern-parts/roles/leaderClient.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { ElectionSettings } from '../parameters.ts'
import type { Heartbeat } from './messages.ts'
import { type Timing, timingOf } from './timing.ts'
import { send, startTimer } from './trace.ts'

export interface RankedContext {
  readonly id: string
  readonly timing: Timing
  /** The other nodes. On a ring they are in ring order, starting with the next one. */
  readonly peers: readonly string[]
  /** The node that this one follows. A leader follows itself. */
  readonly leader: string | null
  /** The number of writes that the node has accepted as the leader. */
  readonly accepted: number
}

/** Every node shows these fields, whichever algorithm it runs. */
export const rankedFields = shownFields(({ leader, accepted }: Pick<RankedContext, 'leader' | 'accepted'>) => ({
  leader,
  accepted,
}))

type Result = HandlerResult<RankedContext>

export type RankedEvent =
  Received<Heartbeat | Request> | Signal<'startElection'> | Signal<'electionTimeout'> | Signal<'heartbeat'>

export function initialContext({ id, settings }: NodeInput<ElectionSettings>, peers: readonly string[]): RankedContext {
  return { id, peers, timing: timingOf(settings), leader: null, accepted: 0 }
}

/** A heartbeat interval of 0 turns failure detection off, and with it every timer that serves it. */
export const detectsFailures = ({ timing }: RankedContext) => timing.heartbeatMs > 0

export function electionTimer(node: RankedContext, event: object, extraMs = 0): Result {
  if (!detectsFailures(node)) return {}
  return { effects: [startTimer(randomTimeoutMs(node.timing, event) + extraMs, 'electionTimeout')] }
}

const toAction = handlerActions<RankedContext>()

export const rankedActions = {
  startElectionTimer: toAction(electionTimer),
  startHeartbeatTimer: toAction(({ timing }) => ({ effects: heartbeatTimer(timing) })),
  sendHeartbeats: toAction(({ peers, timing }) => ({
    effects: [send(peers, { type: 'HEARTBEAT' }), ...heartbeatTimer(timing)],
  })),
  followSender: toAction((_, { from }: Received<Heartbeat>) => ({ update: { leader: from } })),
  forgetLeader: toAction(() => ({ update: { leader: null } })),
  takeOver: toAction(({ id }) => ({ update: { leader: id } })),
  confirmWrite: toAction(({ accepted }, { from, message: { id } }: Received<Request>) => ({
    update: { accepted: accepted + 1 },
    effects: [send(from, { type: 'response', id })],
  })),
}
