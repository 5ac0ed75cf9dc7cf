// What the nodes put in the trace, in all three variants. Senders and readers share these types.
import type { HEARTBEAT_TIMER } from '../../../pattern-parts/election/timing.ts'
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { RaftMessage } from '../../../pattern-parts/raft/messages.ts'
import type { VoterTimer } from '../../../pattern-parts/raft/trace.ts'
import type { Redirect, Request, RequestTimer } from '../../../pattern-parts/roles/leaderClient.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Ack, BullyMessage, Confirmation, Heartbeat, Token } from './messages.ts'

type Message = RaftMessage | BullyMessage | Token | Ack | Heartbeat | Request | Confirmation | Redirect

export type BullyTimer = Signal<'answerTimeout'> | Signal<'coordinatorTimeout'> | Signal<'crossingTimeout'>
type Timer = VoterTimer | BullyTimer | RequestTimer

/** A ring node has one such timer for each token that it has passed on, named after its type and its owner. */
export type AckTimerName = `ackTimeout ${Token['type']} ${string}`

export interface ElectionTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer> | AckTimerName | typeof HEARTBEAT_TIMER
  readonly operation: { readonly type: 'work' }
}

export const { send, startTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()

/** The messages that elect and announce a leader. */
export const ELECTION_MESSAGES: readonly Message['type'][] = [
  'ELECTION',
  'ANSWER',
  'COORDINATOR',
  'ELECTED',
  'ACK',
  'PreVote',
  'PreVoteResponse',
  'RequestVote',
  'RequestVoteResponse',
]

export const HEARTBEATS: readonly Message['type'][] = ['HEARTBEAT', 'AppendEntries', 'AppendEntriesResponse']
