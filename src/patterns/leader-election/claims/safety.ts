// Safety monitors: one vote per node and term in Raft, and one leader at a time in the bully and ring algorithms.

import { atMostOne } from '../../../pattern-parts/claims/monitors.ts'
import { voteIn } from '../../../pattern-parts/raft/votes.ts'
import { exercisedBy, HELD, type Monitor } from '../../../sim/claim.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { ElectionSettings } from '../parameters.ts'
import { handoverMs } from '../protocol/timing.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { type Cluster, clusterFold, leadersOf } from './cluster.ts'

const oneVotePerTerm = atMostOne<ElectionTrace>((event) => {
  const vote = voteIn(event)
  return vote && [`${vote.voter} ${vote.term}`, vote.candidate]
})

interface Votes {
  readonly votes: typeof oneVotePerTerm.start
  /** The nodes that have voted in any term. */
  readonly voters: readonly string[]
}

/** A node votes for at most one candidate in a term (Raft §5.2). Tested once a node restarts after voting. */
export const votesSurviveRestart: Monitor<unknown> = exercisedBy<Votes, ElectionTrace>(
  (event, { voters }) => event.type === 'node.restarted' && voters.includes(event.node),
  {
    start: { votes: oneVotePerTerm.start, voters: [] },
    next: (state, event, id) => {
      const votes = oneVotePerTerm.next(state.votes, event, id)
      if (votes === state.votes || event.type !== 'message.sent') return state
      return { votes, voters: state.voters.includes(event.from) ? state.voters : [...state.voters, event.from] }
    },
    judge: ({ votes }) => oneVotePerTerm.judge(votes),
  },
)

interface Overlap {
  readonly cluster: Cluster
  /** When the current period with several leaders began, in µs. `evidence` lists their elections. */
  readonly since: number | null
  readonly evidence: readonly number[]
}

/** Two leaders may coexist only for as long as the new leader's announcement can take to arrive. */
export function oneLeader(settings: ElectionSettings): Monitor<unknown> {
  const boundUs = Math.round(handoverMs(settings) * US_PER_MS)
  return exercisedBy<Overlap, ElectionTrace>((_, { cluster }) => leadersOf(cluster).length > 0, {
    start: { cluster: {}, since: null, evidence: [] },
    next: (state, event, id) => {
      const cluster = clusterFold.next(state.cluster, event, id)
      if (cluster === state.cluster) return state
      const leaders = leadersOf(cluster)
      if (leaders.length < 2) return { cluster, since: null, evidence: [] }
      if (state.since !== null) return { ...state, cluster }
      const evidence = leaders.map((node) => cluster[node]?.since ?? id).sort((a, b) => a - b)
      return { cluster, since: event.t, evidence }
    },
    judge: ({ since, evidence }) => (since === null ? HELD : { verdict: 'pending', due: since + boundUs, evidence }),
  })
}
