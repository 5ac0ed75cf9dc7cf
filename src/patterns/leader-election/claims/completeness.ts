// Leader completeness (§5.4 of the Raft paper): a leader has every write that was committed in an earlier term.
//
// Comparing last entries is enough. A leader whose log ends before a committed entry lacks it. A leader whose log ends
// later got its last entry from an earlier leader, which has already been checked.
import { isUpToDate } from '../../../pattern-parts/raft/log.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { EMPTY_LOG_END, type LogEnd, type LogEnds, nextLogEnds } from './logEnds.ts'

/** A node's term and last entry when it was elected or committed a write, with the id of that trace event. */
interface Moment extends LogEnd {
  readonly id: number
}

interface Completeness {
  readonly nodes: LogEnds
  readonly elections: readonly Moment[]
  /** The latest commit of each term. */
  readonly commits: readonly Moment[]
  /** A write committed by a second leader of the same term, at an index that the first had used. No log can hold both. */
  readonly conflict: Moment | null
}

const START: Completeness = { nodes: {}, elections: [], commits: [], conflict: null }

const monitor = safetyMonitor<Completeness, ElectionTrace>(START, (state, event, id, violate) => {
  if (event.type === 'node.context') {
    const nodes = nextLogEnds(state.nodes, event)
    return nodes === state.nodes ? state : { ...state, nodes }
  }
  if (event.type === 'node.state' && event.state === 'leader') {
    const election = { ...(state.nodes[event.node] ?? EMPTY_LOG_END), id }
    const lacking = findLackingCommit(state, election)
    if (lacking) violate(lacking.id, id)
    return { ...state, elections: [...state.elections, election] }
  }
  // A leader responds to a write once it has committed it.
  if (event.type === 'message.sent' && event.message.type === 'response') {
    const { term } = state.nodes[event.from] ?? EMPTY_LOG_END
    const commit = { term, lastLogTerm: term, lastLogIndex: event.message.index ?? 0, id }
    // A deposed leader can respond after its successor was elected.
    const successor = state.elections.find((election) => election.term > term && !isUpToDate(election, commit))
    if (successor) violate(id, successor.id)
    return withCommit(state, commit)
  }
  return state
})

/** The claim is tested once a leader is elected after a write was committed. */
export const leaderCompleteness: Monitor<unknown> = exercisedBy(
  (event, { state }) => event.type === 'node.state' && event.state === 'leader' && state.commits.length > 0,
  monitor,
)

/** Returns a commit that the new leader should have, and lacks. */
function findLackingCommit({ nodes, commits, conflict }: Completeness, election: Moment): Moment | undefined {
  if (conflict && conflict.term < election.term) return conflict
  // A majority knows the term of every commit. So if a majority is at or below this term, a commit of a higher term is
  // an earlier one too, from before the nodes lost their disks.
  const all = Object.values(nodes)
  const isLatestTerm = 2 * all.filter(({ term }) => term <= election.term).length > all.length
  return commits.find((commit) => (isLatestTerm || commit.term < election.term) && !isUpToDate(election, commit))
}

function withCommit(state: Completeness, commit: Moment): Completeness {
  const previous = state.commits.find(({ term }) => term === commit.term)
  const isIndexReused = previous !== undefined && previous.lastLogIndex >= commit.lastLogIndex
  return {
    ...state,
    commits: [...state.commits.filter((other) => other !== previous), commit],
    conflict: state.conflict ?? (isIndexReused ? commit : null),
  }
}
