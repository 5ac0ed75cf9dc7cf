// The database stores the prices and numbers each change. In the event-driven variant, it sends each change to the
// cache. A query sees the row as it was when the query arrived, however long it takes (PostgreSQL's documentation,
// 13.2.1).
// Simplified: only the latest change of each row is kept, as in a compacted Kafka topic. A cache that catches up
// therefore skips intermediate values.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { mapValues } from '../../../pattern-parts/node/records.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import type { Json } from '../../../sim/json.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import type { CacheSettings } from '../parameters.ts'
import { type CacheTrace, type Changes, type Query, type Since, send } from './trace.ts'

/** `at` is the sequence number of the change that wrote the row. */
type Row = { readonly value: Json; readonly at: number }

const rowRecords = diskRecords<Row>()

interface Table {
  readonly rows: Readonly<Record<string, Row>>
  readonly at: number
  readonly sendsEvents: boolean
}

const INITIAL_PRICE = 10

/** The key of the first price. */
export const KEY = 'price'

/** `price`, `price2`, `price3` … */
export function keysOf(count: number): readonly string[] {
  return ids(KEY, count).map((id, at) => (at === 0 ? KEY : id))
}

export const databaseFields = shownFields((context: ServerContext<Table>) => {
  const rows = mapValues(context.data.rows, ({ value }) => value)
  return { rows, prices: Object.values(rows), at: context.data.at, ...serverFields.show(context) }
})

function changesSince({ rows, at }: Table, from: number): Changes {
  const newer = Object.entries(rows).filter(([, row]) => row.at > from)
  return { type: 'changes', from, to: at, rows: Object.fromEntries(newer.map(([key, { value }]) => [key, value])) }
}

function loadTable({ settings, variant, disk }: NodeInput<CacheSettings>): Table {
  const initial = keysOf(settings.keys).map((key): [string, Row] => [key, { value: INITIAL_PRICE, at: 1 }])
  const written = Object.entries(disk).flatMap(([key, record]): [string, Row][] => {
    const row = rowRecords.read(key, record)
    // A damaged record is null.
    return row ? [[key, row]] : []
  })
  const rows = Object.fromEntries([...initial, ...written])
  const at = Math.max(1, ...Object.values(rows).map((row) => row.at))
  return { rows, at, sendsEvents: variant === 'eventFed' && settings.events }
}

const storage: ServerLogic<Table, CacheSettings, CacheTrace> = {
  start: loadTable,
  process: (table, request) => {
    if (request.type !== 'update') return { data: table }
    const { key, value } = request
    const at = table.at + 1
    const row = { value, at }
    const updated = { ...table, at, rows: { ...table.rows, [key]: row } }
    const events = table.sendsEvents ? [send('cache', changesSince(updated, table.at))] : []
    return { data: updated, effects: [rowRecords.write(key, row), SYNC, ...events] }
  },
}

const failed = { type: 'failed' } as const

export const databaseOptions: ServerOptions<Table, CacheSettings, CacheTrace> = {
  responses: {
    query: ({ key, value = null }) => ({ type: 'row', key, value }),
    update: ({ key, value }) => ({ type: 'updated', key, value }),
  },
  errors: { query: failed, update: failed },
  logic: storage,
  extraHandlers: (accept) => ({
    query: (context, query: Received<Query>) => {
      const value = context.data.rows[query.message.key]?.value ?? null
      return accept(context, { ...query, message: { ...query.message, value } })
    },
    since: (context, { from, message }: Received<Since>) => ({
      effects: [send(from, changesSince(context.data, message.from))],
    }),
  }),
}
