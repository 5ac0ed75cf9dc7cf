// Log replication (§5.3, §5.4.2): the AppendEntries box of figure 2, its rules for leaders, and how committed entries are
// applied.
// Simplified: a message is limited to the entries of one term, not to a number of bytes. Either limit lets an old entry
// reach a majority before the new leader's no-op does, so the no-op is no substitute for the commit rule of §5.4.2.
import type { Received } from '../../sim/node.ts'
import { heartbeatTimer } from '../election/timing.ts'
import type { Effect } from '../node/effects.ts'
import { handlerActions } from '../node/handlerActions.ts'
import { type HandlerResult, inOrder } from '../node/reducerMachine.ts'
import type { Request } from '../roles/leaderClient.ts'
import { admitRequest, applyOnce, confirmReads, NO_READS, respond } from './clients.ts'
import { adoptTerm, markActive, startQuorumTimer } from './election.ts'
import {
  entriesFrom,
  isConsistent,
  type Log,
  type LogSuffix,
  lastEntry,
  nextIndexAfter,
  termAt,
  withEntries,
} from './log.ts'
import { continueChanges, scheduleChange } from './membership.ts'
import type {
  AppendEntries,
  AppendEntriesResponse,
  BareAppendEntries,
  CommandRequest,
  InstallSnapshot,
} from './messages.ts'
import { type Progress, pendingAppends, startProgress, withResponse } from './progress.ts'
import { installSnapshot, sendSnapshot, takeSnapshotIfDue } from './snapshots.ts'
import { appendEntry, entriesAfter, isCommand, peersOf, type Server, storeEntries, type Voter } from './state.ts'
import { send } from './trace.ts'

type Result = HandlerResult<Server>

const toAction = handlerActions<Voter>()
const toServerAction = handlerActions<Server>()

/**
 * The handlers that depend on the content of entries. Transitions refer to them by name, so that the leader-election
 * pattern, whose entries have no content, can supply simpler ones.
 */
export interface Replication<Node extends Voter> {
  acceptEntries(follower: Node, request: Received<BareAppendEntries>): HandlerResult<Node>
  startTerm(leader: Node): HandlerResult<Node>
  sendEntries(leader: Node): HandlerResult<Node>
  handleRequest(leader: Node, request: Received<Request>): HandlerResult<Node>
  handleResponse(leader: Node, response: Received<AppendEntriesResponse>): HandlerResult<Node>
}

export const replication: Replication<Server> = { acceptEntries, startTerm, sendEntries, handleRequest, handleResponse }

// ── AppendEntries RPC, receiver implementation (§5.3) ──

export const onAppendEntries = [
  // 1. Reject a leader from an earlier term.
  { guard: 'staleTerm', actions: toAction(rejectEntries) },
  // Any other sender is the current leader, so even a candidate becomes its follower (§5.2).
  { target: '.follower', actions: [toAction(adoptTerm), toAction(followLeader), 'acceptEntries'] },
] as const

function acceptEntries(follower: Server, request: Received<AppendEntries>): Result {
  const { prevLogIndex, commands, leaderCommit } = request.message
  // 2. Reject the entries unless the log has an entry at prevLogIndex whose term is prevLogTerm.
  if (!isConsistent(follower.log, request.message)) return rejectEntries(follower, request)
  // 3 and 4. Delete the first conflicting entry and all that follow it, then append the entries that are missing.
  const log = withEntries(follower.log, request.message)
  const stored = log === follower.log ? {} : storeEntries(follower, log, prevLogIndex, commands)
  // 5. Commit up to leaderCommit, but not beyond this message's last entry, since later ones may not be the leader's.
  const commitIndex = Math.min(leaderCommit, prevLogIndex + commands.length)
  return inOrder(follower, stored, (updated) => commitUpTo(updated, commitIndex), confirmEntries(follower, request))
}

/** A snapshot takes the place of entries, so it is received and answered in the same way (figure 13). */
export const onInstallSnapshot = [
  { guard: 'staleTerm', actions: toAction(rejectEntries) },
  {
    target: '.follower',
    actions: [toAction(adoptTerm), toAction(followLeader), toServerAction(installSnapshot), toAction(confirmEntries)],
  },
] as const

