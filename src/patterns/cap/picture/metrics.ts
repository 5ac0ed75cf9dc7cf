// The metrics of a run: the number of wrong responses, and the true balance.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold } from '../claims/history.ts'
import { atmsOf, type CapSettings } from '../parameters.ts'
import type { CapTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<CapTrace>>, _untilUs: number, settings: CapSettings): Metrics {
  const { wrong, trueBalance } = foldTrace(historyFold(atmsOf(settings)), trace)
  return { wrongAnswers: wrong, trueBalance }
}
