// A fold over the trace: the values in the database and in the cache, and which cache entries are stale.

import { ownValue } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { cacheFields } from '../protocol/cache.ts'
import { databaseFields } from '../protocol/database.ts'
import type { CacheTrace, Values } from '../protocol/trace.ts'

export interface Copies {
  readonly db: Values
  readonly cache: Values
  /** For each stale entry, when it became stale. */
  readonly stale: Readonly<Record<string, EventRef>>
}

/** A missing row is read, and cached, as null. */
export const isOutdated = (db: Values, key: string, value: Json | undefined) => value !== (ownValue(db, key) ?? null)

/** The value in a reply of the cache: a hit, or a stale copy for a reader that would otherwise wait. */
export function servedIn(event: TraceEvent<CacheTrace>): { readonly key: string; readonly value: Json } | null {
  if (event.type !== 'message.sent' || (event.message.type !== 'hit' && event.message.type !== 'wait')) return null
  const { key, value } = event.message
  return value === undefined ? null : { key, value }
}

export const NO_COPIES: Copies = { db: {}, cache: {}, stale: {} }

export function nextCopies(copies: Copies, event: TraceEvent<CacheTrace>, id: number): Copies {
  const { db, cache } = copies
  // A crash empties the cache, whereas the database keeps its rows on disk.
  if (event.type === 'node.crashed' && event.node === 'cache') return withStaleness(copies, db, {}, { t: event.t, id })
  if (event.type !== 'node.context') return copies
  const { rows } = databaseFields.changedBy(event)
  const { items } = cacheFields.changedBy(event)
  return rows || items ? withStaleness(copies, rows ?? db, items ?? cache, { t: event.t, id }) : copies
}

function withStaleness(before: Copies, db: Values, cache: Values, now: EventRef): Copies {
  const staleKeys = Object.keys(cache).filter((key) => isOutdated(db, key, cache[key]))
  const since = (key: string) =>
    ownValue(before.cache, key) === cache[key] ? (ownValue(before.stale, key) ?? now) : now
  return { db, cache, stale: Object.fromEntries(staleKeys.map((key) => [key, since(key)])) }
}
