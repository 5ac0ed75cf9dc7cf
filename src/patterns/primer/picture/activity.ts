// A fold that tracks the requests at each server, and what the client has received.
import { isAwaited, type Job, type Jobs, jobOf, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { CLIENT, DATABASE, REPLICA } from '../protocol/shop.ts'
import { type PrimerTrace, type Stock, stockIn, timers } from '../protocol/trace.ts'

/** How one attempt ended for the client. */
export interface Result extends Job, Partial<Stock> {
  readonly hasFailed: boolean
}

export interface Activity {
  readonly jobs: Jobs
  /** The latest results, oldest first. */
  readonly results: readonly Result[]
  readonly served: number
  readonly failed: number
}

export const MAX_RESULTS = 18

function findResult(jobs: Jobs, event: TraceEvent<PrimerTrace>): Result | null {
  if (event.type === 'timer.fired') {
    const call = timers.about(event.timer, 'patience')
    // No message ends this attempt, so the event's time tells it apart from the call's other attempts.
    return call === undefined ? null : { call, attempt: -event.t, hasFailed: true }
  }
  if (event.type !== 'message.delivered' || event.to !== CLIENT) return null
  const job = jobOf(event.message)
  if (!isAwaited(jobs, job)) return null
  return { ...job, ...stockIn(event.message), hasFailed: event.message.type === 'error' }
}

/** A response on its way back passes through a server without becoming one of its jobs. */
function isFromDatabase(event: TraceEvent<PrimerTrace>): boolean {
  return event.type === 'message.delivered' && (event.from === DATABASE || event.from === REPLICA)
}

export function activityFold(servers: readonly string[]): TraceFold<Activity, PrimerTrace> {
  const jobsFold = serverJobsFold(...servers)
  return {
    start: { jobs: jobsFold.start, results: [], served: 0, failed: 0 },
    next(state, event, id) {
      const jobs = isFromDatabase(event) ? state.jobs : jobsFold.next(state.jobs, event, id)
      const result = findResult(state.jobs, event)
      if (!result) return jobs === state.jobs ? state : { ...state, jobs }
      return {
        jobs,
        results: [...state.results, result].slice(-MAX_RESULTS),
        served: state.served + (result.hasFailed ? 0 : 1),
        failed: state.failed + (result.hasFailed ? 1 : 0),
      }
    },
  }
}
