// The State box of figure 2: what a Raft server knows, how it writes that to disk, and how it recovers after a restart.
import type { Json } from '../../sim/json.ts'
import type { NodeInput } from '../../sim/model.ts'
import { type ElectionSettings, type ElectionTiming, electionTiming } from '../election/timing.ts'
import { type Effect, SYNC, write } from '../node/effects.ts'
import type { HandlerResult } from '../node/reducerMachine.ts'
import { EMPTY_LOG, type Log, lastEntry, termAt, withEntry } from './log.ts'
import { type Progress, startProgress, withFollowers } from './progress.ts'
import { type Command, EMPTY_STORE, type Store } from './stateMachine.ts'

/** The part of the state that elections need. A node whose entries have no content has little else. */
export interface Voter {
  // Persistent state on all servers.
  readonly currentTerm: number
  readonly votedFor: string | null
  /** The term of each entry. The entries' content is in `Server.commands`. */
  readonly log: Log

  // Volatile state on leaders.
  /** `nextIndex` and `matchIndex`. */
  readonly progress: Progress

  // What figure 2 leaves implicit.
  readonly id: string
  /** The voting members. They include this node, except while it joins or leaves. */
  readonly members: readonly string[]
  /** The leader of this term, and the time of its last message, in ms on this node's monotonic clock. */
  readonly leader: string | null
  readonly leaderSeenAt: number
  /** Candidate only: the nodes that voted for it. */
  readonly votes: readonly string[]
  /** Leader only: the followers that have responded since the last quorum check. */
  readonly active: readonly string[]
  readonly timing: ElectionTiming
  readonly safeguards: Safeguards
}

/** The whole state of a server that replicates a state machine. */
export interface Server extends Voter {
  // Persistent state on all servers.
  /** The content of the log's entries after `compacted`. */
  readonly commands: readonly Entry[]

  // Volatile state on all servers.
  /** The last entry known to be committed. It is also `lastApplied`, because entries are applied without delay. */
  readonly commitIndex: number
  /** The state machine. */
  readonly store: Store

  // For snapshots.ts. Both fields are persistent.
  readonly snapshot: Snapshot
  /** The index of the last discarded entry. */
  readonly compacted: number

  // For ReadIndex, in clients.ts. Only the leader uses these fields.
  /** The current round of heartbeats. Each read starts a new one. */
  readonly round: number
  /** The latest round that each follower has acknowledged. */
  readonly ackedRounds: Readonly<Record<string, number>>
  /** Pending reads, each with the round that a majority must acknowledge first. */
  readonly reads: readonly PendingRead[]

  // For membership.ts.
  /** Every server, member or not. */
  readonly servers: readonly string[]
  /** The administrator's latest request, by server. */
  readonly intents: Readonly<Record<string, Intent>>

  readonly settings: ServerSettings
}

/** The content of an entry. Null is the no-op entry. */
export type Entry = Command | Configuration | null

/** A configuration entry. `change` names the server that it adds or removes: "+s6" or "−s1". */
export type Configuration = { readonly members: readonly string[]; readonly change: string }

export const isConfiguration = (entry: Entry): entry is Configuration => entry !== null && 'members' in entry

export const isCommand = (entry: Entry): entry is Command => entry !== null && !isConfiguration(entry)

/** The state that results from applying the entries up to `index`. */
export type Snapshot = { readonly index: number; readonly store: Store; readonly members: readonly string[] }

export type PendingRead = Command & { readonly round: number }

/** `ready`: the administrator wants the server to join, and it has announced itself. */
export type Intent = 'join' | 'ready' | 'leave'

/**
 * The rules that users can switch off. They are grouped in one field to keep the state small, because it
 * is copied on nearly every step.
 */
type Safeguards = {
  readonly randomizedTimeouts: boolean
  /** Whether the term, the vote and the log are written to disk. Its parameter is `votesOnDisk`. */
  readonly persistsState: boolean
  readonly upToDateOnly: boolean
  readonly preVote: boolean
  readonly checkQuorum: boolean
}

/** A safeguard is on unless the pattern has a parameter that switches it off. */
export type RaftSettings = ElectionSettings &
  Partial<Omit<Safeguards, 'persistsState'>> & { readonly votesOnDisk?: boolean; readonly spares?: number }

export type ServerSettings = RaftSettings & {
  readonly commitOnlyOwnTerm: boolean
  readonly leaderNoop: boolean
  readonly sessions: boolean
  readonly reads: 'log' | 'majority' | 'memory'
  /** The number of applied entries between two snapshots. */
  readonly snapshotEvery: number
}

/** The records on a node's disk, by key. */
export type StoredState = Pick<Voter, 'currentTerm' | 'votedFor' | 'log'> & {
  readonly snapshot: Snapshot & { readonly compacted: number }
  readonly [key: `entry ${number}`]: Entry
}

// ── Starting and restarting ──

