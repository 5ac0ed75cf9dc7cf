// The monitors of the rules on requesting and granting votes (figure 2, "Candidates" and RequestVote).
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { voterFields } from '../../../pattern-parts/raft/trace.ts'
import { type Vote, voteIn } from '../../../pattern-parts/raft/votes.ts'
import type { ElectionSettings } from '../../../patterns/leader-election/parameters.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageSent, NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { otherNodes } from '../../common/elections.ts'
import { targetOfAction } from '../../common/operatorAction.ts'
import { reactsPromptly } from '../../common/reactsPromptly.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { sendsPromptly } from '../../common/sendsPromptly.ts'
import { type ProgramTrace, sending } from '../trace.ts'
import { foldWithMembers, isGrant, memberOf, membersFold, startsElection, termOf } from './members.ts'

/** A candidate may win just before it handles the request, and then has no reason to start again. */
export const electsOnRequest = reactsPromptly(
  membersFold,
  (event, members) => {
    const node = targetOfAction(event, 'startElection')
    if (!node) return null
    const { state, electionTerm } = memberOf(members, node)
    return state === 'follower' || state === 'candidate' ? { node, electionTerm } : null
  },
  ({ node, electionTerm }, members) => {
    const member = memberOf(members, node)
    return member.electionTerm !== electionTerm || member.state === 'leader'
  },
)

export const becomesCandidate = reactsPromptly(
  membersFold,
  (event, members) =>
    event.type === 'message.sent' && startsElection(event, members) ? { node: event.from, term: termOf(event) } : null,
  ({ node, term }, members) => {
    const member = memberOf(members, node)
    return member.state === 'candidate' && member.term === term && member.votedFor === node
  },
)

export function requestsAllVotes(settings: ElectionSettings): Monitor<unknown> {
  return sendsPromptly(membersFold, (event, members) => {
    if (event.type !== 'message.sent' || !startsElection(event, members)) return []
    const remaining = otherNodes(event.from, settings).filter((node) => node !== event.to)
    return remaining.map((to) => ({ from: event.from, to, type: 'RequestVote' }))
  })
}

const isVoteResponse = sending('RequestVoteResponse')

/** The vote requests that have been delivered. */
interface Requests {
  /** By voter, candidate and term. */
  readonly delivered: PersistentMap<true>
  /** The term of each, by the id of the trace event that delivered it. */
  readonly terms: PersistentMap<number>
}

const requestsFold = foldWithMembers<Requests>({ delivered: EMPTY, terms: EMPTY }, (requests, event, id) => {
  if (event.type !== 'message.delivered' || event.message.type !== 'RequestVote') return requests
  return {
    delivered: put(requests.delivered, `${event.to} ${event.from} ${termOf(event)}`, true),
    terms: put(requests.terms, String(id), termOf(event)),
  }
})

const isResponseOrChange = (event: TraceEvent<ProgramTrace>): event is MessageSent<ProgramTrace> | NodeContext =>
  isVoteResponse(event) || event.type === 'node.context'

/** An outdated request gets no vote, and must not use up the vote of the current term either. */
export const votesOnlyOnRequest = ruleMonitor(requestsFold, isResponseOrChange, (event, { members, state }) => {
  const requestTerm = lookUp(state.terms, String(event.cause)) ?? Number.POSITIVE_INFINITY
  if (event.type === 'node.context')
    return voterFields.changedBy(event).votedFor && requestTerm < memberOf(members, event.node).term ? false : null
  if (!isGrant(event.message)) return null
  return requestTerm >= termOf(event) && lookUp(state.delivered, `${event.from} ${event.to} ${termOf(event)}`) === true
})

export const grantsFreeVote = ruleMonitor(requestsFold, isVoteResponse, (event, { members, state }) => {
  if (isGrant(event.message)) return true
  if (lookUp(state.terms, String(event.cause)) !== termOf(event)) return null
  const { votedFor } = memberOf(members, event.from)
  return votedFor !== null && votedFor !== event.to
})

/** Each node's latest vote. A crash erases it, because `votes-survive-restart` covers what happens afterwards. */
const latestVotesFold: TraceFold<Readonly<Record<string, Vote>>, ProgramTrace> = {
  start: {},
  next: (votes, event) => {
    if (event.type === 'node.crashed') return withoutKey(votes, event.node)
    const vote = voteIn(event)
    return vote ? withKey(votes, vote.voter, vote) : votes
  },
}

export const refusesSecondCandidate = ruleMonitor(latestVotesFold, isVoteResponse, (event, votes) => {
  const vote = votes[event.from]
  return vote?.term === termOf(event) && vote.candidate !== event.to ? !isGrant(event.message) : null
})
