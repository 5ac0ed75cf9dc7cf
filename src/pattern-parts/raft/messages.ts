// Raft's messages (Ongaro and Ousterhout 2014, figure 2). The sender is in the event's `from`, and is repeated here
// only where the paper's message has it.

import type { Json } from '../../sim/json.ts'
import type { Redirect, Request, Response } from '../roles/leaderClient.ts'
import type { Log } from './log.ts'
import type { Entry, Snapshot } from './state.ts'
import type { Command } from './stateMachine.ts'

// ── RequestVote RPC ──

export type RequestVote = {
  readonly type: 'RequestVote'
  readonly term: number
  readonly candidateId: string
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}
export type RequestVoteResponse = {
  readonly type: 'RequestVoteResponse'
  readonly term: number
  readonly voteGranted: boolean
}

// ── AppendEntries RPC ──

/** Without entries, this is a heartbeat. */
export type AppendEntries = {
  readonly type: 'AppendEntries'
  readonly term: number
  readonly leaderId: string
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  /** The paper's `entries[]` is in two parts: the terms, and the content. */
  readonly entries: Log
  readonly commands: readonly Entry[]
  readonly leaderCommit: number
  /** Echoed in the response, which proves to the leader that it was still the leader when it sent this message. */
  readonly round?: number
}
/** What is left of AppendEntries if entries have no content, and so are never applied. */
export type BareAppendEntries = Omit<AppendEntries, 'commands' | 'leaderCommit'>
/**
 * The response to AppendEntries or InstallSnapshot. `nextIndex` is not in figure 2: it is the index of the entry that
 * the follower needs next (see `nextIndexAfter` in log.ts).
 */
export type AppendEntriesResponse = {
  readonly type: 'AppendEntriesResponse'
  readonly term: number
  readonly success: boolean
  readonly nextIndex: number
  readonly round?: number
}

// ── InstallSnapshot RPC (figure 13) ──

/**
 * `entries` holds the terms of all the entries that the snapshot replaces, so its end gives the paper's
 * `lastIncludedIndex` and `lastIncludedTerm`.
 */
export type InstallSnapshot = Omit<BareAppendEntries, 'type'> & {
  readonly type: 'InstallSnapshot'
  readonly snapshot: Snapshot
}

// ── Client interaction (§8) ──

/** The sender is the command's `client`. */
export type CommandRequest = Request<Omit<Command, 'client' | 'id'>>
export type CommandResponse = Response<{ readonly value: Json }>

// ── Membership changes (dissertation, §4.1) ──

/** A joining server announces that it is running and can be added. */
export type AddServer = { readonly type: 'AddServer' }
/** A leaving server asks the leader to confirm its removal. */
export type RemoveServer = { readonly type: 'RemoveServer' }
/**
 * The leader's confirmation that a server's removal is committed. It includes the index and term of the leader's last
 * entry, so that the receiver can recognize an outdated confirmation.
 */
export type Removed = { readonly type: 'removed'; readonly lastLogIndex: number; readonly lastLogTerm: number }

// ── Pre-Vote (dissertation, §9.6) ──

/** `term` is the term that the candidate would start. */
export type PreVote = Omit<RequestVote, 'type'> & { readonly type: 'PreVote' }
/** A granted pre-vote echoes that term, and a rejection carries the voter's own, as in etcd/raft. */
export type PreVoteResponse = Omit<RequestVoteResponse, 'type'> & { readonly type: 'PreVoteResponse' }

/** Every message that carries a term. */
export type RaftMessage<Append = BareAppendEntries> =
  RequestVote | RequestVoteResponse | Append | AppendEntriesResponse | InstallSnapshot | PreVote | PreVoteResponse

/** Every message that a `Server` sends. */
export type ServerMessage = RaftMessage<AppendEntries> | AddServer | RemoveServer | Removed | CommandResponse | Redirect
