// The records on the nodes' disks. A key such as `order 3 A` holds the table, a number and the id of an order.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, write } from '../../../pattern-parts/node/effects.ts'
import type { Json } from '../../../sim/json.ts'
import { EMPTY, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'

/** The database has `order`, `outbox` and `sent`, the broker has `event`, and the consumer has `applied`. */
type Table = 'order' | 'outbox' | 'sent' | 'event' | 'applied'

export interface StoredRecord {
  readonly table: Table
  /** The sequence number in `outbox` and `sent`. In the other tables, the position, counted from 1. */
  readonly number: number
  readonly id: string
}

export const insert = (table: Table, number: number, id: string): Effect => write(`${table} ${number} ${id}`, true)

/** How far the relay has published, and how far the broker has delivered. A corrupted record reads as null. */
export const offsetRecord = diskRecords<number | null>((key) => key === 'offset')
export const deliveredRecord = diskRecords<number | null>((key) => key === 'delivered')

export function parseKey(key: string): StoredRecord | null {
  const [, table, number, id = ''] = /^(\w+) (\d+) (.*)$/.exec(key) ?? []
  return table ? { table: table as Table, number: Number(number), id } : null
}

/** The order ids in a table, by number. */
export type IdTable = SortedMap<string>

/** Corrupted records are skipped. */
export function readTable(disk: Readonly<Record<string, Json>>, table: Table): IdTable {
  const records = Object.keys(disk).flatMap((key) => (disk[key] === true && parseKey(key)) || [])
  return records.reduce<IdTable>((ids, r) => (r.table === table ? ids.set(r.number, r.id) : ids), SortedMap.EMPTY)
}

export const lastNumber = (table: SortedMap<unknown>) => table.last()?.key ?? 0

export const idSetOf = (table: IdTable) =>
  table.values().reduce<PersistentMap<true>>((ids, id) => put(ids, id, true), EMPTY)

/** The most ids that a displayed field lists, so that an event does not cost more as the run grows. */
export const MAX_SHOWN = 200

export const latestIds = (table: IdTable) => table.valuesAbove(lastNumber(table) - MAX_SHOWN, MAX_SHOWN)