/** A corrupted record reads as null. */
const readDisk = ({ disk }: NodeInput) => disk as { readonly [Key in keyof StoredState]?: StoredState[Key] | null }

/** Recovers the persistent state from disk. A missing or corrupted record gives the value of a first boot. */
export function startVoter(input: NodeInput<RaftSettings>): Voter {
  const { id, role, nodes, settings } = input
  const disk = readDisk(input)
  return {
    currentTerm: disk.currentTerm ?? 0,
    votedFor: disk.votedFor ?? null,
    log: disk.log ?? EMPTY_LOG,
    progress: startProgress([], EMPTY_LOG),
    id,
    members: nodes.filter((node) => node.role === role && node.member !== 'away').map((node) => node.id),
    leader: null,
    leaderSeenAt: 0,
    votes: [],
    active: [],
    timing: electionTiming(settings),
    safeguards: {
      randomizedTimeouts: settings.randomizedTimeouts !== false,
      persistsState: settings.votesOnDisk !== false,
      upToDateOnly: settings.upToDateOnly !== false,
      preVote: settings.preVote !== false,
      checkQuorum: settings.checkQuorum !== false,
    },
  }
}

/** Also recovers the snapshot and the entries' content. `commitIndex` is volatile, so it restarts from the snapshot. */
export function startServer(input: NodeInput<ServerSettings>): Server {
  const { role, nodes, settings } = input
  const disk = readDisk(input)
  const voter = startVoter(input)
  const emptySnapshot = { index: 0, store: EMPTY_STORE, members: voter.members, compacted: 0 }
  const { compacted, ...snapshot } = disk.snapshot ?? emptySnapshot
  const commands: Entry[] = []
  for (let index = compacted + 1; index <= lastEntry(voter.log).lastLogIndex; index++)
    commands.push(disk[entryKey(index)] ?? null)
  return {
    ...voter,
    members: membersIn(commands, snapshot),
    commands,
    commitIndex: snapshot.index,
    store: snapshot.store,
    snapshot,
    compacted,
    round: 0,
    ackedRounds: {},
    reads: [],
    servers: nodes.filter((node) => node.role === role).map((node) => node.id),
    intents: {},
    settings,
  }
}

// ── Stable storage ──

/**
 * Returns the effects that write and sync the records, or none if `persistsState` is off. Later effects wait for
 * the sync, so the persistent state is on disk before the server responds to an RPC, as figure 2 requires.
 */
export function persist({ safeguards }: Voter, records: Partial<StoredState>): readonly Effect[] {
  if (!safeguards.persistsState) return []
  const effects: Effect[] = []
  for (const key in records) effects.push(write(key, records[key as keyof StoredState] as Json))
  effects.push(SYNC)
  return effects
}

/** The name of the record that holds an entry's content. */
export const entryKey = (index: number) => `entry ${index}` as const

/** The content of the entries after `index`, without those that have been compacted. */
export function entriesAfter({ commands, compacted }: Server, index: number): readonly Entry[] {
  return commands.slice(Math.max(0, index - compacted))
}

/** Replaces the log, and persists the new entries. `commands` is the content of the entries after `prevLogIndex`. */
export function storeEntries(
  server: Server,
  log: Log,
  prevLogIndex: number,
  commands: readonly Entry[],
): HandlerResult<Server> {
  const records: { log: Log; [key: `entry ${number}`]: Entry } = { log }
  for (const [offset, command] of commands.entries()) {
    const index = prevLogIndex + 1 + offset
    if (termAt(server.log, index) !== termAt(log, index)) records[entryKey(index)] = command
  }
  const kept = server.commands.slice(0, Math.max(0, prevLogIndex - server.compacted))
  const added = commands.slice(Math.max(0, server.compacted - prevLogIndex))
  const all = [...kept, ...added]
  return {
    update: { log, commands: all, members: membersIn(all, server.snapshot) },
    effects: persist(server, records),
  }
}

/** Appends an entry of the current term to the leader's log. A configuration entry also changes its followers. */
export function appendEntry(leader: Server, entry: Entry): HandlerResult<Server> {
  const log = withEntry(leader.log, leader.currentTerm)
  const stored = storeEntries(leader, log, lastEntry(leader.log).lastLogIndex, [entry])
  const followers = peersOf({ id: leader.id, members: stored.update?.members ?? leader.members })
  return { ...stored, update: { ...stored.update, progress: withFollowers(leader.progress, followers, leader.log) } }
}

// ── The cluster ──

/** A server uses the latest configuration in its log, even if it is not committed (dissertation, §4.1). */
export function membersIn(commands: readonly Entry[], snapshot: Snapshot): readonly string[] {
  return commands.findLast(isConfiguration)?.members ?? snapshot.members
}

export function peersOf({ id, members }: Pick<Voter, 'id' | 'members'>): readonly string[] {
  return members.filter((member) => member !== id)
}

export function isMajority(nodes: readonly string[], { members }: Voter): boolean {
  return 2 * nodes.filter((node) => members.includes(node)).length > members.length
}
