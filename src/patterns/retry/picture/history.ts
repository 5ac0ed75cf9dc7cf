// The picture's fold. It adds to the attempt counts how the latest requests ended, and how far the queue has advanced.
import { type Job, loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import type { RetryTrace } from '../protocol/trace.ts'
import { type Attempts, attemptsFold } from './attempts.ts'

export const SHOWN_RESULTS = 12

export interface History {
  readonly counts: Attempts
  /** Oldest first. */
  readonly results: readonly OperationCompleted<RetryTrace>[]
  /** The number of attempts that have left the front of the service's queue. */
  readonly dequeued: number
}

const queueOf = ({ jobs }: Attempts): readonly Job[] => loadOf(jobs, 'service').queue

export const historyFold: TraceFold<History, RetryTrace> = {
  start: { counts: attemptsFold.start, results: [], dequeued: 0 },
  next(before, event, id) {
    const counts = attemptsFold.next(before.counts, event, id)
    if (counts === before.counts) return before
    const [first] = queueOf(counts)
    return {
      counts,
      results: event.type === 'operation.completed' ? [...before.results, event].slice(-SHOWN_RESULTS) : before.results,
      dequeued: first ? before.dequeued + Math.max(0, queueOf(before.counts).indexOf(first)) : 0,
    }
  },
}
