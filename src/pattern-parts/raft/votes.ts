// Reads Raft's votes from the trace.
import type { MessageSent, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { RaftTrace } from './trace.ts'

export interface Vote {
  readonly event: MessageSent<TraceTypes>
  readonly voter: string
  readonly term: number
  readonly candidate: string
}

/** Returns the vote that an event of any Raft pattern reveals. A candidate that requests votes has voted for itself. */
export function voteIn(event: TraceEvent<TraceTypes>): Vote | null {
  if (event.type !== 'message.sent') return null
  const { from: voter, to, message } = event as MessageSent<RaftTrace>
  if (message.type === 'RequestVote') return { event, voter, term: message.term, candidate: voter }
  const isGrant = message.type === 'RequestVoteResponse' && message.voteGranted
  return isGrant ? { event, voter, term: message.term, candidate: to } : null
}
