// The metrics of a design, beyond those that every pattern has.
import type { Metrics } from '../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'

/**
 * `latencyMeanMs` covers the successes. `ID.received` counts the requests that reached a component, including retries.
 * For a worker it counts deliveries, and for a client the replies.
 */
export function metricsOf(design: Design, trace: Iterable<TraceEvent<DesignTrace>>): Metrics {
  const counters = new Map(design.components.map((component) => [component, { received: 0 }]))
  const receivers = new Map(
    [...componentsByNode(design)].map(([node, component]) => [
      node,
      { isClient: component.kind === 'client', counter: counters.get(component) as { received: number } },
    ]),
  )
  const invokedAt = new Map<number, number>()
  const successes = { count: 0, totalUs: 0 }
  for (const event of trace) {
    if (event.type === 'message.delivered') {
      const receiver = receivers.get(event.to)
      const { type } = event.message
      if (receiver && (receiver.isClient || type === 'request' || type === 'delivery')) receiver.counter.received += 1
    } else if (event.type === 'operation.invoked') invokedAt.set(event.id, event.t)
    else if (event.type === 'operation.completed') {
      if (event.outcome === 'ok') {
        successes.count += 1
        successes.totalUs += event.t - (invokedAt.get(event.id) ?? event.t)
      }
      invokedAt.delete(event.id)
    }
  }
  return {
    latencyMeanMs: successes.count === 0 ? null : successes.totalUs / successes.count / US_PER_MS,
    ...Object.fromEntries([...counters].map(([{ id }, { received }]) => [`${id}.received`, received])),
  }
}
