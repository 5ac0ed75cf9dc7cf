// The number of times that a deposit was applied again.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { ledgerFold } from '../claims/ledger.ts'
import type { IdempotenceTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<IdempotenceTrace>>): Metrics {
  return { addedAgain: foldTrace(ledgerFold, trace).addedAgain }
}
