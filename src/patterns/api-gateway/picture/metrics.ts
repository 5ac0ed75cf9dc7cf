// Counts of the error statuses, cache hits, requests that reached a service, retries, orders and log lines.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { isRequestToService } from '../claims/calls.ts'
import { type GatewayTrace, isCacheHit, isRequest, statusOf } from '../protocol/trace.ts'

/** Counts responses by status, cache hits, attempts sent to services, retries, created orders and access log lines. */
export function metrics(trace: Iterable<TraceEvent<GatewayTrace>>): Metrics {
  const counts: Record<string, number> = {
    status401: 0,
    status404: 0,
    status429: 0,
    status502: 0,
    status503: 0,
    status504: 0,
    fromCache: 0,
    reached: 0,
    retried: 0,
    orders: 0,
    logged: 0,
  }
  const count = (metric: string, applies = true) => {
    if (applies && counts[metric] !== undefined) counts[metric] += 1
  }
  const writes = new Set<number>()
  for (const event of trace) {
    count('logged', event.type === 'note')
    if (event.type !== 'message.sent') continue
    const { message } = event
    const { type, call, attempt } = message
    count(`status${statusOf(message)}`)
    count('fromCache', isCacheHit(message))
    count('reached', isRequestToService(event))
    count('retried', isRequestToService(event) && attempt === 2)
    count('orders', type === 'rpcResult' && writes.has(call))
    if (isRequest(message) && message.method === 'POST') writes.add(call)
  }
  return counts
}
