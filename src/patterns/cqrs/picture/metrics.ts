import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { CqrsSettings } from '../parameters.ts'
import { queriesFields } from '../protocol/queries.ts'
import { storeFields } from '../protocol/store.ts'
import { type CqrsTrace, missesOwnWrite } from '../protocol/trace.ts'

/** The orders in the store and in the read model, and the number of reads that missed the client's own order. */
export function metrics(
  trace: Iterable<TraceEvent<CqrsTrace>>,
  _untilUs: number,
  _settings: CqrsSettings,
  variant: string,
): Metrics {
  let orders = 0
  let ordersShown = 0
  let missedOwn = 0
  for (const event of trace) {
    if (event.type === 'node.context' && event.node === 'store') orders = storeFields.changedBy(event).orders ?? orders
    if (event.type === 'node.context' && event.node === 'queries')
      ordersShown = queriesFields.changedBy(event).orders ?? ordersShown
    if (event.type === 'message.sent' && missesOwnWrite(event.message)) missedOwn += 1
  }
  return { orders, ordersShown: variant === 'eventSourcing' ? null : ordersShown, missedOwn }
}
