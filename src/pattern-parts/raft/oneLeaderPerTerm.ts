// The monitor for Raft's Election Safety property.
import { exercisedBy, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { type RaftTrace, voterFields } from './trace.ts'

interface Terms {
  /** Each node's term. */
  readonly term: Readonly<Record<string, number>>
  /** For each term, its first leader and the id of the trace event that shows it. */
  readonly leaders: SortedMap<{ readonly node: string; readonly id: number }>
}

/**
 * Returns the leader and its term if the event reveals them: a node enters the leader state, or sends a message that
 * only leaders send. Returns null otherwise.
 */
function leadershipIn(event: TraceEvent<RaftTrace>, { term }: Terms): readonly [node: string, term: number] | null {
  if (event.type === 'node.state') return event.state === 'leader' ? [event.node, term[event.node] ?? 0] : null
  if (event.type !== 'message.sent') return null
  const { from, message } = event
  if (message.type !== 'AppendEntries' && message.type !== 'InstallSnapshot') return null
  // A learner's program need not send `leaderId`, and is then judged by its state alone.
  return message.leaderId === undefined ? null : [from, message.term]
}

/**
 * Election Safety (Raft, figure 3): at most one leader can be elected in a given term. The claim counts as tested once
 * a leader has been elected.
 */
export const oneLeaderPerTerm: Monitor<unknown> = exercisedBy(
  (_, { state }) => state.leaders.size > 0,
  safetyMonitor<Terms, RaftTrace>({ term: {}, leaders: SortedMap.EMPTY }, (state, event, id, violate) => {
    const shown = voterFields.changedBy(event)
    if (event.type === 'node.context' && shown.term !== undefined)
      return { ...state, term: { ...state.term, [event.node]: shown.term } }
    const leadership = leadershipIn(event, state)
    if (!leadership) return state
    const [node, term] = leadership
    const first = state.leaders.get(term)
    if (!first) return { ...state, leaders: state.leaders.set(term, { node, id }) }
    if (first.node !== node) violate(first.id, id)
    return state
  }),
)
