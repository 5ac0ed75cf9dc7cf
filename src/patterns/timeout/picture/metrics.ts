// The time spent on abandoned calls, and the number of calls that were executed without the client knowing.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { wastedUs, workFold } from '../claims/work.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>, untilUs: number): Metrics {
  const work = foldTrace(workFold, trace)
  return { wastedMs: wastedUs(work, untilUs) / US_PER_MS, doneUnheard: work.executedAnyway }
}
