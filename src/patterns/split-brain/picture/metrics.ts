// The metrics of a run, from the history of its writes.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold } from '../claims/history.ts'
import type { SplitBrainTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<SplitBrainTrace>>): Metrics {
  const { counts, forgotten, leaders } = foldTrace(historyFold, trace)
  return {
    leaders: leaders.length,
    writesTaken: counts.taken + counts.stale,
    staleWritesTaken: counts.stale,
    writesRefused: counts.refused,
    salesForgotten: forgotten,
  }
}
