// A node's disk: records by key, written to a buffer, durable once synced. Pure functions over plain values.
// This is a simplification of a file system: a record is written whole or not at all, unless it says of itself that it is
// bytes (`0x…`), which reach the disk one after the other.
import { countIn, EMPTY, entriesIn, lookUp, type PersistentMap, put, without } from '../persistentMap.ts'
import type { Json } from '../run.ts'

interface DiskRecord {
  readonly value: Json
  /** What a crash would leave; absent when nothing of this key ever reached the disk. */
  readonly durable?: Json
  /** Counts the keys in the order in which they were first written. */
  readonly place: number
}

/** Writing and forcing touch what changes only: a disk may hold thousands of records. */
export interface Disk {
  readonly records: PersistentMap<DiskRecord>
  /** Places of the keys that are in the buffer. */
  readonly unsynced: PersistentMap<number>
  readonly places: number
}

export const BLANK: Disk = { records: EMPTY, unsynced: EMPTY, places: 0 }

export function written(disk: Disk, key: string, value: Json): Disk {
  const { place = disk.places, durable } = lookUp(disk.records, key) ?? {}
  const record = durable === undefined ? { value, place } : { value, place, durable }
  return {
    records: put(disk.records, key, record),
    unsynced: put(disk.unsynced, key, place),
    places: Math.max(disk.places, place + 1),
  }
}

export function erased(disk: Disk, key: string): Disk {
  return { ...disk, records: without(disk.records, key), unsynced: without(disk.unsynced, key) }
}

/** How many records there are. */
export function sizeOf({ records }: Disk): number {
  return countIn(records)
}

export function isSynced({ unsynced }: Disk): boolean {
  return countIn(unsynced) === 0
}

export function unsyncedKeys({ unsynced }: Disk): string[] {
  return [...entriesIn(unsynced)].sort((a, b) => a[1] - b[1]).map(([key]) => key)
}

export function synced(disk: Disk): Disk {
  return settled(disk, ({ value }) => value)
}

/** What a crash leaves. */
export function afterCrash(disk: Disk): Disk {
  return settled(disk, ({ durable }) => durable)
}

// What was in the buffer is durable with the value that is left of it, if any; of the others value and durable are one.
function settled(disk: Disk, left: (record: DiskRecord) => Json | undefined): Disk {
  let { records } = disk
  for (const [key] of entriesIn(disk.unsynced)) {
    const record = lookUp(records, key) as DiskRecord
    const value = left(record)
    records =
      value === undefined ? without(records, key) : put(records, key, { value, durable: value, place: record.place })
  }
  return { records, unsynced: EMPTY, places: disk.places }
}

interface Arrived {
  readonly key: string
  readonly value: string
  readonly isWhole: boolean
}

/**
 * What has reached the disk of a forced write of which this share (0 … 1) is done. Bytes do so in order: of the record that is
 * on its way the rest is zeros, as in a file that has its new length before its new content.
 */
export function arrived(disk: Disk, share: number): readonly Arrived[] {
  const forced = unsyncedKeys(disk).flatMap((key) => {
    const value = lookUp(disk.records, key)?.value
    return isBytes(value) ? [{ key, value }] : []
  })
  const sizeOfAll = forced.reduce((sum, { value }) => sum + value.length - 2, 0)
  let left = 2 * Math.floor((share * sizeOfAll) / 2)
  const there = []
  for (const { key, value } of forced) {
    if (left <= 0) break
    const size = value.length - 2
    there.push({ key, value: value.slice(0, 2 + left).padEnd(value.length, '0'), isWhole: left >= size })
    left -= size
  }
  return there
}

/** The value of this key is durable, though others still wait in the buffer. */
export function kept(disk: Disk, key: string, value: Json): Disk {
  const { place = disk.places } = lookUp(disk.records, key) ?? {}
  return { ...disk, records: put(disk.records, key, { value, durable: value, place }) }
}

const isBytes = (value: Json | undefined): value is string =>
  typeof value === 'string' && /^0x(?:[\da-f]{2})+$/.test(value)

/** Everything durable is gone; what still waits in the buffer is not. Tells which keys lost something. */
export function wiped(disk: Disk): { readonly disk: Disk; readonly keys: readonly string[] } {
  let records: Disk['records'] = EMPTY
  for (const [key, place] of entriesIn(disk.unsynced)) {
    records = put(records, key, { value: (lookUp(disk.records, key) as DiskRecord).value, place })
  }
  return { disk: { ...disk, records }, keys: durable(disk).map(([key]) => key) }
}

/** Damages the durable record that was written first, as a flipped bit would; null where nothing is durable. */
export function corrupted(disk: Disk): { readonly disk: Disk; readonly key: string } | null {
  const [first] = durable(disk)
  if (!first) return null
  const [key, { value, durable: whole, place }] = first
  const damaged = damage(whole as Json)
  const isForced = lookUp(disk.unsynced, key) === undefined
  const record = { value: isForced ? damaged : value, durable: damaged, place }
  return { disk: { ...disk, records: put(disk.records, key, record) }, key }
}

function durable(disk: Disk) {
  return inOrder(disk).filter(([, record]) => record.durable !== undefined)
}

function inOrder({ records }: Disk) {
  return [...entriesIn(records)].sort((a, b) => a[1].place - b[1].place)
}

/** What a machine finds on its disk when it starts. */
export function contents(disk: Disk): Record<string, Json> {
  return Object.fromEntries(inOrder(disk).map(([key, record]) => [key, record.value]))
}

function damage(value: Json): Json {
  if (typeof value === 'number') return Number.isInteger(value) ? value ^ 1 : 0
  if (isBytes(value)) return value.slice(0, -1) + (Number.parseInt(value.slice(-1), 16) ^ 1).toString(16)
  if (typeof value === 'string') return [...value].reverse().join('')
  if (typeof value === 'boolean') return !value
  return null
}