type LeaderRequest = Received<BareAppendEntries | InstallSnapshot>

function followLeader(_: Voter, { message, elapsed }: LeaderRequest): HandlerResult<Voter> {
  return { update: { leader: message.leaderId, leaderSeenAt: elapsed } }
}

export function confirmEntries(follower: Voter, request: LeaderRequest): HandlerResult<Voter> {
  return { effects: [respondToLeader(follower, request, true)] }
}

export function rejectEntries(follower: Voter, request: LeaderRequest): HandlerResult<Voter> {
  return { effects: [respondToLeader(follower, request, false)] }
}

function respondToLeader(
  { currentTerm: term, log }: Voter,
  { from, message }: LeaderRequest,
  success: boolean,
): Effect {
  const type = 'AppendEntriesResponse'
  const nextIndex = nextIndexAfter(log, message)
  const { round } = message
  return send(
    from,
    round === undefined ? { type, term, success, nextIndex } : { type, term, success, nextIndex, round },
  )
}

// ── Rules for Servers, leaders: upon election (§5.2) ──

/** A new leader sends AppendEntries immediately, which stops the other servers from starting elections. */
export const becomeLeader = [toAction(resetProgress), 'startTerm', 'sendEntries', toAction(startQuorumTimer)] as const

function resetProgress(leader: Voter): HandlerResult<Voter> {
  return { update: { leader: leader.id, progress: startProgress(peersOf(leader), leader.log) } }
}

/** Appends a no-op entry. Committing it also commits every entry from earlier terms (§8). */
function startTerm(leader: Server): Result {
  const noop = leader.settings.leaderNoop ? appendEntry(leader, null) : {}
  return inOrder(leader, { update: NO_READS }, noop, scheduleChange)
}

// ── Rules for Servers, leaders: sending entries (§5.3) ──

/** Sends each follower the entries from its nextIndex on, now and at every heartbeat. There may be none. */
function sendEntries(leader: Server): Result {
  const messages = pendingAppends(leader.progress, leader.log).map(({ to, appended }) => sendTo(leader, to, appended))
  return { effects: [...messages, ...heartbeatTimer(leader.timing)] }
}

function sendTo(leader: Server, to: string | readonly string[], missing: LogSuffix): Effect {
  const { prevLogIndex, prevLogTerm } = missing
  // §7: entries that have been compacted can only be sent as a snapshot.
  if (prevLogIndex < leader.compacted) return sendSnapshot(leader, to)
  // `entries` is run-length encoded, so its first element stands for all the entries of one term.
  const entries = missing.entries.slice(0, 1)
  const count = (entries[0]?.lastIndex ?? prevLogIndex) - prevLogIndex
  const request: AppendEntries = {
    type: 'AppendEntries',
    term: leader.currentTerm,
    leaderId: leader.id,
    prevLogIndex,
    prevLogTerm,
    entries,
    commands: entriesAfter(leader, prevLogIndex).slice(0, count),
    leaderCommit: leader.commitIndex,
    round: leader.round,
  }
  return send(to, request)
}

// ── Rules for Servers, leaders: a client's command (§5.3) ──

/**
 * Appends the command to the log and replicates it. `commitUpTo` responds once it has been applied. Repeated commands
 * and some reads need no entry (see `admitRequest`).
 */
function handleRequest(leader: Server, request: Received<CommandRequest>): Result {
  return inOrder(leader, admitRequest(leader, request), sendNewEntry)
}

/** Up to this many uncommitted entries, each request also resends those that a follower has not acknowledged. */
const MAX_RESENT_ENTRIES = 8

function sendNewEntry(leader: Server): Result {
  const { lastLogIndex } = lastEntry(leader.log)
  const isPipelining = leader.timing.heartbeatMs > 0 && lastLogIndex - leader.commitIndex > MAX_RESENT_ENTRIES
  if (!isPipelining) return sendEntries(leader)
  // Pipelining (dissertation, §10.2.2): send only the newest entry, assuming that earlier messages arrive. If one is
  // lost, the next heartbeat sends its entries again.
  return { effects: [sendTo(leader, peersOf(leader), entriesFrom(leader.log, lastLogIndex))] }
}

