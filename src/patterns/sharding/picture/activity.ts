// A fold over the trace: the announced placement, where each key is stored, and the keys that moved or were not served.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { ShardingSettings } from '../parameters.ts'
import { initialKeys, initialPlacement, VIEW_KEY } from '../protocol/cluster.ts'
import { ownerOf, type Placement } from '../protocol/placement.ts'
import type { ShardingTrace } from '../protocol/trace.ts'
import { isNotFound } from './metrics.ts'

export interface Activity {
  readonly initial: Placement
  /** The latest placement that the coordinator has announced. */
  readonly target: Placement
  /** Each shard's keys. One that leaves frees its place, so that the others stay still. */
  readonly places: Readonly<Record<string, readonly (string | null)[]>>
  /** The keys that have reached another shard. */
  readonly moved: readonly string[]
  /** The requests that failed, timed out or did not find their key. */
  readonly failures: number
}

export function activityFold(settings: ShardingSettings, variant: string): TraceFold<Activity, ShardingTrace> {
  const initial = initialPlacement(settings, variant)
  const keysOf = (shard: string) => initialKeys(settings).filter((key) => ownerOf(initial, key) === shard)
  const places = Object.fromEntries(initial.shards.map((shard) => [shard, keysOf(shard)]))
  return { start: { initial, target: initial, places, moved: [], failures: 0 }, next }
}

function next(activity: Activity, event: TraceEvent<ShardingTrace>): Activity {
  if (event.type === 'operation.completed')
    return event.outcome !== 'ok' || isNotFound(event) ? { ...activity, failures: activity.failures + 1 } : activity
  if (event.type === 'message.sent' && event.message.type === 'view')
    return { ...activity, target: event.message.next ?? event.message.now }
  if (event.type === 'message.delivered' && event.message.type === 'entry')
    return { ...activity, moved: [...new Set([...activity.moved, event.message.key])] }
  if (event.type === 'disk.erased') {
    const keys = activity.places[event.node] ?? []
    const kept = keys.map((key) => (key !== null && event.keys.includes(key) ? null : key))
    return { ...activity, places: withKey(activity.places, event.node, kept) }
  }
  if (event.type !== 'disk.written' || event.key === VIEW_KEY) return activity
  const keys = activity.places[event.node] ?? []
  if (keys.includes(event.key)) return activity
  const filled = keys.toSpliced([...keys, null].indexOf(null), 1, event.key)
  return { ...activity, places: withKey(activity.places, event.node, filled) }
}
