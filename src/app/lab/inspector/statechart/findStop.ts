import type { Trace } from '../../../../sim/replay/traceBuffer.ts'

/**
 * Returns the nearest of the `stops` after (1) or before (-1) `t`, or undefined. All times are in µs. Only the stops in
 * memory are known, so in a long run it returns the edge of that part, from which the worker simulates more.
 */
export function findStop(
  stops: readonly number[],
  t: number,
  direction: 1 | -1,
  { events, reachesEnd }: { readonly events: Trace; readonly reachesEnd: boolean },
): number | undefined {
  if (direction === -1) {
    const edge = events.start > 0 ? Math.min(t, events.at(events.start)?.t ?? t) - 1 : undefined
    return stops.findLast((stop) => stop < t) ?? edge
  }
  const edge = reachesEnd ? undefined : Math.max(t, events.at(events.length - 1)?.t ?? t)
  return stops.find((stop) => stop > t) ?? edge
}
