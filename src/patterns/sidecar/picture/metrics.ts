// The number of orders that retries duplicated, in the proxy variant.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { executions } from '../claims/folds.ts'
import type { SidecarSettings } from '../parameters.ts'

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  _untilUs: number,
  _settings: SidecarSettings,
  variant: string,
): Metrics {
  return variant === 'proxy' ? { duplicateOrders: foldTrace(executions, trace).duplicates } : {}
}
