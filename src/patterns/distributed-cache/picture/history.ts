// A fold over the trace: the latest operations on the first price, for the captions, and the counts of reads and queries.

import type { Json } from '../../../sim/json.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Copies, isOutdated, NO_COPIES, nextCopies, servedIn } from '../claims/copies.ts'
import { cacheFields } from '../protocol/cache.ts'
import { databaseFields, KEY } from '../protocol/database.ts'
import type { CacheTrace } from '../protocol/trace.ts'

/** An operation on the cache or the database. `times` counts identical operations in a row. */
export interface Step {
  readonly by: string
  readonly action: 'query' | 'update' | 'delete' | 'set' | 'changes' | 'expires'
  readonly value: Json
  readonly times: number
  /** Set if the cache rejected the operation or never received it. */
  readonly failure: 'rejected' | 'lost' | null
}

export interface History {
  readonly copies: Copies
  /** The latest operations, oldest first. */
  readonly steps: readonly Step[]
  /** The number of stale values that the cache has served. */
  readonly shownOld: number
  readonly queries: number
  readonly hits: number
  readonly failures: number
}

/** The captions look back over this many operations. */
const MAX_STEPS = 4

export const historyFold: TraceFold<History, CacheTrace> = {
  start: { copies: NO_COPIES, steps: [], shownOld: 0, queries: 0, hits: 0, failures: 0 },
  next: (before, event, id) => {
    const copies = nextCopies(before.copies, event, id)
    const steps = stepsAfter(before, event)
    const counts = countsAfter(before, event, copies)
    if (copies === before.copies && steps === before.steps && !counts) return before
    return { ...before, ...counts, copies, steps }
  },
}

/** The counts that the event changes, or null if it changes none. */
function countsAfter(before: History, event: TraceEvent<CacheTrace>, { db }: Copies): Partial<History> | null {
  const { hits, shownOld, queries, failures } = before
  const served = servedIn(event)
  if (served) return { hits: hits + 1, shownOld: shownOld + (isOutdated(db, served.key, served.value) ? 1 : 0) }
  if (event.type === 'operation.completed') return event.outcome === 'ok' ? null : { failures: failures + 1 }
  if (event.type !== 'message.delivered') return null
  return event.message.type === 'query' ? { queries: queries + 1 } : null
}

function stepsAfter(history: History, event: TraceEvent<CacheTrace>): readonly Step[] {
  const { steps, copies } = history
  if (cacheFields.changedBy(event).refused) {
    const last = steps.at(-1)
    return last?.action === 'set' ? [...steps.slice(0, -1), { ...last, failure: 'rejected' }] : steps
  }
  if (event.type === 'timer.fired' && event.timer === `expires ${KEY}`)
    return appendStep(steps, KEY, { by: 'cache', action: 'expires' })
  // A write is listed once the database has applied it.
  if (event.type === 'message.sent' && event.message.type === 'updated')
    return appendStep(steps, event.message.key, { by: event.to, action: 'update', value: event.message.value })
  const isLost = event.type === 'message.dropped' && event.to === 'cache'
  if (event.type !== 'message.delivered' && !isLost) return steps
  const { message, from: by } = event
  const outcome = { by, failure: isLost ? 'lost' : null } as const
  switch (message.type) {
    case 'query':
      return appendStep(steps, message.key, { ...outcome, action: 'query', value: copies.db[KEY] ?? null })
    case 'delete':
      return appendStep(steps, message.key, { ...outcome, action: 'delete' })
    case 'set':
      return appendStep(steps, message.key, { ...outcome, action: 'set', value: message.value })
    case 'changes': {
      const value = message.rows[KEY]
      return value === undefined ? steps : appendStep(steps, KEY, { ...outcome, action: 'changes', value })
    }
    default:
      return steps
  }
}

function appendStep(
  steps: readonly Step[],
  key: string,
  { by, action, value = null, failure = null }: Pick<Step, 'by' | 'action'> & Partial<Step>,
): readonly Step[] {
  if (key !== KEY && !key.endsWith('*')) return steps
  const last = steps.at(-1)
  if (last?.by === by && last.action === action && last.value === value && last.failure === failure)
    return [...steps.slice(0, -1), { ...last, times: last.times + 1 }]
  return [...steps, { by, action, value, times: 1, failure }].slice(-MAX_STEPS)
}

/** The number of queries that are running or queued. */
export function openQueries(db: NodeSnapshot | undefined): number {
  const { working = 0, queue = 0 } = databaseFields.of(db)
  return working + queue
}
