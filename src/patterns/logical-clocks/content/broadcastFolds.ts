// What the status remembers: what no repair undoes, and how long deliveries take.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { deliveryRecord } from '../protocol/member.ts'
import type { ClockTrace } from '../protocol/trace.ts'

interface Gaps {
  readonly hasBegun: boolean
  /** The messages that never arrived, acknowledgements aside. */
  readonly lost: number
  /** The first node to miss a message, and the last to forget its past. */
  readonly missedBy?: string
  readonly forgottenBy?: string
}

export const gapsFold: TraceFold<Gaps, ClockTrace> = {
  start: { hasBegun: false, lost: 0 },
  next(gaps, event) {
    if (event.type === 'message.sent' && !gaps.hasBegun) return { ...gaps, hasBegun: true }
    if (event.type === 'message.dropped')
      return { missedBy: event.to, ...gaps, lost: gaps.lost + Number(event.message.type !== 'Ack') }
    return event.type === 'node.restarted' && gaps.hasBegun ? { ...gaps, forgottenBy: event.node } : gaps
  },
}

/** When each broadcast was sent, and the longest time that a delivery has taken (µs). */
export const deliveryTimeFold: TraceFold<{ readonly sentAt: SortedMap<number>; readonly slowest: number }, ClockTrace> =
  {
    start: { sentAt: SortedMap.EMPTY, slowest: 0 },
    next(times, event) {
      if (event.type === 'operation.invoked' && event.operation.type === 'broadcast')
        return { ...times, sentAt: times.sentAt.set(event.id, event.t) }
      const delivery = deliveryRecord.writtenBy(event)
      const duration = delivery ? event.t - (times.sentAt.get(delivery.id) ?? event.t) : 0
      return duration > times.slowest ? { ...times, slowest: duration } : times
    },
  }
