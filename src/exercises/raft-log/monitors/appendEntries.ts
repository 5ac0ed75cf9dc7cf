// The monitors of what AppendEntries carries, and of what its receiver does (figure 2, AppendEntries, steps 1 to 4).
import type { ServerLog } from '../../../patterns/consensus/claims/serverLogs.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { type ProgramAppendEntries, sending } from '../../raft-election/trace.ts'
import { entriesIn } from '../entries.ts'
import { callAnsweredBy, changeMonitor, replicasFold, serverOf, sharedLength, termAt } from './replicas.ts'

const hasPrevious = (server: ServerLog, { prevLogIndex, prevLogTerm }: ProgramAppendEntries) =>
  prevLogIndex !== undefined && termAt(server, prevLogIndex) === prevLogTerm

const hasEntries = ({ log }: ServerLog, call: ProgramAppendEntries) =>
  entriesIn(call).every((entry, offset) => call.prevLogIndex !== undefined && log[call.prevLogIndex + offset] === entry)

/** A leader may commit more after sending, in the same event, so `leaderCommit` can be lower than what it shows. */
export const sendsOwnLog = ruleMonitor(replicasFold, sending('AppendEntries'), ({ from, message }, replicas) => {
  const leader = serverOf(replicas, from)
  const isSlice = message.entries !== undefined && hasPrevious(leader, message) && hasEntries(leader, message)
  return isSlice && message.leaderCommit !== undefined && message.leaderCommit <= leader.committed
})

export const checksConsistency = ruleMonitor(replicasFold, sending('AppendEntriesResponse'), (event, replicas) => {
  const call = callAnsweredBy(event, replicas)
  if (call?.type !== 'AppendEntries' || call.prevLogIndex === undefined || call.prevLogTerm === undefined) return null
  const follower = serverOf(replicas, event.from)
  return (event.message.success === true) === (call.term >= follower.term && hasPrevious(follower, call))
})

export const storesEntries = ruleMonitor(replicasFold, sending('AppendEntriesResponse'), (event, replicas) => {
  const call = callAnsweredBy(event, replicas)
  return call?.type === 'AppendEntries' && event.message.success
    ? hasEntries(serverOf(replicas, event.from), call)
    : null
})

export const copiesLeader = changeMonitor('log', (before, after, leader) => {
  const hasNewEntries = sharedLength(after, before) < after.log.length
  return hasNewEntries && !after.isLeader ? sharedLength(after, leader) === after.log.length : null
})

/** An entry that the leader lacks is not committed, so it may go even before a message shows the conflict. */
export const keepsMatchingEntries = changeMonitor('log', (before, after, leader) =>
  after.isLeader ? null : sharedLength(before, after) >= sharedLength(before, leader.isLeader ? leader : before),
)
