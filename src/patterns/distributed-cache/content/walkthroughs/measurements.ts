// The values that the stories quote.

import { type RunInstant, secondsSince } from '../../../../pattern-api/walkthrough.ts'
import type { Json } from '../../../../sim/json.ts'
import { US_PER_MS, US_PER_S } from '../../../../sim/time.ts'
import { openQueries } from '../../picture/history.ts'
import { cacheFields } from '../../protocol/cache.ts'
import { timers } from '../../protocol/trace.ts'

/** The cached price, or undefined if there is none. */
export function cachedPrice({ nodes }: RunInstant): Json | undefined {
  return cacheFields.of(nodes.cache).items?.price
}

export const staleReads = ({ metrics }: RunInstant) => Number(metrics.shownOld)

/** The seconds until the cached price expires. */
export function remainingTtlS({ nodes, t }: RunInstant): number {
  return Math.round(((timers.running(nodes.cache, 'expires price')?.due ?? t) - t) / US_PER_S)
}

export const queries = ({ nodes }: RunInstant) => openQueries(nodes.db)

/** How long requests kept failing after the time `ms`, in seconds. */
export function outageS(ms: number, { trace }: RunInstant): number {
  let last = ms * US_PER_MS
  for (const event of trace) if (event.type === 'operation.completed' && event.outcome === 'fail') last = event.t
  return secondsSince(ms, { t: last })
}
