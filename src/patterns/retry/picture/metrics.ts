// The numbers of attempts and retries, and the share of the responses that were wasted.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { attemptsWithoutQueue } from './attempts.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>): Metrics {
  const { attempts, retries, useful, wasted } = foldTrace(attemptsWithoutQueue, trace)
  return { attempts, retries, wastedPercent: useful + wasted === 0 ? null : (100 * wasted) / (useful + wasted) }
}
