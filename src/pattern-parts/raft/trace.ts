// What a Raft node puts in the trace, whichever pattern it is in. Senders and readers share these declarations.
import type { Signal } from '../../sim/node.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import type { HEARTBEAT_TIMER } from '../election/timing.ts'
import { typedEffects } from '../node/effects.ts'
import { shownFields } from '../node/shownFields.ts'
import type { TimerName } from '../node/timers.ts'
import type { RequestTimer } from '../roles/leaderClient.ts'
import type { CommandRequest, ServerMessage } from './messages.ts'
import type { Voter } from './state.ts'

export type VoterTimer = Signal<'electionTimeout'> | Signal<'quorumTimeout'>
export type MembershipTimer = Signal<'leave'> | Signal<'reconfigure'> | Signal<'removed'>

/** The trace of a cluster of `Server`s and its clients. */
export interface RaftTrace extends TraceTypes {
  readonly message: ServerMessage | CommandRequest
  readonly timer: TimerName<VoterTimer | MembershipTimer | RequestTimer> | typeof HEARTBEAT_TIMER
}

export const { send, startTimer, cancelTimer } = typedEffects<ServerMessage, VoterTimer | MembershipTimer>()

export const voterFields = shownFields(({ currentTerm, votedFor, leader, votes }: Voter) => ({
  term: currentTerm,
  votedFor,
  leader,
  votes,
}))

/** Only a node whose cluster can change shows its members. */
export const membershipFields = shownFields(({ members }: Voter) => ({ members }))
