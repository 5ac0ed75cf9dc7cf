// Counts the events and the results that no window's count will ever include.
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { operatorFields } from '../protocol/operator.ts'
import { OPERATOR, type WindowTrace } from '../protocol/trace.ts'

export interface Losses {
  /** By the start of each window that has not fired, the number of its events. */
  readonly unfired: Readonly<Record<string, number>>
  /** The events that were lost on their way or in a crash of the operator. */
  readonly events: number
  readonly results: number
  /** The events that came too late. */
  readonly discarded: number
}

export const lossesFold: TraceFold<Losses, WindowTrace> = {
  start: { unfired: {}, events: 0, results: 0, discarded: 0 },
  next(losses, event) {
    const { unfired, events, results, discarded } = losses
    switch (event.type) {
      case 'message.dropped':
        if (event.message.type === 'event') return { ...losses, events: events + 1 }
        return event.message.type === 'result' ? { ...losses, results: results + 1 } : losses
      case 'message.sent':
        if (event.message.type === 'discarded') return { ...losses, discarded: discarded + 1 }
        return event.message.type === 'result'
          ? { ...losses, unfired: withoutKey(unfired, event.message.start) }
          : losses
      case 'node.crashed':
        if (event.node !== OPERATOR) return losses
        return { ...losses, unfired: {}, events: Object.values(unfired).reduce((sum, count) => sum + count, events) }
      default: {
        const { latest } = operatorFields.changedBy(event)
        if (latest?.phase !== 'open') return losses
        return { ...losses, unfired: { ...unfired, [latest.start]: (unfired[latest.start] ?? 0) + 1 } }
      }
    }
  },
}
