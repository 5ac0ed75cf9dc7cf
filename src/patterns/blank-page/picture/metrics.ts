// What a protocol costs. Every pattern already measures the latency of its operations.
import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { isNode } from '../protocol/cluster.ts'

/** Counts the messages that nodes send each other, including lost ones, per operation that a client starts. */
export function metrics(trace: Iterable<TraceEvent>): Metrics {
  let messages = 0
  let operations = 0
  for (const event of trace) {
    if (event.type === 'operation.invoked') operations += 1
    else if (event.type === 'message.sent' && isNode(event.from) && isNode(event.to)) messages += 1
  }
  return { messagesPerOperation: operations === 0 ? null : messages / operations }
}
