// A database with a pool of connections. A query holds a connection until it finishes. After the schema migration
// `renameColumn`, payments fail, because they read the orders table and still use the column's old name.
// Simplified: queries take no locks, and databases share no processor or disk.
import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import type { ServerLogic, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import type { DatabaseSettings } from '../parameters.ts'
import type { DatabaseTrace, Query } from './trace.ts'

interface Schema {
  readonly isRenamed: boolean
}

const schema: ServerLogic<Schema, DatabaseSettings, DatabaseTrace> = {
  start: { isRenamed: false },
  process: (data, { kind }: Query) => ({ data, fails: data.isRenamed && kind === 'payment', fields: { kind } }),
  onAction: () => ({ isRenamed: true }),
}

export const databaseOptions: ServerOptions<Schema, DatabaseSettings, DatabaseTrace> = {
  logic: schema,
  durationMs: (settings, random, { kind }: Query) =>
    workMs(kind === 'report' ? settings.reportTime : settings.serviceTime, random, settings),
  responses: { query: { type: 'rows' } },
  errors: { query: { type: 'error' } },
}
