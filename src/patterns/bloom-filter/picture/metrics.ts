// The false-positive rate, and the numbers of searches in the store that were avoided or useless.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { lookupsFold, ratesOf } from '../claims/lookups.ts'
import type { BloomSettings } from '../parameters.ts'
import type { BloomTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<BloomTrace>>, _: number, settings: BloomSettings): Metrics {
  const lookups = foldTrace(lookupsFold(settings), trace)
  const { measured, expected } = ratesOf(lookups, settings)
  return {
    falsePositiveRate: measured === null ? null : measured / 100,
    expectedFalsePositiveRate: expected / 100,
    searchesSpared: lookups.trueNegatives,
    searchesInVain: lookups.falsePositives,
  }
}
