// What the stories and the lesson’s figure checks read from a run.
import type { Instant } from '../../../../pattern-api/walkthrough.ts'
import { nodeFields } from '../../protocol/calls.ts'
import { type ChordTrace, lookupResultOf } from '../../protocol/trace.ts'

/** No jitter and no background lookups, so that each step shows exactly one lookup. */
export const EXACT = { jitter: 0, requestRate: 0 }

/** The hops and the result of the last lookup that returned a node. */
export function lastLookup({ trace }: Instant<ChordTrace>) {
  const result = [...trace].flatMap((event) => lookupResultOf(event) ?? []).at(-1)
  return { hops: result ? result.path.length - 1 : 0, returned: result?.owner ?? '' }
}

export const successorOf = (node: string, { nodes }: Instant) => nodeFields.of(nodes[node]).successor
