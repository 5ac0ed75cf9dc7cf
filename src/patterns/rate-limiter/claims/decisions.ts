// A fold over the limiter's decisions, shared by the captions, the metrics and the picture.

import { pushWithin } from '../../../pattern-parts/algorithms/timeWindow.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { limitsOf, type RateLimiterSettings } from '../parameters.ts'
import type { RateLimiterTrace } from '../protocol/trace.ts'

type Outcome = 'admitted' | 'rejected'

interface Timed {
  /** In µs. */
  readonly t: number
}

export interface Decisions {
  readonly latest: Outcome | null
  /** The requests admitted within two windows of the latest one. A crash of the limiter erases them. */
  readonly remembered: SortedMap<Timed & { readonly call: number }>
  /** The requests admitted within one window of the latest one. */
  readonly lastWindow: SortedMap<Timed>
  /** The largest number of requests admitted within one window. */
  readonly peak: number
  readonly admitted: number
  readonly rejected: number
}

/** Returns the limiter's decision if the event forwards or rejects a request, and null otherwise. */
export function outcomeOf(event: TraceEvent<RateLimiterTrace>): Outcome | null {
  if (event.type !== 'message.sent' || event.from !== 'limiter') return null
  if (event.message.type === 'rejected') return 'rejected'
  return event.message.type === 'request' ? 'admitted' : null
}

/** A window that is too short for even one request at the allowed rate is judged over the interval between two requests. */
export function judgedWindowUs(settings: RateLimiterSettings, variant: string): number {
  const { windowUs, rate } = limitsOf(settings, variant)
  return Math.max(windowUs, Math.floor(US_PER_S / rate))
}

export function decisionsFold(windowUs: number): TraceFold<Decisions, RateLimiterTrace> {
  return {
    start: {
      latest: null,
      remembered: SortedMap.EMPTY,
      lastWindow: SortedMap.EMPTY,
      peak: 0,
      admitted: 0,
      rejected: 0,
    },
    next: (before, event) => {
      const { t } = event
      if (event.type === 'node.crashed' && event.node === 'limiter') return { ...before, remembered: SortedMap.EMPTY }
      const outcome = outcomeOf(event)
      if (event.type !== 'message.sent' || !outcome) return before
      if (outcome === 'rejected') return { ...before, latest: outcome, rejected: before.rejected + 1 }
      const lastWindow = pushWithin(before.lastWindow, { t }, windowUs)
      const peak = Math.max(before.peak, lastWindow.size)
      const remembered = pushWithin(before.remembered, { t, call: event.message.call }, 2 * windowUs)
      return { ...before, latest: outcome, remembered, lastWindow, peak, admitted: before.admitted + 1 }
    },
  }
}
