// The number of calls to leaves, and how many hedges and retries there were for every 100 first attempts.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import { requestStats } from './requestStats.ts'

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  _untilUs: number,
  settings: ScatterGatherSettings,
): Metrics {
  const { firstCalls, extraCalls } = foldTrace(requestStats(settings), trace)
  return {
    callsToLeaves: firstCalls + extraCalls,
    extraCallsPercent: firstCalls === 0 ? null : (100 * extraCalls) / firstCalls,
  }
}
