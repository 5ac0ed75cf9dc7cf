// Counts the results that some nodes gave. Unlike `measureDesign`, it can start anywhere in a trace.
import type { TraceEvent } from '../../sim/trace.ts'
import type { DesignTrace } from '../messages.ts'
import { isFailure, type Result, resultOf } from '../messages.ts'
import { lookupIn } from './lookups.ts'
import type { FailureCount } from './measurements.ts'

interface ResultTally {
  /** A server's replies, or a client's completed requests. */
  readonly total: number
  /** Null if no lookup was answered. */
  readonly hitPercent: number | null
  /** The expired entries that a CDN served. */
  readonly stale: number
  /** Most frequent first. */
  readonly failures: readonly FailureCount[]
}

export function tallyResults(events: Iterable<TraceEvent<DesignTrace>>, nodes: readonly string[]): ResultTally {
  const counts = { total: 0, done: 0, degraded: 0, hit: 0, miss: 0, stale: 0 }
  const failures = new Map<string, FailureCount>()
  for (const event of events) {
    const result = resultIn(event, nodes)
    if (result === null) continue
    counts.total += 1
    if (isFailure(result)) {
      const key = `${result.cause} ${result.at} ${result.caller}`
      failures.set(key, { ...result, count: (failures.get(key)?.count ?? 0) + 1 })
    } else counts[(event.type === 'message.sent' && lookupIn(event.message)) || result] += 1
  }
  const { total, hit, miss, stale } = counts
  return {
    total,
    hitPercent: hit + miss + stale === 0 ? null : (100 * hit) / (hit + miss + stale),
    stale,
    failures: [...failures.values()].sort((a, b) => b.count - a.count),
  }
}

function resultIn(event: TraceEvent<DesignTrace>, nodes: readonly string[]): Result | null {
  if (event.type === 'operation.completed' && nodes.includes(event.client)) return event.value
  if (event.type !== 'message.sent' || !nodes.includes(event.from)) return null
  const message = event.message
  return 'job' in message && message.type !== 'health' && message.type !== 'cancelled' ? resultOf(message) : null
}
