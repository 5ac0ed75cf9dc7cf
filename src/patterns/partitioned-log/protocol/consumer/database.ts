// The consumers' database. Each group has its own table, and each write is flushed before it is acknowledged. A write marked
// `once` skips the records that the table already has, which makes the consumer idempotent.
// Simplified: it identifies records by partition and offset, whereas an application would use its own key.

import { diskRecords } from '../../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../../pattern-parts/node/reducerMachine.ts'
import { type FieldsOf, shownFields } from '../../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../../sim/model.ts'
import type { Received } from '../../../../sim/node.ts'
import type { Write } from '../messages.ts'
import { send } from '../trace.ts'

type Range = readonly [from: number, to: number]

/** The rows written from one partition. `again` counts the duplicates. */
type Table = {
  readonly seen: readonly Range[]
  readonly rows: number
  readonly again: number
}

const tableRecords = diskRecords<Table>()

interface DatabaseContext {
  /** By group and partition: `g1.0`. */
  readonly tables: Readonly<Record<string, Table>>
}

/** Adds a range to `seen`. `known` is the number of its offsets that were already there. */
function withRange(seen: readonly Range[], [from, to]: Range): { seen: readonly Range[]; known: number } {
  const disjoint = seen.filter(([start, end]) => end < from || start > to)
  const touching = seen.filter(([start, end]) => end >= from && start <= to)
  const known = touching.reduce((sum, [start, end]) => sum + Math.max(0, Math.min(end, to) - Math.max(start, from)), 0)
  const merged: Range = [
    Math.min(from, ...touching.map(([start]) => start)),
    Math.max(to, ...touching.map(([, end]) => end)),
  ]
  return { seen: [...disjoint, merged].sort((a, b) => a[0] - b[0]), known }
}

function store({ tables }: DatabaseContext, { message, from, fail }: Received<Write>): HandlerResult<DatabaseContext> {
  const { batch, group, partition, offset, records, once } = message
  if (fail) return { effects: [send(from, { type: 'WRITE_ACK', batch, error: 'unavailable' })] }
  const key = `${group}.${partition}`
  const table = tables[key] ?? { seen: [], rows: 0, again: 0 }
  const { seen, known } = withRange(table.seen, [offset, offset + records.length])
  const rows = table.rows + records.length - (once ? known : 0)
  const next: Table = { seen, rows, again: table.again + (once ? 0 : known) }
  return {
    update: { tables: { ...tables, [key]: next } },
    effects: [tableRecords.write(key, next), SYNC, send(from, { type: 'WRITE_ACK', batch, error: null })],
  }
}

/** A table that is corrupted on disk starts again empty. */
function tablesOn(disk: NodeInput['disk']): Record<string, Table> {
  const tables: Record<string, Table> = {}
  for (const [key, value] of Object.entries(disk)) {
    const table = tableRecords.read(key, value)
    if (table) tables[key] = table
  }
  return tables
}

export const databaseMachine = reducerMachine<DatabaseContext, Received<Write>>({
  id: 'database',
  start: ({ disk }) => ({ tables: tablesOn(disk) }),
  on: { WRITE: store },
  states: { serving: { guard: 'always', when: () => true } },
})

/** By group, the number of rows and of duplicates. */
export const databaseFields = shownFields(({ tables }: DatabaseContext) => {
  const shown: Record<string, { rows: number; again: number }> = {}
  for (const [key, { rows, again }] of Object.entries(tables)) {
    const group = key.slice(0, key.indexOf('.'))
    const sum = shown[group] ?? { rows: 0, again: 0 }
    shown[group] = { rows: sum.rows + rows, again: sum.again + again }
  }
  return shown
})

/** The rows that were stored twice, summed over the groups that these fields show. */
export function countDuplicateRows(shown: Partial<FieldsOf<typeof databaseFields>>): number {
  return Object.values(shown).reduce((sum, table) => sum + (table?.again ?? 0), 0)
}