// ── Rules for Servers, leaders: a follower's response (§5.3) ──

export const onAppendEntriesResponse = { guard: 'sameTerm', actions: [toAction(markActive), 'handleResponse'] } as const

function handleResponse(leader: Server, response: Received<AppendEntriesResponse>): Result {
  const { from, message } = response
  // Ignore a server that is not one of the leader's followers, such as one that has been removed.
  if (!(from in leader.progress.nextIndex)) return {}
  const servedReads = confirmReads(leader, response)
  const progress = progressAfter(leader, response)
  if (progress === leader.progress) return servedReads
  // After a rejection, retry from the new nextIndex. Do the same for a follower that is catching up term by term.
  const missing = entriesFrom(leader.log, message.nextIndex)
  const isCatchingUp = missing.prevLogTerm < lastEntry(leader.log).lastLogTerm
  const retry = !message.success || isCatchingUp ? [sendTo(leader, from, missing)] : []
  return inOrder(leader, servedReads, advanceCommitIndex(leader, progress), { update: { progress }, effects: retry })
}

/**
 * A success raises the follower's matchIndex and nextIndex, and a rejection lowers its nextIndex. Returns the leader's
 * current progress if nothing changes.
 */
export function progressAfter({ progress, log }: Voter, { from, message }: Received<AppendEntriesResponse>): Progress {
  // A nextIndex beyond the end of the leader's log comes from a late rejection of an earlier term, when this node's log
  // was longer. Using it would make the next AppendEntries refer to a previous entry that neither node has, and the
  // follower would be recorded as holding everything up to that entry.
  if (message.nextIndex > lastEntry(log).lastLogIndex + 1) return progress
  return withResponse(progress, from, message)
}

// ── Rules for Servers, leaders: the commit rule (§5.3, §5.4.2) ──

/** Commits up to the highest index N that a majority has stored, provided that entry N is from the current term. */
function advanceCommitIndex(leader: Server, progress: Progress): Result {
  const { id, members, log, currentTerm, settings } = leader
  const isMember = members.includes(id)
  const index = settings.commitOnlyOwnTerm
    ? committedIndex(progress, log, currentTerm, isMember)
    : replicatedIndex(progress, log, isMember)
  if (index <= leader.commitIndex) return {}
  return inOrder(leader, commitUpTo(leader, index), (updated) => continueChanges(leader, updated))
}

/** Returns N, or 0 if entry N is from an earlier term, because another leader could still overwrite it (figure 8). */
export function committedIndex(progress: Progress, log: Log, currentTerm: number, isMember = true): number {
  const index = replicatedIndex(progress, log, isMember)
  return termAt(log, index) === currentTerm ? index : 0
}

/**
 * Returns the highest index that a majority has stored. The leader's own log counts only if `isMember` is true, which
 * is not the case while it is leaving (dissertation, §4.2.2).
 */
function replicatedIndex({ matchIndex }: Progress, log: Log, isMember: boolean): number {
  const matches = isMember ? [lastEntry(log).lastLogIndex] : []
  for (const follower in matchIndex) matches.push(matchIndex[follower] as number)
  return matches.sort((a, b) => b - a)[Math.floor(matches.length / 2)] as number
}

// ── Rules for Servers, all servers: applying committed entries (§5.3) ──

/** Advances commitIndex, and applies the new entries to the state machine in order. The leader responds to clients. */
function commitUpTo(server: Server, commitIndex: number): Result {
  if (commitIndex <= server.commitIndex) return {}
  const committed = entriesAfter(server, server.commitIndex).slice(0, commitIndex - server.commitIndex)
  const responses: Effect[] = []
  let { store } = server
  for (const command of committed.filter(isCommand)) {
    const applied = applyOnce(store, command, server.settings.sessions)
    store = applied.store
    if (applied.response && server.leader === server.id) responses.push(respond(command, applied.response.value))
  }
  return inOrder(server, { update: { store, commitIndex }, effects: responses }, takeSnapshotIfDue)
}
