// The numbers of stale reads and of database queries.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { CacheTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'

export function metrics(trace: Iterable<TraceEvent<CacheTrace>>): Metrics {
  const { shownOld, queries } = foldTrace(historyFold, trace)
  return { shownOld, queries }
}
