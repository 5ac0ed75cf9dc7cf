// How long a write takes to be seen everywhere. A node can reply at once, so the clients' latency does not show this.
import { type Metrics, percentile } from '../../../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { OperationInvoked, TraceEvent } from '../../../../sim/trace.ts'
import { covers, type GrowOnlyType } from './dataType.ts'

interface Write<Total> {
  readonly startedAt: number
  /** This write and those acknowledged before it, since a count does not say which writes it includes. */
  readonly total: Total
  readers: number
  /** When it was acknowledged, or when a later read last missed it, in µs. */
  missedAt: number
}

/**
 * The median time from the start of an acknowledged write to the last read that misses it, like Maelstrom's "stable
 * latency". It is a lower bound, which frequent reads tighten. Null if most writes were never read by every client.
 */
export function measureVisibility<Total>(
  type: GrowOnlyType<Total>,
  trace: Iterable<TraceEvent>,
  clients: number,
): Metrics {
  const calls = new Map<number, OperationInvoked>()
  const writes: Write<Total>[] = []
  const lastReads = new Map<string, { readonly count: number; readonly t: number }>()

  function recordRead(client: string, seen: Total, t: number): void {
    const previous = lastReads.get(client) ?? { count: 0, t: 0 }
    let { count } = previous
    for (let write = writes[count]; write && covers(type, seen, write.total); write = writes[count]) {
      count += 1
      write.readers += 1
      write.missedAt = Math.max(write.missedAt, previous.t)
    }
    lastReads.set(client, { count, t })
  }

  for (const event of trace) {
    if (event.type === 'operation.invoked') calls.set(event.id, event)
    if (event.type !== 'operation.completed') continue
    const call = calls.get(event.id)
    calls.delete(event.id)
    if (!call || event.outcome !== 'ok') continue
    if (call.operation.type === 'read') recordRead(event.client, type.fromRead(event.value), event.t)
    else {
      const total = type.apply(writes.at(-1)?.total ?? type.empty, call.operation)
      writes.push({ startedAt: call.t, total, readers: 0, missedAt: event.t })
    }
  }
  const delaysMs = Float64Array.from(writes, ({ readers, startedAt, missedAt }) =>
    readers === clients ? (missedAt - startedAt) / US_PER_MS : Infinity,
  )
  const median = percentile(delaysMs.sort(), 50)
  return { visibilityP50Ms: median === Infinity ? null : median }
}
