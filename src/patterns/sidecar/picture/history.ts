// What the picture needs beyond the snapshot: the totals, the service's requests, and what each container last received.
import { type Jobs, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { executions, type Totals, totals } from '../claims/folds.ts'
import { isRequestOrReply, type Reply, type Request, type SidecarTrace, timers } from '../protocol/trace.ts'

/** A request or a reply that a node has received. A timeout counts as an error, and has no `call`. */
export interface Arrival {
  readonly id: number
  readonly t: number
  readonly type: (Request | Reply)['type']
  readonly call?: number
}

/** The latest calls and responses that each node has received, oldest first. */
type Arrivals = Readonly<Record<string, readonly Arrival[]>>

export interface History {
  readonly totals: Totals
  readonly executions: typeof executions.start
  readonly jobs: Jobs
  readonly calls: Arrivals
  readonly responses: Arrivals
}

/** Enough for the nine attempts of an order that is retried in two layers. */
export const KEPT_ARRIVALS = 9

const serviceJobs = serverJobsFold('service')

function record(arrivals: Arrivals, event: TraceEvent<SidecarTrace>, types: readonly Arrival['type'][]): Arrivals {
  if (event.type === 'node.crashed') return { ...arrivals, [event.node]: [] }
  if (event.type !== 'message.delivered' || !isRequestOrReply(event.message)) return arrivals
  const { type, call } = event.message
  return types.includes(type) ? append(arrivals, event.to, { id: event.id, t: event.t, type, call }) : arrivals
}

function append(arrivals: Arrivals, node: string, arrival: Arrival): Arrivals {
  return { ...arrivals, [node]: [...(arrivals[node] ?? []), arrival].slice(-KEPT_ARRIVALS) }
}

export const isTimeoutAt = (node: string, event: TraceEvent<SidecarTrace>) =>
  event.type === 'timer.fired' && event.node === node && timers.hasType(event.timer, 'patience')

export const history: TraceFold<History, SidecarTrace> = {
  start: { totals: totals.start, executions: executions.start, jobs: serviceJobs.start, calls: {}, responses: {} },
  next: (before, event, id) => ({
    totals: totals.next(before.totals, event, id),
    executions: executions.next(before.executions, event, id),
    jobs: serviceJobs.next(before.jobs, event, id),
    calls: record(before.calls, event, ['request']),
    // To the app, a timeout is an error like any other. Its negative id cannot be that of a message.
    responses: isTimeoutAt('app', event)
      ? append(before.responses, 'app', { id: -id, t: event.t, type: 'error' })
      : record(before.responses, event, ['response', 'error']),
  }),
}
