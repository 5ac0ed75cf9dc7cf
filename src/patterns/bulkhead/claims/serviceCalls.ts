// The calls that the services have received and not yet answered, whatever the app's pools say.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageDelivered } from '../../../sim/trace.ts'
import { isService } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'

/** Their deliveries, oldest first. */
export type ServiceCalls = readonly MessageDelivered<BulkheadTrace>[]

export const serviceCallsFold: TraceFold<ServiceCalls, BulkheadTrace> = {
  start: [],
  next: (calls, event) => {
    if (event.type === 'message.delivered') return isService(event.to) ? [...calls, event] : calls
    if (event.type === 'node.crashed') return calls.filter(({ to }) => to !== event.node)
    if (event.type !== 'message.sent' || !isService(event.from)) return calls
    const answered = calls.find(({ to, message }) => to === event.from && message.call === event.message.call)
    return calls.filter((call) => call !== answered)
  },
}

/** The calls that count against the same limit as a call to `service`. */
export const callsOfPool = (calls: ServiceCalls, service: string, isIsolated: boolean): ServiceCalls =>
  isIsolated ? calls.filter(({ to }) => to === service) : calls
