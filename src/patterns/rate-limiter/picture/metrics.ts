// The numbers of admitted and rejected requests, and the most that were admitted within one window.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { decisionsFold } from '../claims/decisions.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>, windowUs: number): Metrics {
  const { admitted, rejected, peak } = foldTrace(decisionsFold(windowUs), trace)
  return { passed: admitted, refused: rejected, passedMost: peak }
}
