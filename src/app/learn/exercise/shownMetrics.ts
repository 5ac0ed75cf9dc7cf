import type { Metrics } from '../../../pattern-api/metrics.ts'
import { type CostMetric, costMetricsOf } from '../../../runs/grading/cost.ts'

/** The panel has room for three metrics. Where a workload has a time to spread, it matters more than the p95 latency. */
export function shownMetrics(measured: readonly (Metrics | null)[]): readonly CostMetric[] {
  const metrics = costMetricsOf(measured)
  return metrics.length > 3 ? metrics.filter(({ id }) => id !== 'latencyP95Ms') : metrics
}
