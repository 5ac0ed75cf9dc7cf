// The monitors of the rules on terms (figure 2, "All Servers").
import { withKey } from '../../../pattern-parts/node/records.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { reactsPromptly } from '../../common/reactsPromptly.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { REACTION_US, sendsPromptly } from '../../common/sendsPromptly.ts'
import { type ProgramTrace, sending } from '../trace.ts'
import { memberOf, membersFold, termOf } from './members.ts'

export const adoptsHigherTerm = reactsPromptly(
  membersFold,
  (event, members) =>
    event.type === 'message.delivered' && termOf(event) > (memberOf(members, event.to).highestTerm ?? 0)
      ? { node: event.to, sender: event.from, term: termOf(event) }
      : null,
  ({ node, sender, term }, members) => {
    const member = memberOf(members, node)
    if (member.term !== term) return member.term > term
    // The node may have been starting its own election for that term when the message arrived.
    if (member.electionTerm === term) return true
    return member.state === 'follower' && (member.votedFor === null || member.votedFor === sender)
  },
)

export const incrementsTerm = ruleMonitor(
  membersFold,
  sending('RequestVote', 'RequestVoteResponse', 'AppendEntries', 'AppendEntriesResponse'),
  (event, members) => {
    const increase = termOf(event) - (memberOf(members, event.from).highestTerm ?? 0)
    if (increase <= 0) return null
    return increase === 1 && event.message.type === 'RequestVote'
  },
)

/** A term that a node has seen. `from` is the time by which it must have adopted it, in µs. */
interface SeenTerm {
  readonly term: number
  readonly from: number
}

type SeenTerms = Readonly<Record<string, readonly SeenTerm[]>>

function withSeenTerm(seen: SeenTerms, node: string, { term, from }: SeenTerm): SeenTerms {
  const terms = seen[node] ?? []
  if (terms.some((other) => other.term >= term && other.from <= from)) return seen
  return withKey(seen, node, [...terms.filter((other) => other.term > term || other.from < from), { term, from }])
}

/** A delivered message may wait behind a disk sync, so its term counts only after a delay, and not if the node crashes first. */
export const usesHighestTerm = exercisedBy(
  (event) => event.type === 'message.sent',
  safetyMonitor<SeenTerms, ProgramTrace>({}, (seen, event, id, reportViolation) => {
    const adoptedBy = (node: string) => (seen[node] ?? []).filter(({ from }) => from <= event.t)
    if (event.type === 'node.crashed') return withKey(seen, event.node, adoptedBy(event.node))
    if (!('message' in event) || !('term' in event.message)) return seen
    const { term } = event.message
    if (event.type === 'message.delivered') return withSeenTerm(seen, event.to, { term, from: event.t + REACTION_US })
    if (event.type !== 'message.sent') return seen
    if (adoptedBy(event.from).some((other) => other.term > term)) reportViolation(id)
    return withSeenTerm(seen, event.from, { term, from: event.t })
  }),
)

export const respondsToRequests = sendsPromptly(membersFold, (event) => {
  if (event.type !== 'message.delivered') return []
  const { type } = event.message
  if (type !== 'RequestVote' && type !== 'AppendEntries') return []
  return [{ from: event.to, to: event.from, type: `${type}Response` as const }]
})
