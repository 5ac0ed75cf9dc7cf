// A fold that counts the client's attempts and their outcomes, for the picture, captions, charts and metrics.

import { pushWithin } from '../../../pattern-parts/algorithms/timeWindow.ts'
import { isAwaited, type Job, type Jobs, jobOf, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import type { RetryTrace } from '../protocol/trace.ts'

/** Averaging window for per-second rates, in seconds. */
export const RATE_WINDOW_S = 5
const RATE_WINDOW_US = RATE_WINDOW_S * US_PER_S

export interface Attempts {
  readonly jobs: Jobs
  /** The attempts sent and the requests that succeeded within the rate window. */
  readonly recentAttempts: SortedMap<Job & { readonly t: number }>
  readonly recentSuccesses: SortedMap<{ readonly t: number }>
  readonly attempts: number
  readonly retries: number
  /** The number of responses that reached the client in time. */
  readonly useful: number
  /** The number of responses that were lost or arrived too late. */
  readonly wasted: number
  readonly consecutiveFailures: number
  /** Order numbers start again after a crash of the service, so an order is identified by both. */
  readonly crashes: number
  /** By request, the first order placed for it. */
  readonly firstOrders: SortedMap<string>
  /** The number of responses that confirmed a different order from the request's first. */
  readonly duplicates: number
}

/** Without `servers`, the service's queue is not tracked, which is faster. */
function trackAttempts(...servers: readonly string[]): TraceFold<Attempts, RetryTrace> {
  const jobsFold = serverJobsFold(...servers)
  return {
    start: {
      jobs: jobsFold.start,
      recentAttempts: SortedMap.EMPTY,
      recentSuccesses: SortedMap.EMPTY,
      firstOrders: SortedMap.EMPTY,
      attempts: 0,
      retries: 0,
      useful: 0,
      wasted: 0,
      consecutiveFailures: 0,
      crashes: 0,
      duplicates: 0,
    },
    next: (before, event, id) => {
      const jobs = jobsFold.next(before.jobs, event, id)
      const counted = countEvent(before, event)
      return jobs === before.jobs ? counted : { ...counted, jobs }
    },
  }
}

export const attemptsFold = trackAttempts('service')

export const attemptsWithoutQueue = trackAttempts()

function countEvent(state: Attempts, event: TraceEvent<RetryTrace>): Attempts {
  switch (event.type) {
    case 'operation.completed': {
      if (event.outcome !== 'ok') return { ...state, consecutiveFailures: state.consecutiveFailures + 1 }
      const recentSuccesses = pushWithin(state.recentSuccesses, { t: event.t }, RATE_WINDOW_US)
      return { ...state, consecutiveFailures: 0, recentSuccesses }
    }
    case 'message.sent':
      return event.from === 'client' ? countAttempt(state, event) : countOrder(state, event)
    case 'message.delivered':
    case 'message.dropped': {
      if (event.message.type !== 'response') return state
      const isUseful = event.type === 'message.delivered' && isAwaited(state.jobs, jobOf(event.message))
      return isUseful ? { ...state, useful: state.useful + 1 } : { ...state, wasted: state.wasted + 1 }
    }
    case 'node.crashed':
      return event.node === 'service' ? { ...state, crashes: state.crashes + 1 } : state
    default:
      return state
  }
}

function countAttempt(state: Attempts, { message, t }: MessageSent<RetryTrace>): Attempts {
  const job = jobOf(message)
  return {
    ...state,
    attempts: state.attempts + 1,
    retries: state.retries + (job.attempt > 1 ? 1 : 0),
    recentAttempts: pushWithin(state.recentAttempts, { ...job, t }, RATE_WINDOW_US),
  }
}

function countOrder(state: Attempts, { message }: MessageSent<RetryTrace>): Attempts {
  if (message.type !== 'response') return state
  const { call } = message
  const order = `${state.crashes}.${message.order}`
  const first = state.firstOrders.get(call)
  if (first === undefined) return { ...state, firstOrders: state.firstOrders.set(call, order) }
  return first === order ? state : { ...state, duplicates: state.duplicates + 1 }
}
