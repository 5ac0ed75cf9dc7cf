// Monitors of what must never happen: two leaders for longer than the news travels, two votes.
import { HELD, type Monitor } from '../../sim/claim.ts'
import { type Settings, US_PER_MS } from '../../sim/run.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { atMostOne } from '../common/promises.ts'
import { handoverMs } from './timing.ts'
import { type Cluster, leadersOf, nextCluster } from './watch.ts'

/** A node votes for at most one candidate in a term (Raft §5.2), a crash between the votes or not. */
export const votesSurviveRestart = atMostOne(voteIn)

// A candidate's first vote is its own: it shows in its asking for others.
export function voteIn(event: TraceEvent): readonly [voterAndTerm: string, candidate: string] | null {
  if (event.type !== 'message.sent') return null
  const { from, to, message } = event
  if (message.type === 'RequestVote') return [`${from} ${message.term}`, from]
  if (message.type === 'RequestVoteResponse' && message.voteGranted === true) return [`${from} ${message.term}`, to]
  return null
}

interface Overlap {
  readonly cluster: Cluster
  /** Since when more than one node leads (µs), and the trace events that tell. */
  readonly since: number | null
  readonly evidence: readonly number[]
}

/** Bully and ring: two leaders at once only while the news of the new one may still be on its way. */
export function oneLeader(settings: Settings): Monitor<Overlap> {
  const boundUs = Math.round(handoverMs(settings) * US_PER_MS)
  return {
    start: { cluster: {}, since: null, evidence: [] },
    next: (state, event, id) => {
      const cluster = nextCluster(state.cluster, event, id)
      if (cluster === state.cluster) return state
      const leaders = leadersOf(cluster)
      if (leaders.length < 2) return { cluster, since: null, evidence: [] }
      if (state.since !== null) return { ...state, cluster }
      const evidence = leaders.map((node) => cluster[node]?.since as number).sort((a, b) => a - b)
      return { cluster, since: event.t, evidence }
    },
    judge: ({ since, evidence }) => (since === null ? HELD : { verdict: 'pending', due: since + boundUs, evidence }),
  }
}
