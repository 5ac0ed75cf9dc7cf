import type { StreamEvent } from '../../../src/patterns/stream-windows/protocol/trace.ts'
import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['completeness'],
  playOnMs: 20_000,
  /** The new events that are counted in a result that reaches the sink. */
  countProgress({ events, end }) {
    if (end.nodes.sink?.status === 'paused') return 0
    const sent = events.flatMap((event) =>
      event.type === 'message.sent' && event.message.type === 'event' ? [event.message.event as StreamEvent] : [],
    )
    const counted = events.flatMap((event) =>
      event.type === 'message.delivered' && event.message.type === 'result'
        ? (event.message.events as StreamEvent[])
        : [],
    )
    return sent.filter(({ id }) => counted.some((event) => event.id === id)).length
  },
}
