// The pattern's metrics. Times are in ms.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { historyFold, timeInStates } from '../claims/history.ts'
import type { BreakerSettings } from '../parameters.ts'

const STATES = ['closed', 'open', 'halfOpen', 'forcedOpen', 'forcedClosed']

export function metrics(
  trace: Iterable<TraceEvent<TraceTypes>>,
  untilUs: number,
  settings: BreakerSettings,
  variant: string,
): Metrics {
  const history = foldTrace(historyFold(settings, variant), trace)
  const { error = 0, timeout = 0, open = 0, pool = 0 } = history.outcomes
  const { request = 0, probe = 0 } = history.received
  const timeUs = timeInStates(history, untilUs)
  return {
    failedByError: error,
    failedByTimeout: timeout,
    rejected: open,
    refusedByPool: pool,
    requestsToService: request + probe,
    probesToService: probe,
    requestsWhileOpen: history.sentWhileOpen,
    opens: history.opens,
    lateAnswers: history.late,
    ...Object.fromEntries(STATES.map((state) => [`${state}Ms`, (timeUs[state] ?? 0) / US_PER_MS])),
    threadsInUseMax: history.maxThreadsInUse,
  }
}
