// The number of processes, the traffic and latency at the end of a run, and the consistency of orders.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { ShopSettings } from '../parameters.ts'
import { processCountOf } from '../protocol/architectures.ts'
import { measurements } from './measurements.ts'
import { perSecond } from './traffic.ts'

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  untilUs: number,
  settings: ShopSettings,
  variant: string,
): Metrics {
  const end = foldTrace(measurements, trace)
  const { lastLatencyUs } = end.traffic
  return {
    programs: processCountOf(settings, variant),
    askedLastSecond: perSecond(end.traffic, 'asked', untilUs),
    servedLastSecond: perSecond(end.traffic, 'served', untilUs),
    lastLatencyMs: lastLatencyUs === null ? null : lastLatencyUs / US_PER_MS,
    wrongPages: end.consistency.wrongPages,
    orders: end.consistency.orders,
    emails: end.consistency.emails,
  }
}
