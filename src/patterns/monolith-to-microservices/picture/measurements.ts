// The folds behind the metrics and the picture: the traffic, the consistency of the pages, and each server's requests.

import { type Jobs, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Consistency, consistency } from '../claims/consistency.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf } from '../protocol/architectures.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { type Traffic, traffic } from './traffic.ts'

interface Measurements {
  readonly traffic: Traffic
  readonly consistency: Consistency
}

export const measurements: TraceFold<Measurements, ShopTrace> = {
  start: { traffic: traffic.start, consistency: consistency.start },
  next: (before, event, id) => ({
    traffic: traffic.next(before.traffic, event, id),
    consistency: consistency.next(before.consistency, event, id),
  }),
}

export const RESULTS_SHOWN = 4

/** Oldest first. */
type Results = readonly { readonly call: number; readonly outcome: 'ok' | 'failed' | 'lost' }[]

export interface Activity extends Measurements {
  readonly jobs: Jobs
  readonly results: Results
}

/** A lost request is listed at once, because its timeout is long enough for full queues. */
function nextResults(results: Results, event: TraceEvent<ShopTrace>): Results {
  const record = (result: Results[number]) =>
    [...results.filter(({ call }) => call !== result.call), result].slice(-RESULTS_SHOWN)
  if (event.type === 'message.dropped') return record({ call: event.message.call, outcome: 'lost' })
  if (event.type !== 'operation.completed') return results
  return record({ call: event.id, outcome: event.outcome === 'ok' ? 'ok' : 'failed' })
}

/** The nodes that do the work, as opposed to the proxies in front of them. */
export function serversOf(settings: ShopSettings, variant: string): string[] {
  const callees = calleesOf(settings, variant)
  return Object.values(callees).flatMap((ids) => ids.filter((id) => !callees[id]))
}

export function activityFold(settings: ShopSettings, variant: string): TraceFold<Activity, ShopTrace> {
  const jobs = serverJobsFold(...serversOf(settings, variant))
  return {
    start: { ...measurements.start, jobs: jobs.start, results: [] },
    next: (before, event, id) => ({
      ...measurements.next(before, event, id),
      jobs: jobs.next(before.jobs, event, id),
      results: nextResults(before.results, event),
    }),
  }
}
