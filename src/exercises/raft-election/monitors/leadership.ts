// The monitors of the rules on becoming the leader, and on following one (figure 2, "Candidates" and AppendEntries).
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { voterFields } from '../../../pattern-parts/raft/trace.ts'
import { quorumOf } from '../../../patterns/leader-election/claims/cluster.ts'
import type { ElectionSettings } from '../../../patterns/leader-election/parameters.ts'
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { reactsPromptly } from '../../common/reactsPromptly.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import type { ProgramTrace } from '../trace.ts'
import { foldWithMembers, isGrant, type Members, memberOf, membersFold, startsElection, termOf } from './members.ts'

interface Ballots {
  /** The term that each node shows. */
  readonly terms: Readonly<Record<string, number>>
  /** The other nodes whose votes have been delivered, by candidate and term. */
  readonly voters: PersistentMap<readonly string[]>
}

/** If a node acts as the leader in this event, returns its key in `voters`. */
function leadershipIn(event: TraceEvent<ProgramTrace>, { terms }: Ballots): string | undefined {
  if (event.type === 'node.state' && event.state === 'leader') return `${event.node} ${terms[event.node]}`
  const isHeartbeat = event.type === 'message.sent' && event.message.type === 'AppendEntries'
  return isHeartbeat ? `${event.from} ${termOf(event)}` : undefined
}

export function leadsByMajority({ nodes }: ElectionSettings): Monitor<unknown> {
  const monitor = safetyMonitor<Ballots, ProgramTrace>(
    { terms: {}, voters: EMPTY },
    (ballots, event, id, reportViolation) => {
      const votersOf = (key: string) => lookUp(ballots.voters, key) ?? []
      const leadership = leadershipIn(event, ballots)
      if (leadership && 1 + votersOf(leadership).length < quorumOf(nodes)) reportViolation(id)
      const { term } = voterFields.changedBy(event)
      if (event.type === 'node.context' && term !== undefined)
        return { ...ballots, terms: withKey(ballots.terms, event.node, term) }
      if (event.type !== 'message.delivered' || !isGrant(event.message)) return ballots
      const key = `${event.to} ${termOf(event)}`
      return { ...ballots, voters: put(ballots.voters, key, [...new Set([...votersOf(key), event.from])]) }
    },
  )
  return exercisedBy((event, { state }) => leadershipIn(event, state) !== undefined, monitor)
}

/** Returns the candidate and the voter, if the event delivers a vote for the candidate's latest election. */
function currentVoteIn(event: TraceEvent<ProgramTrace>, members: Members) {
  if (event.type !== 'message.delivered' || !isGrant(event.message)) return null
  const term = termOf(event)
  return term === memberOf(members, event.to).electionTerm ? { node: event.to, voter: event.from, term } : null
}

/** The voters of each node's latest election, including itself. */
const supportersFold = foldWithMembers<Readonly<Record<string, readonly string[]>>>(
  {},
  (supporters, event, _, members) => {
    if (event.type === 'node.crashed') return withoutKey(supporters, event.node)
    if (event.type === 'message.sent' && startsElection(event, members))
      return withKey(supporters, event.from, [event.from])
    const vote = currentVoteIn(event, members)
    return vote ? withKey(supporters, vote.node, [...new Set(supporters[vote.node]).add(vote.voter)]) : supporters
  },
)

export function leadsOnMajority({ nodes }: ElectionSettings): Monitor<unknown> {
  return reactsPromptly(
    supportersFold,
    (event, { members, state: supporters }) => {
      const vote = currentVoteIn(event, members)
      if (!vote) return null
      const voters = supporters[vote.node] ?? []
      return !voters.includes(vote.voter) && voters.length + 1 === quorumOf(nodes) ? vote : null
    },
    // The node shows a leader if it leads, or if another node has claimed the term first, which other claims report.
    ({ node, term }, { members }) => memberOf(members, node).term > term || memberOf(members, node).leader !== null,
  )
}

/** Returns the recipient, the sender and the term, if the event delivers a heartbeat. */
function heartbeatIn(event: TraceEvent<ProgramTrace>, members: Members) {
  if (event.type !== 'message.delivered' || event.message.type !== 'AppendEntries') return null
  const term = termOf(event)
  return { node: event.to, sender: event.from, term, isOutdated: term < memberOf(members, event.to).term }
}

export const followsCurrentLeader = reactsPromptly(
  membersFold,
  (event, members) => {
    const heartbeat = heartbeatIn(event, members)
    return heartbeat?.isOutdated ? null : heartbeat
  },
  ({ node, sender, term }, members) => {
    const member = memberOf(members, node)
    return member.term > term || (member.state === 'follower' && member.leader === sender)
  },
)

/** The ids of the trace events in which a heartbeat from an older term was delivered. */
const outdatedFold = foldWithMembers<PersistentMap<true>>(EMPTY, (outdated, event, id, members) =>
  heartbeatIn(event, members)?.isOutdated ? put(outdated, String(id), true) : outdated,
)

export const rejectsOutdatedLeader = ruleMonitor(
  outdatedFold,
  (event): event is TraceEvent<ProgramTrace> =>
    ['message.delivered', 'node.state', 'node.context'].includes(event.type),
  (event, { members, state: outdated }) => {
    if (heartbeatIn(event, members)?.isOutdated) return true
    const isFollowing =
      voterFields.changedBy(event).leader || (event.type === 'node.state' && event.state === 'follower')
    return isFollowing && lookUp(outdated, String(event.cause)) ? false : null
  },
)
