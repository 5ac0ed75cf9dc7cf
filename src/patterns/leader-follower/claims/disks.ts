// The log of each server, followed through its disk writes. The cost of an event does not depend on the length of the log.

import { EMPTY_LOG, type Log, lastEntry } from '../../../pattern-parts/raft/log.ts'
import type { Json } from '../../../sim/json.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { Entry } from '../protocol/messages.ts'
import { entryIndex, entryRecords, LOG_KEY, logRecord } from '../protocol/records.ts'

interface Records {
  readonly log: Log
  /**
   * By log index. Appending to a sorted map changes only its last nodes, so checkpoints share nearly all of it. In a hash
   * map, the changes would be scattered.
   */
  readonly entries: SortedMap<Entry>
}

interface Disk {
  /** What the running server has: the records that it found at its start, and those that it wrote since. */
  readonly written: Records
  readonly durable: Records
}

/** By node. */
export type Disks = Readonly<Record<string, Disk>>

const NO_RECORDS: Records = { log: EMPTY_LOG, entries: SortedMap.EMPTY }
const EMPTY_DISK: Disk = { written: NO_RECORDS, durable: NO_RECORDS }

export function logOf(disks: Disks, server: string): Log {
  return disks[server]?.written.log ?? EMPTY_LOG
}

export const logLength = (disks: Disks, server: string) => lastEntry(logOf(disks, server)).lastLogIndex

/** Undefined beyond the end of the log. An entry that the disk has lost is empty. */
export function entryAt(disks: Disks, server: string, index: number): Entry | undefined {
  if (index < 1 || index > logLength(disks, server)) return undefined
  return disks[server]?.written.entries.get(index) ?? null
}

export function nextDisks(disks: Disks, event: TraceEvent<TraceTypes>): Disks {
  if (!('node' in event) || event.node === undefined) return disks
  const before = disks[event.node] ?? EMPTY_DISK
  const disk = nextDisk(before, event)
  return disk === before ? disks : { ...disks, [event.node]: disk }
}

function nextDisk(disk: Disk, event: TraceEvent<TraceTypes>): Disk {
  const { written, durable } = disk
  switch (event.type) {
    case 'disk.written':
      return { written: withRecord(written, event.key, event.value), durable }
    case 'disk.synced':
      return {
        written,
        durable: event.keys.reduce((all, key) => withRecord(all, key, recordAt(written, key)), durable),
      }
    case 'disk.lost':
    case 'disk.corrupted':
      return { written, durable: event.keys.reduce((all, key) => withRecord(all, key, null), durable) }
    case 'node.crashed':
      return { written: durable, durable }
    default:
      return disk
  }
}

function recordAt({ log, entries }: Records, key: string): Json {
  return key === LOG_KEY ? log : (entries.get(entryIndex(key)) ?? null)
}

/** Sets a record, or empties it if `value` is null. Keys that are not part of the log are ignored. */
function withRecord(records: Records, key: string, value: Json): Records {
  const { log, entries } = records
  if (key === LOG_KEY) return { log: logRecord.read(key, value) ?? EMPTY_LOG, entries }
  const index = entryIndex(key)
  return index > 0 ? { log, entries: entries.set(index, entryRecords.read(key, value) ?? null) } : records
}
