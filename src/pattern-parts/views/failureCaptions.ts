// Captions that say why a request failed. The event that reports a failure does not repeat the request.

import type { Caption, Captions } from '../../pattern-api/caption.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { OperationInvoked, TraceTypes } from '../../sim/trace.ts'

/** `explain` gets each request that fails. The caption's node is the request's client. */
export function failureCaptions<T extends TraceTypes = TraceTypes>(
  explain: (request: OperationInvoked<T>) => Omit<Caption, 'node'>,
): Captions<SortedMap<OperationInvoked<T>>, T> {
  return {
    start: SortedMap.EMPTY,
    next: (open, event, emit) => {
      if (event.type === 'operation.invoked') return open.set(event.id, event)
      if (event.type !== 'operation.completed') return open
      const request = open.get(event.id)
      if (request && event.outcome === 'fail') emit({ node: request.client, ...explain(request) })
      return open.delete(event.id)
    },
  }
}
