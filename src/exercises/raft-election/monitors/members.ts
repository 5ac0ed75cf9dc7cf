// What the monitors of the Raft exercise know about each running node. Their rules are those of figure 2 in Ongaro and
// Ousterhout (2014).
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { voterFields } from '../../../pattern-parts/raft/trace.ts'
import { sharedFold, type TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageDelivered, MessageSent, NodeContext, TraceEvent } from '../../../sim/trace.ts'
import type { ProgramTrace } from '../trace.ts'

/** The first four fields are what the node shows, which can be a few disk syncs behind what it has received. */
interface Member {
  readonly state: string
  readonly term: number
  readonly votedFor: string | null
  readonly leader: string | null
  /** The highest term that it has started with, sent or received. Null until it has shown its first term. */
  readonly highestTerm: number | null
  /** The term of its latest RequestVote since it started. */
  readonly electionTerm: number | null
}

export type Members = Readonly<Record<string, Member>>

const STARTING: Member = { state: '', term: 0, votedFor: null, leader: null, highestTerm: null, electionTerm: null }

export const memberOf = (members: Members, node: string): Member => members[node] ?? STARTING

/** A client's request and its reply have no term, so every comparison with theirs is false. */
export const termOf = ({ message }: MessageSent<ProgramTrace> | MessageDelivered<ProgramTrace>): number =>
  'term' in message ? message.term : Number.NaN

export const isGrant = (message: ProgramTrace['message']) =>
  message.type === 'RequestVoteResponse' && message.voteGranted

/** True for the first RequestVote of a term. A candidate may repeat its request (§5.1), which starts no election. */
export function startsElection(event: MessageSent<ProgramTrace>, members: Members): boolean {
  return event.message.type === 'RequestVote' && termOf(event) !== memberOf(members, event.from).electionTerm
}

export const membersFold = sharedFold<Members, ProgramTrace>({
  start: {},
  next: (members, event) => {
    switch (event.type) {
      case 'node.crashed':
        return withoutKey(members, event.node)
      case 'node.state':
        return withKey(members, event.node, { ...memberOf(members, event.node), state: event.state })
      case 'node.context':
        return withShownFields(members, event)
      case 'message.delivered':
        return withTermSeen(members, event.to, termOf(event))
      case 'message.sent': {
        const after = withTermSeen(members, event.from, termOf(event))
        if (!startsElection(event, members)) return after
        return withKey(after, event.from, { ...memberOf(after, event.from), electionTerm: termOf(event) })
      }
      default:
        return members
    }
  },
})

function withShownFields(members: Members, event: NodeContext): Members {
  const changes = voterFields.changedBy(event)
  if (changes.term === undefined && changes.votedFor === undefined && changes.leader === undefined) return members
  const { node } = event
  const member = memberOf(members, node)
  const { term = member.term, votedFor = member.votedFor, leader = member.leader } = changes
  return withKey(members, node, { ...member, term, votedFor, leader, highestTerm: member.highestTerm ?? term })
}

function withTermSeen(members: Members, node: string, term: number): Members {
  const member = memberOf(members, node)
  return term > (member.highestTerm ?? 0) ? withKey(members, node, { ...member, highestTerm: term }) : members
}

export interface WithMembers<State> {
  readonly members: Members
  readonly state: State
}

/** Builds a fold that also tracks the members. `next` receives them as they were before the event. */
export function foldWithMembers<State>(
  start: State,
  next: (state: State, event: TraceEvent<ProgramTrace>, id: number, members: Members) => State,
): TraceFold<WithMembers<State>, ProgramTrace> {
  return {
    start: { members: membersFold.start, state: start },
    next: (before, event, id) => {
      const members = membersFold.next(before.members, event, id)
      const state = next(before.state, event, id, before.members)
      return members === before.members && state === before.state ? before : { members, state }
    },
  }
}
