// The metrics of a run: elections and their cost in messages, the time without a leader, and accepted writes.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { electionsFold, isElectionMessage, isLeaderless, isStaleLeader, leadersOf } from '../claims/cluster.ts'
import { raftFields } from '../protocol/raft.ts'
import type { ElectionTrace } from '../protocol/trace.ts'

/** `leaders` is the largest number of simultaneous leaders. `highestTerm` is null except in Raft. */
export function metrics(trace: Iterable<TraceEvent<ElectionTrace>>, untilUs: number): Metrics {
  let elections = electionsFold.start
  let id = 0
  let electionMessages = 0
  let leaders = 0
  let workAccepted = 0
  let workByStaleLeader = 0
  let leaderlessUs = 0
  let highestTerm: number | null = null
  for (const event of trace) {
    if (isElectionMessage(event)) electionMessages++
    if (event.type === 'message.sent' && event.message.type === 'response') {
      workAccepted++
      if (isStaleLeader(elections, event.from)) workByStaleLeader++
    }
    const { term } = raftFields.changedBy(event)
    if (term !== undefined) highestTerm = Math.max(highestTerm ?? 0, term)
    const before = elections.cluster
    elections = electionsFold.next(elections, event, id++)
    if (elections.cluster === before) continue
    leaders = Math.max(leaders, leadersOf(elections.cluster).length)
    // A leaderless period is first counted up to the end of the run. The excess is subtracted when it ends.
    if (isLeaderless(before)) leaderlessUs -= untilUs - event.t
    if (isLeaderless(elections.cluster)) leaderlessUs += untilUs - event.t
  }
  return {
    elections: elections.count,
    messagesPerElection: elections.count === 0 ? null : electionMessages / elections.count,
    electionMessages,
    timeWithoutLeaderMs: leaderlessUs / US_PER_MS,
    leaders,
    workAccepted,
    workByStaleLeader,
    highestTerm,
  }
}
