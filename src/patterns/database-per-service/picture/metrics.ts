// The recent successes and the failures of orders and payments, and the number of unpaid purchases.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { activityFold, countRecentSuccesses } from '../claims/activity.ts'
import type { DatabaseSettings } from '../parameters.ts'

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  untilUs: number,
  settings: DatabaseSettings,
  variant: string,
): Metrics {
  const activity = foldTrace(activityFold(settings, variant), trace)
  return {
    othersLately: countRecentSuccesses(activity, untilUs),
    othersLost: activity.failures,
    unpaid: Object.keys(activity.unpaid).length,
  }
}
