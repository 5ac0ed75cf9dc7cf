// What a protocol costs: the metrics that a learner can try to improve once it is correct. They never affect a mark.
import type { Metrics } from '../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { formatTenths } from '../../text/numbers.ts'

export interface CostMetric {
  /** The name of one of the pattern's metrics. */
  readonly id: string
  readonly title: LocalizedText
  /** Only some workloads measure it. */
  readonly isOptional?: true
  format(value: number, lang: Language): string
}

const formatMs = (ms: number, lang: Language) => formatDuration(Math.round(ms) * US_PER_MS)[lang]

export const COST_METRICS: readonly CostMetric[] = [
  {
    id: 'messagesPerOperation',
    title: { en: 'Messages per operation', fr: 'Messages par opération' },
    format: formatTenths,
  },
  { id: 'latencyP50Ms', title: { en: 'Median latency', fr: 'Latence médiane' }, format: formatMs },
  { id: 'latencyP95Ms', title: { en: 'p95 latency', fr: 'Latence p95' }, format: formatMs },
  {
    id: 'visibilityP50Ms',
    title: { en: 'Time to spread', fr: 'Délai de propagation' },
    isOptional: true,
    format: formatMs,
  },
]

/** Leaves out the optional metrics that none of these measurements has. */
export function costMetricsOf(measurements: readonly (Metrics | null)[]): CostMetric[] {
  return COST_METRICS.filter(({ id, isOptional }) => !isOptional || measurements.some((one) => one?.[id] !== undefined))
}

/** By the ids of `COST_METRICS`. A metric that could not be measured is absent. */
export type Cost = Readonly<Record<string, number>>

/** Averages each metric over the runs that have it. */
export function averageCost(runs: readonly Metrics[]): Cost {
  const cost: Record<string, number> = {}
  for (const { id } of COST_METRICS) {
    const values = runs.flatMap((metrics) => metrics[id] ?? [])
    if (values.length > 0) cost[id] = values.reduce((sum, value) => sum + value) / values.length
  }
  return cost
}
