import { type CostMetric, costMetricsOf } from '../../../runs/grading/cost.ts'
import { useSession } from '../../../session/store.ts'

/** The panel has room for three metrics. Where a workload has a time to spread, it matters more than the p95 latency. */
export function useShownMetrics(): readonly CostMetric[] {
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const settings = useSession((session) => session.settings)
  // An empty trace names the workload's metrics, whether or not the program works.
  const metrics = costMetricsOf(pattern && run ? [pattern.metrics([], run.until, settings, run.variant)] : [])
  return metrics.length > 3 ? metrics.filter(({ id }) => id !== 'latencyP95Ms') : metrics
}
