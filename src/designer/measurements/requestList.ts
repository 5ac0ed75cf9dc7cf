// Finds the clients' requests in a trace, or in any part of one, with what became of them.
import type { OperationCompleted, OperationInvoked, TraceEvent } from '../../sim/trace.ts'
import type { Client, Design } from '../design.ts'
import { findComponent } from '../document/wiring.ts'
import type { DesignTrace } from '../messages.ts'
import { routeOf } from '../messages.ts'

export interface TracedRequest {
  readonly invoked: OperationInvoked<DesignTrace>
  /** Null if it is still waiting when the events end. */
  readonly completed: OperationCompleted<DesignTrace> | null
  /** How long the client waited, or has waited so far. */
  readonly durationUs: number
}

/** Returns the requests in the order in which they started. */
export function listRequests(events: Iterable<TraceEvent<DesignTrace>>): TracedRequest[] {
  const requests = new Map<
    number,
    { invoked: OperationInvoked<DesignTrace>; completed: OperationCompleted<DesignTrace> | null }
  >()
  let lastUs = 0
  for (const event of events) {
    lastUs = event.t
    if (event.type === 'operation.invoked') requests.set(event.id, { invoked: event, completed: null })
    if (event.type !== 'operation.completed') continue
    const request = requests.get(event.id)
    if (request) request.completed = event
  }
  return [...requests.values()].map(({ invoked, completed }) => ({
    invoked,
    completed,
    durationUs: (completed?.t ?? lastUs) - invoked.t,
  }))
}

export function routeOfRequest(design: Design, { invoked }: TracedRequest): string {
  return routeOf(findComponent(design, invoked.client) as Client, invoked.operation)
}
