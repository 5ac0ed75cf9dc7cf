// The log of a replicated database. Positions count from 1, and each entry is the disk record "entry POSITION".
import type { NodeInput } from '../../sim/model.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { type Entry, type Fetch, nameOf, type Subject } from '../messages.ts'

export interface WriteLog {
  readonly entries: SortedMap<Entry>
  /** The position of a write, under its `writeName` and, if it has an idempotency key, under its `keyName`. */
  readonly positions: PersistentMap<number>
}

/** A node writes this record whenever it starts to act as the primary. Its value is the length of its log. */
export const TAKEOVER_RECORD = 'takeover'

const EMPTY_LOG: WriteLog = { entries: SortedMap.EMPTY, positions: EMPTY }

type Write = Pick<Subject, 'request' | 'path' | 'idempotencyKey'>
const writeName = ({ request, path }: Write): string => `${request}/${path}`
const keyName = (write: Write): string => `${writeName(write)}/${write.idempotencyKey}`

export function withEntry({ entries, positions }: WriteLog, entry: Entry): WriteLog {
  const position = entries.size + 1
  const named = put(positions, writeName(entry), position)
  return {
    entries: entries.set(position, entry),
    positions: entry.idempotencyKey === null ? named : put(named, keyName(entry), position),
  }
}

/** The log ends before the first record that is missing or damaged. */
export function readLog({ disk }: NodeInput): WriteLog {
  let log = EMPTY_LOG
  for (;;) {
    const entry = disk[nameOf('entry', log.entries.size + 1)] as Entry | null | undefined
    if (!entry) return log
    log = withEntry(log, entry)
  }
}

export function truncate({ entries }: WriteLog, length: number): WriteLog {
  return entries.valuesAbove(0, length).reduce(withEntry, EMPTY_LOG)
}

/** Returns the position of the write that had the same idempotency key, if there is one. */
export function findByKey({ positions }: WriteLog, write: Write): number | undefined {
  return write.idempotencyKey === null ? undefined : lookUp(positions, keyName(write))
}

export const entryId = (epoch: number, position: number): string => `${epoch}:${position}`

export function createEntry({ entries, positions }: WriteLog, write: Subject, epoch: number): Entry {
  const { request, path, key, idempotencyKey } = write
  const earlier = entries.get(lookUp(positions, writeName(write)) ?? 0)
  return { request, path, key, idempotencyKey, epoch, first: earlier?.first ?? entryId(epoch, entries.size + 1) }
}

export const epochAt = ({ entries }: WriteLog, position: number): number => entries.get(position)?.epoch ?? 0

/**
 * Returns how many entries a standby may keep. Two logs that agree on the epoch at a position are the same up to there
 * (Raft, section 5.3). Otherwise, the standby drops at least one entry and asks again, which has the effect of `pg_rewind`.
 */
export function sharedLength(log: WriteLog, { position, lastEpoch }: Fetch): number {
  if (position === 0 || (position <= log.entries.size && epochAt(log, position) === lastEpoch)) return position
  let length = Math.min(position - 1, log.entries.size)
  while (length > 0 && epochAt(log, length) > lastEpoch) length -= 1
  return length
}
