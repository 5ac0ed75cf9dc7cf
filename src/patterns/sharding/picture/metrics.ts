// The share of keys that moved, the share that theory predicts, and the imbalance between shards.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { ShardingSettings } from '../parameters.ts'
import { initialKeys, initialPlacement, VIEW_KEY } from '../protocol/cluster.ts'
import { expectedMovedShare } from '../protocol/placement.ts'
import { shardFields } from '../protocol/shard.ts'
import type { ShardingTrace } from '../protocol/trace.ts'

/** True if the event completes a read that found no such key. */
export function isNotFound(event: TraceEvent<ShardingTrace>): boolean {
  return event.type === 'operation.completed' && event.outcome === 'ok' && event.value === null
}

export function metrics(
  trace: Iterable<TraceEvent<ShardingTrace>>,
  _: number,
  settings: ShardingSettings,
  variant: string,
): Metrics {
  const moved = new Set<string>()
  const stored = new Set(initialKeys(settings))
  const keyCounts = new Map<string, number>()
  let notFound: number = 0
  let expected: number | null = null
  for (const event of trace) {
    // A shard only erases keys that it has migrated.
    if (event.type === 'disk.erased') for (const key of event.keys) moved.add(key)
    const { keys } = shardFields.changedBy(event)
    if (event.type === 'node.context' && keys !== undefined) keyCounts.set(event.node, keys)
    if (event.type === 'disk.written' && event.key !== VIEW_KEY) stored.add(event.key)
    if (event.type === 'node.away') keyCounts.delete(event.node)
    if (isNotFound(event)) notFound += 1
    if (event.type === 'message.sent' && event.message.type === 'view') {
      const { next, now } = event.message
      expected = expectedMovedShare(initialPlacement(settings, variant), next ?? now)
    }
  }
  const counts = [...keyCounts.values()]
  const average = counts.reduce((sum, count) => sum + count, 0) / counts.length
  return {
    movedPercent: (100 * moved.size) / stored.size,
    movedOnAveragePercent: expected === null ? null : 100 * expected,
    imbalance: average > 0 ? Math.max(...counts) / average : null,
    notFound,
  }
}
