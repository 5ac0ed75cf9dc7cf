// Checks that no acknowledged write is lost, by looking at all the disks together.

import type { ConflictPolicy, Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { ReadsState } from '../../../sim/history/staleReads.ts'
import { missesWrite, sourcesOf } from '../../../sim/history/writes.ts'
import { EMPTY, lookUp } from '../../../sim/persistentMap.ts'
import { type Disks, disksFold } from '../../../sim/replay/diskSnapshot.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { hintRecords, isHintRecord, keyRecords } from '../protocol/context.ts'
import type { QuorumTrace } from '../protocol/trace.ts'
import { staleReadMonitor } from './history.ts'
import { nextSeenWrites, type SeenWrites, seenWritesOf } from './seenWrites.ts'

interface Durability {
  readonly history: ReadsState
  readonly disks: Disks
  /** Tracked only with version vectors. */
  readonly seen: SeenWrites
}

/**
 * Some disk must hold each acknowledged write, possibly as a hint, or a write that supersedes it. Under last write wins,
 * that is any write that may be newer. With version vectors, its writer must have seen the acknowledged write.
 */
export function ackedNotLost(conflict: ConflictPolicy) {
  const findLostWrite = conflict === 'lww' ? findLostByTimestamp : findLostByCausality
  const start: Durability = { history: staleReadMonitor.start, disks: {}, seen: {} }
  return exercisedBy(
    (_, { state }) => state.history.acknowledged !== EMPTY,
    safetyMonitor<Durability, QuorumTrace>(start, (state, event, id, violate) => {
      const history = staleReadMonitor.next(state.history, event, id)
      const disks = disksFold.next(state.disks, event, id)
      const seen = conflict === 'lww' ? state.seen : nextSeenWrites(state.seen, event, id, state.history.pending)
      if (history === state.history && disks === state.disks && seen === state.seen) return state
      const next = { history, disks, seen }
      const [acknowledgement] = affectedKeys(state, event).flatMap((key) => findLostWrite(next, key) ?? [])
      if (acknowledgement !== undefined) violate(acknowledgement, id)
      return next
    }),
  )
}

/** The keys that the event acknowledges, syncs, loses or corrupts. A hint record affects the keys that it held before. */
function affectedKeys({ history, disks }: Durability, event: TraceEvent<QuorumTrace>): readonly string[] {
  if (event.type === 'operation.completed') {
    const call = lookUp(history.pending, String(event.id))?.call
    return call?.kind === 'write' ? [call.key] : []
  }
  if (event.type !== 'disk.synced' && event.type !== 'disk.lost' && event.type !== 'disk.corrupted') return []
  const hintedIn = (record: string) => Object.keys(hintRecords.read(record, disks[event.node]?.[record]?.durable) ?? {})
  return [...new Set(event.keys.flatMap((record) => (isHintRecord(record) ? hintedIn(record) : [record])))]
}

/** Returns the id of the event that acknowledged the key's last write, if every durable version is certainly older. */
function findLostByTimestamp(state: Durability, key: string): number | undefined {
  const { acknowledged, writes } = state.history
  const last = lookUp(acknowledged, key)
  const durable = durableVersions(state, key).flatMap(({ value, op }) =>
    sourcesOf(writes, key, value === null ? [] : [JSON.stringify(value)]).filter(({ operation }) => operation === op),
  )
  return last !== undefined && missesWrite(durable, last) ? last.completed : undefined
}

/** Returns the id of the event that acknowledged a write, if no durable version is that write or descends from it. */
function findLostByCausality(state: Durability, key: string): number | undefined {
  const { frontier, byWrite } = seenWritesOf(state.seen, key)
  const durable = durableVersions(state, key).map(({ op }) => op)
  const isKept = (write: number) => durable.includes(write) || durable.some((op) => byWrite[op]?.includes(write))
  const lost = Object.keys(frontier)
    .map(Number)
    .find((write) => !isKept(write))
  return lost === undefined ? undefined : frontier[lost]
}

/** The versions of a key that would survive a crash of every node. */
export function durableVersions({ disks }: Pick<Durability, 'disks'>, key: string): Versions {
  const lists: Versions[] = []
  for (const disk of Object.values(disks))
    for (const [record, { durable, corrupted }] of Object.entries(disk)) {
      if (corrupted) continue
      const hints = hintRecords.read(record, durable)
      if (record === key) lists.push(keyRecords.read(record, durable) ?? [])
      else if (hints) lists.push(ownValue(hints, key) ?? [])
    }
  return lists.flat()
}
