// The values that the stories measure in their runs.
import { type Instant, secondsSince } from '../../../../pattern-api/walkthrough.ts'
import { foldTrace } from '../../../../pattern-parts/views/folds.ts'
import { type Activity, recentActivity, shareOf as shareOfServer } from '../../picture/activity.ts'
import { balancerFields } from '../../protocol/routing.ts'

/** With heavy traffic and a fast network, a server's share depends on its load rather than on network delays. */
export const HEAVY_TRAFFIC = { requestRate: 150, latency: 2, jitter: 1 }

export function activityAt({ trace }: Instant): Activity {
  return foldTrace(recentActivity, trace)
}

/** The percentage of the last 100 requests that went to this server, or that were rejected if `server` is null. */
export function shareOf(now: Instant, server: string | null): number {
  return shareOfServer(activityAt(now), server)
}

export const failedRequests = ({ metrics }: Pick<Instant, 'metrics'>) => Number(metrics.failed)

export function isUnhealthy({ nodes }: Instant, server: string): boolean {
  return balancerFields.of(nodes.balancer).down?.includes(server) ?? false
}

/** The seconds between the time `ms` and the latest removal or return of a server. */
export function secondsToLastHealthChange(ms: number, { trace }: Instant): number {
  let t = 0
  for (const event of trace) if (balancerFields.changedBy(event).down) t = event.t
  return secondsSince(ms, { t })
}
