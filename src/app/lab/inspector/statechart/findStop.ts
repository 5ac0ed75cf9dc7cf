import type { Trace } from '../../../../sim/replay/traceBuffer.ts'

export interface Stop {
  /** In µs. */
  readonly t: number
  /** Which of the transitions at that instant is meant, from 0. By default it is the last. */
  readonly rank?: number
}

/** Returns the index in `times` of the transition that is shown at a stop, or -1 before the first. */
export function indexOfStop(times: readonly number[], { t, rank }: Stop): number {
  const last = times.findLastIndex((time) => time <= t)
  return rank === undefined || times[last] !== t ? last : Math.min(last, times.indexOf(t) + rank)
}

/**
 * Returns the nearest transition after (1) or before (-1) a stop, or undefined. Only the `times` (µs) in memory are
 * known, so in a long run it returns the edge of that part, from which the worker simulates more.
 */
export function findStop(
  times: readonly number[],
  from: Stop,
  direction: 1 | -1,
  { events, reachesEnd }: { readonly events: Trace; readonly reachesEnd: boolean },
): Stop | undefined {
  const shown = indexOfStop(times, from)
  const index = direction === -1 && times[shown] !== from.t ? shown : shown + direction
  const t = times[index]
  if (t !== undefined) return { t, rank: index - times.indexOf(t) }
  if (direction === 1) return reachesEnd ? undefined : { t: Math.max(from.t, events.at(events.length - 1)?.t ?? 0) }
  return events.start > 0 ? { t: Math.min(from.t, events.at(events.start)?.t ?? from.t) - 1 } : undefined
}
