// The picture's fold. It adds to the pools' usage which call holds each permit, so that a call stays in its slot.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { isService, type Service } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'
import { type PoolUsage, poolUsageFold } from './poolUsage.ts'

export interface Call {
  readonly id: number
  readonly service: Service
  /** Its place in its pool. A call that is waiting has none. */
  readonly slot?: number
}

export interface Permits {
  readonly usage: PoolUsage
  /** The calls that the shop has received and not yet answered, by id. */
  readonly calls: SortedMap<Call>
}

export function permitsFold(isIsolated: boolean): TraceFold<Permits, BulkheadTrace> {
  return {
    start: { usage: poolUsageFold.start, calls: SortedMap.EMPTY },
    next: ({ usage, calls }, event, id) => ({
      usage: poolUsageFold.next(usage, event, id),
      calls: nextCalls(calls, event, isIsolated),
    }),
  }
}

function nextCalls(calls: Permits['calls'], event: TraceEvent<BulkheadTrace>, isIsolated: boolean): Permits['calls'] {
  if (event.type === 'node.crashed' && event.node === 'app') return SortedMap.EMPTY
  if (event.type === 'message.delivered' && event.from === 'client' && event.message.type === 'request') {
    const { call: id, to: service } = event.message
    return isService(service) && !calls.has(id) ? calls.set(id, { id, service }) : calls
  }
  if (event.type !== 'message.sent' || event.from !== 'app') return calls
  const id = event.message.call
  const service = event.to
  if (!isService(service)) return calls.delete(id)
  const taken = calls.values().flatMap((call) => (isIsolated && call.service !== service ? [] : (call.slot ?? [])))
  let slot = 0
  while (taken.includes(slot)) slot += 1
  return calls.set(id, { id, service, slot })
}
