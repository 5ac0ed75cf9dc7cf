// The metrics of a run: the number of violations of each consistency model.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { checkedHistoryFold, MODELS } from '../claims/checkers.ts'
import type { ConsistencySettings } from '../parameters.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'

export function metrics(
  trace: Iterable<TraceEvent<ConsistencyTrace>>,
  _untilUs: number,
  settings: ConsistencySettings,
): Metrics {
  const { violationCounts } = foldTrace(checkedHistoryFold(settings), trace)
  return Object.fromEntries(MODELS.map((model) => [`${model}Violations`, violationCounts[model] ?? 0]))
}
