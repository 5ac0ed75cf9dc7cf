// The monitors of how far `commitIndex` may go (figure 2, "Leaders" and step 5 of AppendEntries; §5.4.2).
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { sending } from '../../raft-election/trace.ts'
import type { LogSettings } from '../cluster.ts'
import {
  changeIn,
  changeMonitor,
  changing,
  foldWithReplicas,
  leaderOf,
  replicasFold,
  serverOf,
  sharedLength,
  termAt,
} from './replicas.ts'

/** By term and follower: how much of the leader's log the follower had when it acknowledged. */
type Acknowledged = Readonly<Record<string, Readonly<Record<string, number>>>>

const isResponse = sending('AppendEntriesResponse')

/** It reads the follower's log, because each program has its own way of saying what a response acknowledges. */
const acknowledgedFold = foldWithReplicas<Acknowledged>({}, (acknowledged, event, _, replicas) => {
  if (!isResponse(event) || !event.message.success) return acknowledged
  const follower = serverOf(replicas, event.from)
  const inTerm = acknowledged[follower.term] ?? {}
  const length = sharedLength(follower, leaderOf(replicas, follower.term))
  if (length <= (inTerm[event.from] ?? 0)) return acknowledged
  return withKey(acknowledged, String(follower.term), withKey(inTerm, event.from, length))
})

export function commitsOnMajority({ nodes }: LogSettings): Monitor<unknown> {
  return ruleMonitor(acknowledgedFold, changing('committed'), (event, { replicas, state: acknowledged }) => {
    const { before, after } = changeIn(event, replicas)
    if (!before || !after.isLeader || after.committed < before.committed) return null
    const followers = Object.values(acknowledged[after.term] ?? {}).filter((length) => length >= after.committed)
    return 2 * (1 + followers.length) > nodes
  })
}

/** The commit itself is the violation, whether or not a later leader gets to overwrite the entry. */
export const commitsOwnTerm = changeMonitor('committed', (before, after) =>
  after.isLeader && after.committed > before.committed ? termAt(after, after.committed) === after.term : null,
)

export const boundsCommitIndex = ruleMonitor(replicasFold, changing('committed'), (event, replicas) => {
  const { before, after } = changeIn(event, replicas)
  if (after.committed < (before?.committed ?? 0)) return false
  if (after.isLeader || after.committed === 0) return null
  // A server that restarts may have saved what an earlier leader told it.
  const leaders = before ? [leaderOf(replicas, after.term)] : Object.values(replicas.leaders)
  return leaders.some((leader) => after.committed <= Math.min(leader.committed, sharedLength(after, leader)))
})
