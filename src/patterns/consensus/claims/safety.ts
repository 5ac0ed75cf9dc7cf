// Monitors for Raft's safety properties (Ongaro and Ousterhout 2014, figure 3). Election Safety is in
// oneLeaderPerTerm.ts, which the leader-election pattern shares.
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import {
  EMPTY_SERVER_LOG,
  entryAt,
  firstDifference,
  logLength,
  nextServerLogs,
  type ServerLog,
  type ServerLogs,
  termOf,
} from './serverLogs.ts'

type Violate = (...evidence: readonly number[]) => void

/** A change in one server's log, term or role. `memory` is what the monitor has recorded so far. */
interface Change<Memory> {
  readonly node: string
  readonly before: ServerLog | undefined
  readonly after: ServerLog
  readonly memory: Memory
  readonly id: number
}

interface MonitorState<Memory> {
  readonly logs: ServerLogs
  readonly memory: Memory
}

/** The claim counts as not tested until `isTested` returns true. */
function logMonitor<Memory>(
  start: Memory,
  check: (change: Change<Memory>, violate: Violate) => Memory,
  isTested: (state: MonitorState<Memory>) => boolean,
): Monitor<unknown> {
  return exercisedBy(
    (event, { state }) => event.type.startsWith('node.') && isTested(state),
    safetyMonitor<MonitorState<Memory>>({ logs: {}, memory: start }, (state, event, id, violate) => {
      const logs = nextServerLogs(state.logs, event)
      if (logs === state.logs || !('node' in event) || event.node === undefined) return state
      const { node } = event
      const change = { node, before: state.logs[node], after: logs[node] as ServerLog, memory: state.memory, id }
      return { logs, memory: check(change, violate) }
    }),
  )
}

const countServers = (logs: ServerLogs, matches: (server: ServerLog) => boolean) =>
  Object.values(logs).filter(matches).length

interface Observation {
  readonly value: string
  readonly id: number
}

type Seen = PersistentMap<Observation>

/** Records the first value seen for a key, and reports a violation if a later one differs. */
function expectSameValue(seen: Seen, key: string, value: string, id: number, violate: Violate): Seen {
  const first = lookUp(seen, key)
  if (first && first.value !== value) violate(first.id, id)
  return first ? seen : put(seen, key, { value, id })
}

interface LeaderLog {
  readonly log: ServerLog
  readonly id: number
}

/** "A leader never overwrites or deletes entries in its log; it only appends new entries." */
export const leaderAppendOnly = logMonitor<Readonly<Record<string, LeaderLog>>>(
  {},
  ({ node, after, memory, id }, violate) => {
    if (!after.isLeader) return memory
    const leadership = `${node} ${after.term}`
    const before = memory[leadership]
    if (before?.log.log === after.log) return memory
    if (before && firstDifference(before.log, after) !== null) violate(before.id, id)
    return { ...memory, [leadership]: { log: after, id } }
  },
  ({ logs }) => countServers(logs, (server) => server.isLeader && logLength(server) > 0) > 0,
)

/**
 * "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given
 * index": by induction, it is enough that an index and a term determine the entry and the term of the previous one.
 */
export const logMatching = logMonitor<Seen>(
  EMPTY,
  ({ before = EMPTY_SERVER_LOG, after, memory, id }, violate) => {
    if (before.log === after.log) return memory
    let seen = memory
    for (let position = firstDifference(after, before) ?? logLength(after); position < logLength(after); position++) {
      const entry = entryAt(after, position) as string
      seen = expectSameValue(seen, `${position} ${termOf(entry)}`, entry, id, violate)
      const previous = position === 0 ? '0' : entryAt(after, position - 1)
      if (previous)
        seen = expectSameValue(seen, `before ${position} ${termOf(entry)}`, String(termOf(previous)), id, violate)
    }
    return seen
  },
  ({ logs }) => countServers(logs, (server) => logLength(server) > 0) > 1,
)

/** "If a server has applied a log entry at a given index, no other server will ever apply a different one for it." */
export const stateMachineSafety = logMonitor<Seen>(
  EMPTY,
  ({ before = EMPTY_SERVER_LOG, after, memory, id }, violate) => {
    let seen = memory
    // A restarted server applies its entries again. Entries that arrive in a snapshot are never applied.
    const from = after.committed < before.committed ? 0 : before.committed
    for (let position = Math.max(from, after.compacted); position < after.committed; position++) {
      const entry = entryAt(after, position)
      if (entry) seen = expectSameValue(seen, String(position), entry, id, violate)
    }
    return seen
  },
  ({ logs }) => countServers(logs, (server) => server.committed > 0) > 1,
)

interface Committed extends Observation {
  readonly position: number
  readonly term: number
  readonly previous: Committed | null
}

interface Completeness {
  /** Committed entries, with the term that first committed each, in a list linked from its end. */
  readonly committed: Committed | null
  /** Entries committed at a position where another one already was, which takes two leaders in one term. */
  readonly conflicting: readonly Committed[]
  /** The logs with which leaders were elected. */
  readonly elected: readonly LeaderLog[]
  /** True once a leader was elected in a later term than a committed entry. */
  readonly isTested: boolean
}

/** Returns the committed entries from `position` on, in log order. */
function committedFrom(position: number, last: Committed | null): Committed[] {
  const entries: Committed[] = []
  for (let entry = last; entry && entry.position >= position; entry = entry.previous) entries.push(entry)
  return entries.reverse()
}

const lacks = (log: ServerLog, { position, value, term }: Committed) =>
  term < log.term && position >= log.compacted && entryAt(log, position) !== value

function afterElection(memory: Completeness, leader: LeaderLog, violate: Violate): Completeness {
  const { committed, conflicting } = memory
  const lost = [...committedFrom(leader.log.compacted, committed), ...conflicting].find((entry) =>
    lacks(leader.log, entry),
  )
  if (lost) violate(lost.id, leader.id)
  const isTested = memory.isTested || (committed !== null && committed.term < leader.log.term)
  return { ...memory, elected: [...memory.elected, leader], isTested }
}

/** Only leaders decide what is committed; followers learn it from them. */
function afterCommit(
  { before = EMPTY_SERVER_LOG, after, memory, id }: Change<Completeness>,
  violate: Violate,
): Completeness {
  let { committed, conflicting } = memory
  const earlier = committedFrom(before.committed, committed)
  for (let position = before.committed; position < after.committed; position++) {
    const value = entryAt(after, position) as string
    const first = earlier[position - before.committed]
    if (first?.value === value) continue
    const entry: Committed = { position, value, term: after.term, id, previous: committed }
    const leader = memory.elected.find(({ log }) => lacks(log, entry))
    if (leader) violate(id, leader.id)
    if (first) conflicting = [...conflicting, entry]
    else committed = entry
  }
  return { ...memory, committed, conflicting }
}

/** "If an entry is committed in a given term, then it will be present in the logs of the leaders for all higher terms." */
export const leaderCompleteness = logMonitor<Completeness>(
  { committed: null, conflicting: [], elected: [], isTested: false },
  (change, violate) => {
    const { before = EMPTY_SERVER_LOG, after, memory, id } = change
    if (after.isLeader && !before.isLeader) return afterElection(memory, { log: after, id }, violate)
    return after.isLeader && after.committed > before.committed ? afterCommit(change, violate) : memory
  },
  ({ memory }) => memory.isTested,
)
