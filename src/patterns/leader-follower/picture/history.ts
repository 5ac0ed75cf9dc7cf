// A fold over the trace that follows each server's log, and the writes that were acknowledged or lost. The captions, the
// metrics and the picture all use it.
import type { Log } from '../../../pattern-parts/raft/log.ts'
import { EMPTY, entriesIn, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { NodeContext } from '../../../sim/trace.ts'
import { type Disks, entryAt, logLength, logOf, nextDisks } from '../claims/disks.ts'
import { formatEntry, serverFields } from '../protocol/context.ts'
import { entryIndex } from '../protocol/records.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'

interface Replica {
  readonly term: number
  readonly applied: number
  /** The highest value that `applied` has ever had. */
  readonly maxApplied: number
}

export interface AcknowledgedWrite {
  readonly call: number
  readonly index: number
  readonly term: number
  /** As `formatEntry` writes it. */
  readonly entry: string
}

export interface History {
  readonly disks: Disks
  readonly servers: Readonly<Record<string, Replica>>
  /** The leader with the highest epoch. */
  readonly leader: string
  /** By operation id, the acknowledgements that have reached the client. It ignores them if it has timed out. */
  readonly delivered: SortedMap<AcknowledgedWrite>
  readonly acknowledged: PersistentMap<AcknowledgedWrite>
  /** By operation id, the acknowledged writes that the leader does not have. */
  readonly lost: SortedMap<AcknowledgedWrite>
  /** By index, when each entry was appended to the leader's log (µs). */
  readonly appendedAt: SortedMap<number>
  readonly maxLagUs: number
}

const NEW_REPLICA: Replica = { term: 0, applied: 0, maxApplied: 0 }

export const replicaOf = ({ servers }: History, id: string) => servers[id] ?? NEW_REPLICA

/** The write in a formatted entry, such as "x=7". It is empty for the entry that starts an epoch. */
export const writeIn = (entry: string) => entry.slice(entry.indexOf(' ') + 1)

const keyOf = (index: number, entry: string) => `${index} ${entry}`

/** Undefined beyond the end of the server's log. */
function formattedEntryAt({ disks }: History, server: string, index: number): string | undefined {
  const entry = entryAt(disks, server, index)
  return entry === undefined ? undefined : formatEntry(logOf(disks, server), index, entry)
}

export const hasWrite = (history: History, server: string, { index, entry }: AcknowledgedWrite) =>
  formattedEntryAt(history, server, index) === entry

export const historyFold: TraceFold<History, ReplicationTrace> = {
  start: {
    disks: {},
    servers: {},
    leader: 'leader',
    delivered: SortedMap.EMPTY,
    acknowledged: EMPTY,
    lost: SortedMap.EMPTY,
    appendedAt: SortedMap.EMPTY,
    maxLagUs: 0,
  },
  next: (previous, event) => {
    const disks = nextDisks(previous.disks, event)
    const history = disks === previous.disks ? previous : { ...previous, disks }
    if (event.type === 'node.state' && event.state === 'leader' && event.previous === 'follower')
      return recordPromotion(history, event.node, event.t)
    if (
      event.type === 'disk.written' &&
      event.node === history.leader &&
      entryIndex(event.key) > history.appendedAt.size
    )
      return { ...history, appendedAt: history.appendedAt.set(entryIndex(event.key), event.t) }
    if (event.type === 'message.delivered' && event.message.type === 'saved') {
      const { call, at, entry } = event.message
      return {
        ...history,
        delivered: history.delivered.set(call, { call, index: at.lastLogIndex, term: at.lastLogTerm, entry }),
      }
    }
    if (event.type === 'operation.completed' && event.outcome === 'ok') return recordAcknowledgement(history, event.id)
    return event.type === 'node.context' ? recordProgress(history, event) : history
  },
}

function recordAcknowledgement(history: History, call: number): History {
  const write = history.delivered.get(call)
  if (!write) return history
  return {
    ...history,
    delivered: history.delivered.delete(call),
    acknowledged: put(history.acknowledged, keyOf(write.index, write.entry), write),
    lost: hasWrite(history, history.leader, write) ? history.lost : history.lost.set(call, write),
  }
}

function recordPromotion(history: History, leader: string, t: number): History {
  const { term, maxApplied } = replicaOf(history, leader)
  if (term < replicaOf(history, history.leader).term) return history
  const missing = entriesIn(history.acknowledged).filter(([, write]) => !hasWrite(history, leader, write))
  const lost = missing.reduce<History['lost']>((all, [, write]) => all.set(write.call, write), SortedMap.EMPTY)
  let appendedAt: History['appendedAt'] = SortedMap.EMPTY
  // The last entry is the empty one that the new leader has just appended.
  const length = logLength(history.disks, leader)
  for (let index = 1; index <= length; index++)
    appendedAt = appendedAt.set(index, index < length ? (history.appendedAt.get(index) ?? t) : t)
  const lagUs = t - (history.appendedAt.get(maxApplied + 1) ?? t)
  return { ...history, leader, lost, appendedAt, maxLagUs: Math.max(history.maxLagUs, lagUs) }
}

function recordProgress(history: History, event: NodeContext): History {
  const { node, t } = event
  const { term, applied } = serverFields.changedBy(event)
  // A server's first `node.context` event lists all its fields. The monitor has a `term` too, but no `applied`.
  const isServer = history.servers[node] !== undefined || applied !== undefined
  if (!isServer || (term === undefined && applied === undefined)) return history
  const before = replicaOf(history, node)
  const maxApplied = Math.max(before.maxApplied, applied ?? 0)
  const replica = { term: term ?? before.term, applied: applied ?? before.applied, maxApplied }
  const hasAdvanced = node !== history.leader && maxApplied > before.maxApplied
  const lagUs = hasAdvanced ? t - (history.appendedAt.get(before.maxApplied + 1) ?? t) : 0
  return { ...history, servers: { ...history.servers, [node]: replica }, maxLagUs: Math.max(history.maxLagUs, lagUs) }
}

/** The indexes of the empty entries that start the epochs. The first epoch has none. */
export function epochStartsOf(terms: Log): number[] {
  return terms.flatMap(({ term }, position) => (term > 1 ? (terms[position - 1]?.lastIndex ?? 0) + 1 : []))
}

/** The length of a server's log as the picture shows it, without its empty entries. */
export function countWrites({ disks }: History, server: string): number {
  return logLength(disks, server) - epochStartsOf(logOf(disks, server)).length
}
