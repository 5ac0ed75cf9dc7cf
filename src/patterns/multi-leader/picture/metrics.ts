// The metric of a run: the number of updates that were saved and then lost.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { followUpdates } from '../claims/lostUpdates.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import type { MultiLeaderTrace } from '../protocol/trace.ts'

export function metrics(
  trace: Iterable<TraceEvent<MultiLeaderTrace>>,
  _untilUs: number,
  { conflict, ownRows }: MultiLeaderSettings,
): Metrics {
  return {
    savedAndForgotten: foldTrace(followUpdates(conflict, ownRows), trace).lostCount,
  }
}
