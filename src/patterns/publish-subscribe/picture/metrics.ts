// The numbers of processed, repeated and missing messages, summed over all receivers.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { deliveriesFold } from '../claims/deliveries.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>, variant: string): Metrics {
  const { receivers } = foldTrace(deliveriesFold(variant), trace)
  const sum = (of: (receiver: (typeof receivers)[string]) => number) =>
    Object.values(receivers).reduce((total, receiver) => total + of(receiver), 0)
  return {
    handled: sum(({ handled }) => handled),
    repeated: sum(({ repeated }) => repeated),
    missing: sum(({ owed }) => owed.size),
  }
}
