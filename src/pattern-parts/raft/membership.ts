// Single-server membership changes (dissertation, §4.1), which replace the joint consensus of the paper's §6: any
// majority of the old configuration overlaps any majority of the new one.
// Every server records the administrator's requests, and the current leader carries them out. A removal needs no help
// from the removed server, which may be dead. An addition waits until the new server has announced itself.
// Simplified: a new server counts before it has caught up (§4.2.1), and the last two members cannot be removed.
import type { Received, Signal } from '../../sim/node.ts'
import type { Effect } from '../node/effects.ts'
import { handlerActions } from '../node/handlerActions.ts'
import { type HandlerResult, inOrder } from '../node/reducerMachine.ts'
import { isUpToDate, lastEntry, termAt } from './log.ts'
import type { AddServer, Removed, RemoveServer } from './messages.ts'
import { appendEntry, type Configuration, entriesAfter, type Intent, isConfiguration, type Server } from './state.ts'
import { cancelTimer, type MembershipTimer, send, startTimer } from './trace.ts'

/** An administrator's request that `node` join or leave the cluster (see sim/kernel/membership.ts). */
type MemberRequest = Signal<'memberRequest', { readonly node: string; readonly action: 'join' | 'leave' }>

/** The event that confirms a node's removal: a message from the leader, or a timer if the leader has removed itself. */
type Removal = Received<Removed> | Signal<'removed'>

export type MembershipEvent =
  Signal<'join'> | MembershipTimer | MemberRequest | Received<AddServer | RemoveServer> | Removal

type Result = HandlerResult<Server>

const toAction = handlerActions<Server>()

// ── All servers: the administrator's requests ──

/** `join` and `leave` concern this server, and `memberRequest` another one. */
export const membershipTransitions = {
  join: { actions: toAction(askToJoin) },
  leave: { actions: toAction(askToLeave) },
  memberRequest: { actions: toAction(recordRequest) },
  AddServer: { actions: toAction(recordReady) },
  removed: { guard: 'isRemoved', target: '.left' },
} as const

function askToJoin(server: Server): Result {
  const effects = [cancelTimer('leave'), broadcast(server, 'AddServer')]
  return inOrder(server, { effects }, recordIntent(server, server.id, 'ready'))
}

/** The server keeps asking, since the leader's confirmation may be lost, or sent while the server is down. */
function askToLeave(server: Server): Result {
  const ask = server.leader === server.id ? confirmRemoval(server, server.id) : [broadcast(server, 'RemoveServer')]
  const effects = [...ask, startTimer(server.timing.electionMaxMs, 'leave')]
  return inOrder(server, { effects }, recordIntent(server, server.id, 'leave'))
}

function recordRequest(server: Server, { node, action }: MemberRequest): Result {
  return recordIntent(server, node, action)
}

function recordReady(server: Server, { from }: Received<AddServer>): Result {
  // A late AddServer must not undo a removal that was requested since.
  return server.intents[from] === 'join' ? recordIntent(server, from, 'ready') : {}
}

function recordIntent(server: Server, id: string, intent: Intent): Result {
  return inOrder(server, { update: { intents: { ...server.intents, [id]: intent } } }, scheduleChange)
}

function broadcast({ id, servers }: Server, type: 'AddServer' | 'RemoveServer'): Effect {
  const others = servers.filter((server) => server !== id)
  return send(others, { type })
}

/** True if the server must shut down. A confirmation from a leader whose log is behind its own is outdated. */
function isRemoved({ id, intents, log }: Server, removal: Removal): boolean {
  if (intents[id] !== 'leave') return false
  return !('message' in removal) || isUpToDate(removal.message, lastEntry(log))
}

// ── Servers outside the configuration (§4.2.2) ──

/** When its election timer fires, an excluded server asks again to be added, instead of starting an election. */
export const waitToBeAdded = { guard: 'isOutside', target: 'follower', reenter: true, actions: 'repeatJoin' } as const

/** Until the entry that removes a server is committed, the cluster may still need that server as a candidate. */
function isOutside(server: Server): boolean {
  return isExcluded(server, server.id)
}

function isExcluded(server: Server, id: string): boolean {
  return !server.members.includes(id) && !hasUncommittedChange(server)
}

/**
 * Candidates also repeat their request, because a server that rejoins still has its old configuration, and campaigns
 * without knowing whether it has been added.
 */
export function repeatJoin(server: Server): Result {
  return server.intents[server.id] === 'ready' ? { effects: [broadcast(server, 'AddServer')] } : {}
}

// ── Leaders: changing the configuration (§4.1) ──

/** A configuration is an entry like any other, except that it takes effect as soon as it is in the log. */
export const leaderMembershipTransitions = {
  reconfigure: { actions: [toAction(appendNextChange), 'sendEntries'] },
  RemoveServer: { actions: toAction(answerRemoveServer) },
} as const

/** Wakes the leader if it can start a configuration change. */
export function scheduleChange(server: Server): Result {
  return server.leader === server.id && nextChange(server) ? { effects: [startTimer(0, 'reconfigure')] } : {}
}

function appendNextChange(leader: Server): Result {
  const change = nextChange(leader)
  return change ? appendEntry(leader, change) : {}
}

const MIN_MEMBERS = 2

/** The configuration entry that the leader should append now, if any. */
function nextChange(leader: Server): Configuration | null {
  const { id, servers, members, intents, log, commitIndex, currentTerm, settings } = leader
  const leaving = members.length > MIN_MEMBERS && members.find((server) => intents[server] === 'leave')
  const joining = servers.find((server) => intents[server] === 'ready' && !members.includes(server))
  if (!leaving && !joining) return null
  // One change at a time.
  if (hasUncommittedChange(leader)) return null
  // Changes from two different terms need not overlap, so a leader first commits an entry of its own term (Ongaro, "Bug
  // in single-server membership changes", raft-dev, 2015).
  if (settings.leaderNoop && termAt(log, commitIndex) !== currentTerm) return null
  // A leader whose own removal is committed steps down (§4.2.2) and leaves the rest to its successor.
  if (intents[id] === 'leave' && !members.includes(id)) return null
  // Removals come first, since they may lower the quorum.
  if (leaving) return { members: members.filter((server) => server !== leaving), change: `−${leaving}` }
  return joining ? { members: [...members, joining], change: `+${joining}` } : null
}

function hasUncommittedChange(server: Server): boolean {
  return entriesAfter(server, server.commitIndex).some(isConfiguration)
}

/** Confirms the removals that the leader has committed since `before`, and moves on to the next change. */
export function continueChanges(before: Server, leader: Server): Result {
  const confirmations = entriesAfter(before, before.commitIndex)
    .slice(0, leader.commitIndex - before.commitIndex)
    .filter(isConfiguration)
    .flatMap(({ change }) => confirmRemoval(leader, change.slice(1)))
  return inOrder(leader, { effects: confirmations }, scheduleChange)
}

function answerRemoveServer(leader: Server, { from }: Received<RemoveServer>): Result {
  return { effects: confirmRemoval(leader, from) }
}

function confirmRemoval(leader: Server, id: string): readonly Effect[] {
  if (leader.intents[id] !== 'leave' || !isExcluded(leader, id)) return []
  return [id === leader.id ? startTimer(0, 'removed') : send(id, { type: 'removed', ...lastEntry(leader.log) })]
}

export const membershipGuards = { isOutside, isRemoved }
