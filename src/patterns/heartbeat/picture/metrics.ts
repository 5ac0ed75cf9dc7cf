// The metrics of a run: the longest detection time, and the number of false positives.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { observationsFold } from '../claims/observations.ts'
import type { HeartbeatSettings } from '../parameters.ts'

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  _untilUs: number,
  settings: HeartbeatSettings,
  variant: string,
): Metrics {
  const { detectionTimesMs, falsePositives } = foldTrace(observationsFold(settings, variant), trace)
  return {
    detectionMs: detectionTimesMs.length === 0 ? null : Math.max(...detectionTimesMs),
    falseSuspicions: falsePositives,
  }
}
