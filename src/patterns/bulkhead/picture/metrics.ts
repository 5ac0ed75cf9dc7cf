// The numbers of completed and rejected requests for each service.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { poolUsageFold } from './poolUsage.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>): Metrics {
  const { a, b } = foldTrace(poolUsageFold, trace)
  return { endedA: a.completed, refusedA: a.rejected, endedB: b.completed, refusedB: b.rejected }
}
