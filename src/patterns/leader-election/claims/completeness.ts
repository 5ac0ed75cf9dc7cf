import { isUpToDate } from '../../../pattern-parts/raft/log.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { EMPTY_LOG_END, type LogEnd, type LogEnds, nextLogEnds } from './logEnds.ts'

/** The last entry of a log in some term, with the id of the trace event that shows it. */
interface SeenEnd extends LogEnd {
  readonly id: number
}

interface Completeness {
  readonly nodes: LogEnds
  /** For each term, the leader's last entry when it was elected, and the last entry that it committed. */
  readonly elected: readonly SeenEnd[]
  readonly accepted: readonly SeenEnd[]
  /** A write committed by a second leader of the same term, at an index that the first had used. No log can hold both. */
  readonly conflict: SeenEnd | null
}

const START: Completeness = { nodes: {}, elected: [], accepted: [], conflict: null }

/**
 * Comparing last entries is enough. A leader whose log ends before a committed entry lacks it. A leader whose log ends
 * later got its last entry from an earlier leader, which has already been checked.
 */
const monitor = safetyMonitor<Completeness, ElectionTrace>(START, (state, event, id, violate) => {
  const { nodes, elected, accepted, conflict } = state
  if (event.type === 'node.context') {
    const ends = nextLogEnds(nodes, event)
    return ends === nodes ? state : { ...state, nodes: ends }
  }
  if (event.type === 'node.state' && event.state === 'leader') {
    const leader = { ...(nodes[event.node] ?? EMPTY_LOG_END), id }
    const forgotten = isMajorityWithin(leader.term, nodes)
    const lost =
      conflict && conflict.term < leader.term ? conflict : accepted.find((write) => isMissing(write, leader, forgotten))
    if (lost) violate(lost.id, id)
    return { ...state, elected: [...elected, leader] }
  }
  if (event.type !== 'message.sent' || event.message.type !== 'response') return state
  const { term } = nodes[event.from] ?? EMPTY_LOG_END
  const write = { term, lastLogTerm: term, lastLogIndex: event.message.index ?? 0, id }
  const leader = elected.find((one) => isMissing(write, one))
  if (leader) violate(id, leader.id)
  const isIndexReused = accepted.some((one) => one.term === term && one.lastLogIndex >= write.lastLogIndex)
  const others = accepted.filter((one) => one.term !== term)
  return { ...state, accepted: [...others, write], conflict: conflict ?? (isIndexReused ? write : null) }
})

/** The claim is tested once a leader is elected after a write was committed. */
export const leaderCompleteness: Monitor<unknown> = exercisedBy(
  (event, { state }) => event.type === 'node.state' && event.state === 'leader' && state.accepted.length > 0,
  monitor,
)

/** If the nodes have `forgotten` their terms, any earlier write counts, even one from a higher term. */
function isMissing(write: SeenEnd, leader: SeenEnd, forgotten = false): boolean {
  return (forgotten || leader.term > write.term) && !isUpToDate(leader, write)
}

/**
 * True if a majority of nodes is at or below this term. A majority knows the term of every committed write, so this can
 * only follow a write of a higher term if the nodes have lost their disks.
 */
function isMajorityWithin(term: number, nodes: LogEnds): boolean {
  const all = Object.values(nodes)
  return 2 * all.filter((node) => node.term <= term).length > all.length
}
