// A fold over the trace that tracks one request in detail, the latency of recent responses, and the number of calls to
// leaves. The picture, the captions, the chart and the metrics share it.

import { type TrackedRequest, trackRequest } from '../../../pattern-parts/views/trackedRequest.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import { partsOf } from '../protocol/root.ts'
import type { ScatterGatherTrace } from '../protocol/trace.ts'

export interface RequestStats {
  readonly tracked: TrackedRequest | null
  /** The start time of each pending request, in µs. */
  readonly open: SortedMap<number>
  /** In µs, oldest first. */
  readonly latencies: readonly number[]
  readonly responses: number
  readonly slowResponses: number
  readonly firstCalls: number
  /** Hedged and retried calls. */
  readonly extraCalls: number
}

export const MAX_LATENCIES = 20

/** A response counts as slow from three times the normal latency, rounded up to a multiple of 100 ms. */
export function slowThresholdUs({ latency, serviceTime }: ScatterGatherSettings): number {
  return Math.ceil((3 * (4 * latency + serviceTime)) / 100) * 100 * US_PER_MS
}

export const requestStats = (settings: ScatterGatherSettings): TraceFold<RequestStats, ScatterGatherTrace> => ({
  start: {
    tracked: null,
    open: SortedMap.EMPTY,
    latencies: [],
    responses: 0,
    slowResponses: 0,
    firstCalls: 0,
    extraCalls: 0,
  },
  next: (before, event) => {
    const tracked = trackRequest(before.tracked, event, 'root', () => partsOf(settings))
    const stats = tracked === before.tracked ? before : { ...before, tracked }
    if (event.type === 'operation.invoked') return { ...stats, open: stats.open.set(event.id, event.t) }
    if (event.type === 'message.sent' && event.message.type === 'part')
      return event.message.attempt > 1
        ? { ...stats, extraCalls: stats.extraCalls + 1 }
        : { ...stats, firstCalls: stats.firstCalls + 1 }
    if (event.type !== 'operation.completed') return stats
    const latency = event.t - (stats.open.get(event.id) ?? event.t)
    return {
      ...stats,
      open: stats.open.delete(event.id),
      latencies: [...stats.latencies, latency].slice(-MAX_LATENCIES),
      responses: stats.responses + 1,
      slowResponses: stats.slowResponses + (latency >= slowThresholdUs(settings) ? 1 : 0),
    }
  },
})
