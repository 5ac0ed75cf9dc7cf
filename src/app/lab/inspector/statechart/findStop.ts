import type { Trace } from '../../../../sim/replay/traceBuffer.ts'

/**
 * Returns the nearest of `times` after (1) or before (-1) `t`, or undefined. All are in µs. Only the times in memory are
 * known, so in a long run it returns the edge of that part, from which the worker simulates more.
 */
export function findStop(
  times: readonly number[],
  t: number,
  direction: 1 | -1,
  { events, reachesEnd }: { readonly events: Trace; readonly reachesEnd: boolean },
): number | undefined {
  const stop = direction === 1 ? times.find((time) => time > t) : times.findLast((time) => time < t)
  if (stop !== undefined) return stop
  if (direction === 1) return reachesEnd ? undefined : Math.max(t, events.at(events.length - 1)?.t ?? 0)
  return events.start > 0 ? Math.min(t, events.at(events.start)?.t ?? t) - 1 : undefined
}
