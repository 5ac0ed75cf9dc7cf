// What the stories and the lesson's figures read from a run at an instant.
import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { votersOf } from '../../claims/cluster.ts'
import { rankedFields } from '../../protocol/rankedNode.ts'

export const isLeader = ({ nodes }: RunInstant, id: string) => nodes[id]?.state === 'leader'

export const votesFor = ({ nodes }: RunInstant, id: string) => votersOf(nodes[id]).length

export const countLeaders = (now: RunInstant) => Object.keys(now.nodes).filter((id) => isLeader(now, id)).length

/** True if `id` is the leader and all of `followers` know it. */
export const isFollowed = (now: RunInstant, id: string, followers: readonly string[]) =>
  isLeader(now, id) && followers.every((follower) => rankedFields.of(now.nodes[follower]).leader === id)
