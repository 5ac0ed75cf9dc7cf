import { recordsOf } from '../../../src/patterns/transactional-outbox/claims/orders.ts'
import type { OutboxTrace } from '../../../src/patterns/transactional-outbox/protocol/trace.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['no-lost-event'],
  countProgress: ({ events }) =>
    events.flatMap((event) => recordsOf(event as TraceEvent<OutboxTrace>)).filter(({ table }) => table === 'applied')
      .length,
}
