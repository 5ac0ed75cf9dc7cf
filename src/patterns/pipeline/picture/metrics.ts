// The metrics of a run, from the flow of its orders.

import { type Metrics, percentile } from '../../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { findInProgress, finishedOrder, flowFold } from '../claims/flow.ts'
import type { PipelineTrace } from '../protocol/trace.ts'

/** Counts the orders, and measures the time from the first queue to the end of the pipeline. */
export function metrics(trace: Iterable<TraceEvent<PipelineTrace>>): Metrics {
  const latenciesMs: number[] = []
  let flow = flowFold.start
  let id = 0
  for (const event of trace) {
    const before = flow
    flow = flowFold.next(flow, event, id++)
    if (flow.done === before.done) continue
    const finished = findInProgress(before, finishedOrder(event))
    if (finished) latenciesMs.push((event.t - finished.t) / US_PER_MS)
  }
  const sorted = Float64Array.from(latenciesMs).sort()
  return {
    done: flow.done,
    underWay: flow.inProgress.size,
    fallen: new Set(flow.interrupted.map(({ call }) => call)).size,
    throughP50Ms: percentile(sorted, 50),
    throughP95Ms: percentile(sorted, 95),
  }
}
