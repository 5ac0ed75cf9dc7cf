// A node's log: the latest record of each transaction, in numbered slots on the disk. A slot is reused once its transaction
// has finished and the log is full. Only the highest overwritten ids are remembered.
// Simplified: a record replaces the previous one of its transaction (prepared, then committed), as if the log were compacted
// immediately. Real logs are append-only, and are truncated at checkpoints.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import type { Json } from '../../../sim/json.ts'
import { merge } from '../../../sim/merge.ts'

/** The duration of a forced write, which is long enough to be visible. */
export const SYNC_MS = 5

/** The log reuses the slots of finished transactions once it holds this many records. */
const CAPACITY = 12

export type LogRecord = {
  readonly tx: number
  readonly record: string
  /** The highest transaction id whose record has been overwritten. */
  readonly past: number
  /** In the coordinator's log: the client's operation id, and the highest one whose record has been overwritten. */
  readonly op?: number
  readonly pastOp?: number
}

export type Log<R extends LogRecord> = readonly (R & { readonly slot: number })[]

export const keyOf = (slot: number) => `log ${slot}`

export const isLogKey = (key: string) => key.startsWith('log ')

export const logRecords = diskRecords<LogRecord>(isLogKey)

/** Reads the log from a disk, skipping corrupted records. */
export function readLog<R extends LogRecord>(disk: Readonly<Record<string, Json>>): Log<R> {
  return Object.keys(disk).flatMap((key) => {
    const value = logRecords.read(key, disk[key])
    const isRecord = typeof value?.tx === 'number' && typeof value.past === 'number'
    return isRecord ? [{ ...(value as R), slot: Number(key.slice(4)) }] : []
  })
}

export const recordOf = <R extends LogRecord>(log: Log<R>, tx: number) => log.find((record) => record.tx === tx)

/** A transaction up to this id that is missing from the log may have been decided and forgotten. */
export const highestOverwrittenTx = (log: Log<LogRecord>) => Math.max(0, ...log.map(({ past }) => past))

export const highestOverwrittenOp = (log: Log<LogRecord>) => Math.max(0, ...log.map(({ pastOp = 0 }) => pastOp))

/** Adds the record to a node's log, and writes it to the disk. The write is not forced. */
export function append<R extends LogRecord>(
  log: Log<R>,
  fields: Omit<R, 'past' | 'pastOp'>,
  isFinished: (record: R) => boolean,
): { readonly update: { readonly log: Log<R> }; readonly effects: readonly Effect[] } {
  const previous = recordOf(log, fields.tx)
  const [oldest] = log.length < CAPACITY ? [] : log.filter(isFinished).sort((a, b) => a.tx - b.tx)
  const slot = (previous ?? oldest)?.slot ?? Math.max(0, ...log.map((entry) => entry.slot)) + 1
  const past = previous ? previous.past : Math.max(highestOverwrittenTx(log), oldest?.tx ?? 0)
  const pastOp = previous ? (previous.pastOp ?? 0) : Math.max(highestOverwrittenOp(log), oldest?.op ?? 0)
  const record = merge(fields, pastOp > 0 ? { past, pastOp } : { past }) as R
  const others = log.filter((entry) => entry.slot !== slot)
  return { update: { log: [...others, merge(record, { slot })] }, effects: [logRecords.write(keyOf(slot), record)] }
}
