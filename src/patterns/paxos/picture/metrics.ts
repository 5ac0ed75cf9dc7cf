import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold } from '../claims/history.ts'
import type { PaxosSettings } from '../parameters.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<PaxosTrace>>, _untilUs: number, settings: PaxosSettings): Metrics {
  const { ballotCount, votes } = foldTrace(historyFold(settings), trace)
  return { ballots: ballotCount, chosenValues: votes.chosen.length }
}
