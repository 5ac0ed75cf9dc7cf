// The numbers of processed, duplicated, dead-lettered and waiting messages.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { activityFold } from './activity.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>): Metrics {
  const { queue, processed, duplicates } = foldTrace(activityFold, trace)
  return { done: processed, doneAgain: duplicates, setAside: queue.setAside.length, waiting: queue.waiting.length }
}
