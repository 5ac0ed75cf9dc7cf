// A Raft node. Its elections are the shared ones: start reading at the map of figure 2 that opens the shared raft.ts.
// This file replaces the handlers of replication.ts with simpler ones: the leader appends each write to its log, and
// responds once a majority has stored the entry.
// Simplified: an entry is only an index and a term. Followers have no commitIndex and apply nothing. A new leader appends
// no no-op entry (§8 of the extended paper), so older entries wait for the next write. There are no membership changes or
// snapshots. The `consensus` pattern has all of these.

import { heartbeatTimer } from '../../../pattern-parts/election/timing.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, inOrder } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  entriesFrom,
  isConsistent,
  type LogSuffix,
  lastEntry,
  withEntries,
  withEntry,
} from '../../../pattern-parts/raft/log.ts'
import type { AppendEntriesResponse, BareAppendEntries } from '../../../pattern-parts/raft/messages.ts'
import { pendingAppends } from '../../../pattern-parts/raft/progress.ts'
import { raftMachine } from '../../../pattern-parts/raft/raft.ts'
import {
  committedIndex,
  confirmEntries,
  progressAfter,
  rejectEntries,
} from '../../../pattern-parts/raft/replication.ts'
import { persist, type RaftSettings, startVoter, type Voter } from '../../../pattern-parts/raft/state.ts'
import { voterFields } from '../../../pattern-parts/raft/trace.ts'
import type { Request } from '../../../pattern-parts/roles/leaderClient.ts'
import type { Received } from '../../../sim/node.ts'
import { rankedFields } from './rankedNode.ts'
import { send } from './trace.ts'

/** A write that is in the leader's log but not yet committed. */
interface PendingWrite {
  readonly client: string
  readonly id: number
  readonly index: number
}

export interface RaftContext extends Voter {
  readonly waiting: readonly PendingWrite[]
  readonly accepted: number
}

export const raftFields = shownFields((node: RaftContext) => {
  const { term, votedFor, votes } = voterFields.show(node)
  const { leader, accepted } = rankedFields.show(node)
  const { lastLogIndex, lastLogTerm } = lastEntry(node.log)
  return { term, votedFor, lastLogIndex, lastLogTerm, leader, votes, accepted }
})

type Result = HandlerResult<RaftContext>

export const raftNode = raftMachine<RaftContext, RaftSettings>({
  start: (input) => ({ ...startVoter(input), waiting: [], accepted: 0 }),
  replication: { acceptEntries, startTerm, sendEntries, handleRequest, handleResponse },
  hasSnapshots: false,
  hasMembershipChanges: false,
})

/** Steps 2 to 4 of the receiver of AppendEntries (figure 2). */
function acceptEntries(follower: RaftContext, request: Received<BareAppendEntries>): Result {
  if (!isConsistent(follower.log, request.message)) return rejectEntries(follower, request)
  const log = withEntries(follower.log, request.message)
  if (log === follower.log) return confirmEntries(follower, request)
  return inOrder(follower, { update: { log }, effects: persist(follower, { log }) }, confirmEntries(follower, request))
}

function startTerm(): Result {
  return { update: { waiting: [] } }
}

/** Sends each follower all the entries that it lacks, now and at every heartbeat. */
function sendEntries(leader: RaftContext): Result {
  const messages = pendingAppends(leader.progress, leader.log).map(({ to, appended }) => sendTo(leader, to, appended))
  return { effects: [...messages, ...heartbeatTimer(leader.timing)] }
}

function sendTo({ id, currentTerm }: RaftContext, to: string | readonly string[], missing: LogSuffix): Effect {
  return send(to, { type: 'AppendEntries', term: currentTerm, leaderId: id, ...missing })
}

function handleRequest(leader: RaftContext, { from: client, message: { id } }: Received<Request>): Result {
  const log = withEntry(leader.log, leader.currentTerm)
  const waiting = [...leader.waiting, { client, id, index: lastEntry(log).lastLogIndex }]
  return inOrder(leader, { update: { log, waiting }, effects: persist(leader, { log }) }, sendEntries)
}

/** Responds to the writes that are now committed (§5.3), and retries if the follower rejected the entries. */
function handleResponse(leader: RaftContext, response: Received<AppendEntriesResponse>): Result {
  const progress = progressAfter(leader, response)
  if (progress === leader.progress) return {}
  const commitIndex = committedIndex(progress, leader.log, leader.currentTerm)
  const committed = leader.waiting.filter(({ index }) => index <= commitIndex)
  const waiting = leader.waiting.filter(({ index }) => index > commitIndex)
  const effects = committed.map(({ client, id, index }) => send(client, { type: 'response', id, index }))
  const { from, message } = response
  if (!message.success) effects.push(sendTo(leader, from, entriesFrom(leader.log, message.nextIndex)))
  return { update: { progress, waiting, accepted: leader.accepted + committed.length }, effects }
}
