// Nodes show only the start of a backlog, so that the cost of a step does not depend on its length.
import type { SortedMap } from '../../../sim/sortedMap.ts'

const MAX_SHOWN = 40

/** Backlogs are immutable, and most steps leave them as they are. */
const cache = new WeakMap<SortedMap<unknown>, readonly number[]>()

/** The numbers of the oldest messages in a backlog. */
export function showOldest<Entry>(backlog: SortedMap<Entry>, numberOf: (entry: Entry) => number): readonly number[] {
  const cached = cache.get(backlog)
  if (cached) return cached
  const numbers: number[] = []
  for (const [, entry] of backlog) if (numbers.push(numberOf(entry)) === MAX_SHOWN) break
  cache.set(backlog, numbers)
  return numbers
}
