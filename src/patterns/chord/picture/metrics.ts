// The metrics of a run: the health of the ring, and the cost and results of lookups.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { hopsOf, misdirectedNodes, ringFold, ringsOf } from '../claims/ringView.ts'
import type { ChordTrace } from '../protocol/trace.ts'

/** `meanHops` covers the lookups that returned a node. `wrongSuccessors` and `rings` describe the end of the run. */
export function metrics(trace: Iterable<TraceEvent<ChordTrace>>): Metrics {
  let view = ringFold.start
  let id = 0
  let answered = 0
  let hops = 0
  let wrongLookups = 0
  for (const event of trace) {
    const previous = view.ended
    view = ringFold.next(view, event, id++)
    if (view.ended === previous || !view.ended?.result) continue
    answered += 1
    hops += hopsOf(view.ended)
    if (view.ended.status === 'wrong') wrongLookups += 1
  }
  return {
    meanHops: answered === 0 ? null : hops / answered,
    wrongLookups,
    wrongSuccessors: misdirectedNodes(view).length,
    rings: ringsOf(view).length,
  }
}
