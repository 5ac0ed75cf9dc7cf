// A fold over the trace that tracks the load balancer's recent activity: where the last 100 requests went, how they
// ended, and the results of the latest health checks. The picture, the captions and the stories share it.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { PRIMARY } from '../protocol/failover.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'

export interface RoutedRequest {
  readonly call: number
  /** Null if the request was rejected because no server was healthy. */
  readonly server: string | null
  readonly outcome: 'open' | 'answered' | 'failed'
}

/** A `slow` health check has passed. The load balancer treats it like any other success. */
export type CheckResult = 'passed' | 'slow' | 'failed'

export interface CheckHistory {
  /** When the pending health check was sent (µs), or null if none is pending. */
  readonly sentAt: number | null
  readonly round: number
  /** Oldest first. */
  readonly results: readonly CheckResult[]
  /** The response time of the last health check, or 0 if it timed out. */
  readonly latencyUs: number
}

export interface Activity {
  /** The load balancer that holds the virtual IP address. `requests` and `checks` start afresh after a failover. */
  readonly balancer: string
  readonly requests: readonly RoutedRequest[]
  readonly checks: Readonly<Record<string, CheckHistory>>
  /** The number of requests that have failed or timed out at the client since the start of the run. */
  readonly failures: number
  /** The shortest response time of a health check so far (µs), which is about the network's round trip. */
  readonly fastestCheckUs: number
}

const MAX_REQUESTS = 100
const MAX_RESULTS = 3
/** A slow health check takes at least this long, and at least twice as long as the fastest. */
const SLOW_CHECK_MS = 100

export const recentActivity: TraceFold<Activity, LoadBalancingTrace> = {
  start: { balancer: PRIMARY, requests: [], checks: {}, failures: 0, fastestCheckUs: Number.POSITIVE_INFINITY },
  next(activity, event) {
    const { balancer, checks, failures } = activity
    const withHistory = (server: string, history: CheckHistory) => ({
      ...activity,
      checks: { ...checks, [server]: history },
    })
    if (event.type === 'operation.completed')
      return event.outcome === 'ok' ? activity : { ...activity, failures: failures + 1 }
    if (event.type === 'message.sent' && event.message.type === 'advert')
      return event.from === balancer ? activity : { ...recentActivity.start, balancer: event.from, failures }
    if (event.type === 'message.sent' && event.from === balancer) {
      const { results = [], latencyUs = 0 } = checks[event.to] ?? {}
      return event.message.type === 'check'
        ? withHistory(event.to, { sentAt: event.t, round: event.message.call, results, latencyUs })
        : { ...activity, requests: afterMessage(activity.requests, event) }
    }
    if (event.type === 'message.delivered' && event.to === balancer) {
      if (event.message.type !== 'healthy' && event.message.type !== 'unhealthy') return activity
      const { type, call } = event.message
      const history = checks[event.from]
      // Ignore a reply to a health check that has already timed out.
      if (!history || history.sentAt === null || history.round !== call) return activity
      const latencyUs = event.t - history.sentAt
      const fastestCheckUs = Math.min(activity.fastestCheckUs, latencyUs)
      const isSlow = latencyUs >= Math.max(SLOW_CHECK_MS * US_PER_MS, 2 * fastestCheckUs)
      const result = type === 'unhealthy' ? 'failed' : isSlow ? 'slow' : 'passed'
      return { ...withHistory(event.from, afterCheck(history, result, latencyUs)), fastestCheckUs }
    }
    if (!('node' in event) || event.node !== balancer) return activity
    if (event.type === 'node.crashed') return { ...activity, checks: {} }
    if (event.type !== 'timer.fired' || event.timer !== 'checkTimeout') return activity
    const afterTimeout = Object.entries(checks).map(([server, history]) => [
      server,
      history.sentAt === null ? history : afterCheck(history, 'failed', 0),
    ])
    return { ...activity, checks: Object.fromEntries(afterTimeout) }
  },
}

function afterCheck(history: CheckHistory, result: CheckResult, latencyUs: number): CheckHistory {
  return { ...history, sentAt: null, results: [...history.results, result].slice(-MAX_RESULTS), latencyUs }
}

/** Records that the load balancer has forwarded a request or responded to the client. */
function afterMessage(
  requests: readonly RoutedRequest[],
  { to, message }: MessageSent<LoadBalancingTrace>,
): readonly RoutedRequest[] {
  if (message.type === 'advert') return requests
  const { call } = message
  const append = (request: RoutedRequest) => [...requests, request].slice(-MAX_REQUESTS)
  if (message.type === 'request') return append({ call, server: to, outcome: 'open' })
  const outcome = message.type === 'response' ? 'answered' : 'failed'
  const index = requests.findLastIndex((request) => request.call === call)
  if (index >= 0) return requests.with(index, { ...(requests[index] as RoutedRequest), outcome })
  // An unknown request has either just been rejected, or is too old to be in the list.
  const isRejected = call > (requests.at(-1)?.call ?? 0)
  return isRejected ? append({ call, server: null, outcome }) : requests
}

/** The percentage of the last 100 requests that went to this server, or that were rejected if `server` is null. */
export function shareOf({ requests }: Pick<Activity, 'requests'>, server: string | null): number {
  const count = requests.filter((request) => request.server === server).length
  return Math.round((100 * count) / Math.max(1, requests.length))
}
