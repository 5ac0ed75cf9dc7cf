// Client interaction (§8; dissertation, §6): which requests the leader appends to its log, how sessions make a repeated
// command take effect only once, and how ReadIndex serves a read without an entry.
import type { Json } from '../../sim/json.ts'
import type { Received } from '../../sim/node.ts'
import type { Effect } from '../node/effects.ts'
import type { HandlerResult } from '../node/reducerMachine.ts'
import { termAt } from './log.ts'
import type { AppendEntriesResponse, CommandRequest } from './messages.ts'
import { appendEntry, entriesAfter, isCommand, isMajority, type PendingRead, type Server } from './state.ts'
import { applyCommand, type Command, cachedResponse, readKey, type Store } from './stateMachine.ts'
import { send } from './trace.ts'

type Result = HandlerResult<Server>

/** The leader appends a request's command to its log, unless it is a repetition or a read that bypasses the log. */
export function admitRequest(leader: Server, { from: client, message }: Received<CommandRequest>): Result {
  const { id, first, does, key, value } = message
  const command: Command = { client, id, first, does, key, value }
  const { reads, sessions } = leader.settings
  if (does === 'get' && reads === 'majority') return queueRead(leader, command)
  // A local read may be stale, because this server may have been replaced without knowing it.
  if (does === 'get' && reads === 'memory') return { effects: [respond(command, readKey(leader.store, key))] }
  return sessions ? appendOnce(leader, command) : appendEntry(leader, command)
}

export function respond({ client, id }: Command, value: Json): Effect {
  return send(client, { type: 'response', id, value })
}

// ── Sessions (dissertation, §6.3) ──

/** A command that was already applied gets its recorded response. One that is in the log gets it when it commits. */
function appendOnce(leader: Server, command: Command): Result {
  const cached = cachedResponse(leader.store, command)
  if (cached === null) return {}
  if (cached !== undefined) return { effects: [respond(command, cached.value)] }
  const isInLog = entriesAfter(leader, leader.commitIndex).some(
    (entry) => isCommand(entry) && entry.client === command.client && entry.id === command.id,
  )
  return isInLog ? {} : appendEntry(leader, command)
}

/**
 * Applies a committed command, unless its session shows that an earlier entry held the same one. The response is null
 * if the client no longer awaits it.
 */
export function applyOnce(
  store: Store,
  command: Command,
  hasSessions: boolean,
): { readonly store: Store; readonly response: { readonly value: Json } | null } {
  const cached = hasSessions ? cachedResponse(store, command) : undefined
  if (cached !== undefined) return { store, response: cached }
  const applied = applyCommand(store, command)
  return { store: applied.store, response: { value: applied.value } }
}

// ── ReadIndex (dissertation, §6.4): the leader checks with a majority that it still leads, then reads its own state ──

export const NO_READS = { round: 0, ackedRounds: {}, reads: [] }

/** Starts a new round of heartbeats. The read waits until a majority has acknowledged it. */
function queueRead(leader: Server, command: Command): Result {
  const round = leader.round + 1
  return { update: { round, reads: [...leader.reads, { ...command, round }] } }
}

/** Serves the confirmed reads. A new leader's commit index is only reliable once it has committed an entry of its term. */
export function confirmReads(leader: Server, { from, message }: Received<AppendEntriesResponse>): Result {
  // A rejection may answer a message of an earlier term, whose rounds were counted separately.
  if (leader.reads.length === 0 || !message.success) return {}
  const ackedRounds = { ...leader.ackedRounds, [from]: Math.max(leader.ackedRounds[from] ?? 0, message.round ?? 0) }
  const hasCommittedInTerm = termAt(leader.log, leader.commitIndex) === leader.currentTerm
  const isConfirmed = ({ round }: PendingRead) => {
    const confirming = Object.keys(ackedRounds).filter((follower) => (ackedRounds[follower] ?? 0) >= round)
    return hasCommittedInTerm && isMajority([leader.id, ...confirming], leader)
  }
  // Reads wait in the order of their rounds, so the confirmed ones come first.
  const firstWaiting = leader.reads.findIndex((read) => !isConfirmed(read))
  const ready = firstWaiting < 0 ? leader.reads : leader.reads.slice(0, firstWaiting)
  return {
    update: { ackedRounds, reads: leader.reads.slice(ready.length) },
    effects: ready.map((read) => respond(read, readKey(leader.store, read.key))),
  }
}
