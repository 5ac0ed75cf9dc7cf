// A message is recorded as delivered even if its receiver is paused, so an account must look for pauses itself.
import type { MessageDelivered, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { Violation } from '../../sim/violation.ts'

/** How long the node was paused between two instants. All three are in µs. */
export function timePaused({ trace }: Violation, node: string, from: number, to: number): number {
  let total = 0
  let since: number | null = null
  const overlapUntil = (end: number) => (since === null ? 0 : Math.max(0, Math.min(end, to) - Math.max(since, from)))
  for (const event of trace) {
    if (!('node' in event) || event.node !== node) continue
    if (event.type === 'node.paused') since ??= event.t
    if (event.type === 'node.resumed' || event.type === 'node.crashed') {
      total += overlapUntil(event.t)
      since = null
    }
  }
  return total + overlapUntil(to)
}

/** The first thing that its receiver did with a message, which a pause postpones. Default: the delivery itself. */
export function handlingOf(violation: Violation, delivery: MessageDelivered<TraceTypes>): TraceEvent<TraceTypes> {
  if (!isPausedAt(violation, delivery.to, delivery)) return delivery
  const id = violation.trace.lastIndexOf(delivery)
  return violation.trace.find(({ cause }) => cause === id) ?? delivery
}

export const isPausedAt = (violation: Violation, node: string, { t }: TraceEvent<TraceTypes>): boolean =>
  timePaused(violation, node, t, t + 1) > 0
