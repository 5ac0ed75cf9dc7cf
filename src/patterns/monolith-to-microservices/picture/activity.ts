// What the picture draws: the measurements, each server's requests, and what became of the latest few requests.

import { type Jobs, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf } from '../protocol/architectures.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { type Measurements, measurements } from './measurements.ts'

export const RESULTS_SHOWN = 3

interface Result {
  /** The id of the client's request, which every message on its way carries. */
  readonly call: number
  /** Where the gateway first sent it, or the gateway itself until it has. */
  readonly side: 'monolith' | 'services' | 'gateway'
  /** A `stale` page has left out an order. */
  readonly outcome?: 'ok' | 'failed' | 'lost' | 'stale'
}

export interface Activity extends Measurements {
  readonly jobs: Jobs
  /** Oldest first. */
  readonly results: readonly Result[]
}

export function activityFold(settings: ShopSettings, variant: string): TraceFold<Activity, ShopTrace> {
  const jobs = serverJobsFold(...serversOf(settings, variant))
  return {
    start: { ...measurements.start, jobs: jobs.start, results: [] },
    next(before, event, id) {
      const after = measurements.next(before, event, id)
      const isStale = after.consistency.wrongPages > before.consistency.wrongPages
      return { ...after, jobs: jobs.next(before.jobs, event, id), results: nextResults(before.results, event, isStale) }
    },
  }
}

/** The nodes that do the work, as opposed to the proxies in front of them. */
export function serversOf(settings: ShopSettings, variant: string): string[] {
  const callees = calleesOf(settings, variant)
  return Object.values(callees).flatMap((ids) => ids.filter((id) => !callees[id]))
}

function nextResults(results: readonly Result[], event: TraceEvent<ShopTrace>, isStale: boolean): readonly Result[] {
  const update = (call: number, change: Partial<Result>) =>
    results.map((result) => (result.call === call ? { ...result, ...change } : result))
  switch (event.type) {
    case 'operation.invoked':
      return [...results.slice(1 - RESULTS_SHOWN), { call: event.id, side: 'gateway' }]
    // It is marked immediately, because the client's timeout is long enough for full queues.
    case 'message.dropped':
      return update(event.message.call, { outcome: 'lost' })
    case 'operation.completed':
      return update(event.id, { outcome: isStale ? 'stale' : event.outcome === 'ok' ? 'ok' : 'failed' })
    case 'message.sent': {
      if (event.from !== 'gateway') return results
      const { call, type } = event.message
      if (event.to === 'client') return update(call, { outcome: type === 'response' ? 'ok' : 'failed' })
      const isFirstHop = results.some((result) => result.call === call && result.side === 'gateway')
      return isFirstHop ? update(call, { side: event.to === 'shop' ? 'monolith' : 'services' }) : results
    }
    default:
      return results
  }
}
