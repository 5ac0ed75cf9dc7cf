// A fold that tracks the databases' queries, the outcomes of orders and payments, and unpaid purchases. The picture,
// the captions, the chart and the metrics all read it.

import { pushWithin } from '../../../pattern-parts/algorithms/timeWindow.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { type Jobs, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import { EMPTY, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { MessageSent, OperationCompleted, TraceEvent } from '../../../sim/trace.ts'
import type { DatabaseSettings } from '../parameters.ts'
import { databasesOf } from '../protocol/nodes.ts'
import type { DatabaseTrace, Kind } from '../protocol/trace.ts'

export interface Activity {
  readonly jobs: Jobs
  /** By call, the service that received the request. It is kept after a timeout, because the query may still be running. */
  readonly serviceOf: PersistentMap<string>
  /** The orders and payments in progress, and those that succeeded in the last second. */
  readonly open: SortedMap<true>
  readonly recentSuccesses: SortedMap<{ readonly t: number }>
  /** The number of orders and payments that failed or timed out. */
  readonly failures: number
  /** By service, whether its latest order or payment returned an error. */
  readonly isFailing: Readonly<Record<string, boolean>>
  /** The number of purchases stored in the Orders database, and the calls of those that have no payment yet. */
  readonly purchases: number
  readonly unpaid: Readonly<Record<string, true>>
}

/** True for the operations that never need the Reports service. */
export const isOrderOrPayment = (type: Kind): boolean => type === 'order' || type === 'payment' || type === 'buy'

export function activityFold(settings: DatabaseSettings, variant: string): TraceFold<Activity, DatabaseTrace> {
  const jobsFold = serverJobsFold(...databasesOf(variant, settings))
  return {
    start: {
      jobs: jobsFold.start,
      serviceOf: EMPTY,
      open: SortedMap.EMPTY,
      recentSuccesses: SortedMap.EMPTY,
      failures: 0,
      isFailing: {},
      purchases: 0,
      unpaid: {},
    },
    next: (before, event, id) => {
      const jobs = jobsFold.next(before.jobs, event, id)
      return recordEvent(jobs === before.jobs ? before : { ...before, jobs }, event)
    },
  }
}

function recordEvent(activity: Activity, event: TraceEvent<DatabaseTrace>): Activity {
  switch (event.type) {
    case 'operation.invoked': {
      const open = isOrderOrPayment(event.operation.type) ? activity.open.set(event.id, true) : activity.open
      return { ...activity, open, serviceOf: put(activity.serviceOf, String(event.id), event.client) }
    }
    case 'message.sent':
      return event.message.type === 'rows' && event.message.kind === 'buy' ? recordPurchase(activity, event) : activity
    case 'operation.completed':
      return activity.open.has(event.id) ? recordOutcome(activity, event) : activity
    default:
      return activity
  }
}

function recordPurchase(activity: Activity, { from, message }: MessageSent<DatabaseTrace>): Activity {
  const { purchases, unpaid } = activity
  const call = String(message.call)
  if (from !== 'ordersDb') return { ...activity, unpaid: withoutKey(unpaid, call) }
  return call in unpaid ? activity : { ...activity, purchases: purchases + 1, unpaid: { ...unpaid, [call]: true } }
}

function recordOutcome(activity: Activity, { id, client, outcome, t }: OperationCompleted<DatabaseTrace>): Activity {
  const next = {
    ...activity,
    open: activity.open.delete(id),
    isFailing: { ...activity.isFailing, [client]: outcome === 'fail' },
  }
  return outcome === 'ok'
    ? { ...next, recentSuccesses: pushWithin(activity.recentSuccesses, { t }, US_PER_S) }
    : { ...next, failures: activity.failures + 1 }
}

/** The number of orders and payments that succeeded in the second before `t`. */
export const countRecentSuccesses = ({ recentSuccesses }: Activity, t: number): number =>
  recentSuccesses.values().filter((success) => success.t > t - US_PER_S).length
