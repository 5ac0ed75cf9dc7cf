// The metrics of a run: how long events wait, and what went wrong with them.

import { type Metrics, percentile } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { entriesIn } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { delayMsOf, type Order, ordersFold } from '../claims/orders.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<OutboxTrace>>): Metrics {
  const orders = entriesIn(foldTrace(ordersFold, trace).byId).map(([, order]) => order)
  const count = (matches: (order: Order) => unknown) => orders.filter(matches).length
  const delaysMs = orders.flatMap(delayMsOf).sort((a, b) => a - b)
  return {
    committed: count(({ commit }) => commit),
    unpublished: count(({ commit, publication }) => commit && !publication),
    phantoms: count(({ commit, publication }) => publication && !commit),
    publishedTwice: count(({ copies }) => copies > 1),
    appliedTwice: count(({ applications }) => applications.length > 1),
    publishDelayP50Ms: percentile(delaysMs, 50),
  }
}
