// The lost and waiting orders, the longest waits, and how long the last outage lasted and delayed orders.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { ordersFold } from '../claims/orders.ts'
import type { Span } from '../claims/outages.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>, untilUs: number, variant: string): Metrics {
  const { lost, waiting, longest, outages, delays } = foldTrace(ordersFold(variant), trace)
  const durationMs = ({ from, to }: Span) => ((to ?? untilUs) - from) / US_PER_MS
  const outage = outages.at(-1)
  const delay = delays.at(-1)
  return {
    lost,
    waiting: waiting.size,
    longestAcceptMs: longest.accepted / US_PER_MS,
    longestDoneMs: longest.stored / US_PER_MS,
    databaseAwayMs: outage ? durationMs(outage) : null,
    ordersLateMs: outage ? (delay && (delay.to ?? untilUs) > outage.from ? durationMs(delay) : 0) : null,
  }
}
