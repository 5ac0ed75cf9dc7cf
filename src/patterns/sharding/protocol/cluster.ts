// The initial keys and placement, and the views through which nodes learn about a rebalancing.

import { ids, maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { ShardingSettings } from '../parameters.ts'
import { createPlacement, type Placement } from './placement.ts'

export const COORDINATOR = 'coordinator'

/** `user_00` to `user_99`, in order. With these names, every strategy behaves close to its average. */
export function initialKeys({ keys }: Pick<ShardingSettings, 'keys'>): readonly string[] {
  return Array.from({ length: keys }, (_, at) => `user_${String(at).padStart(2, '0')}`)
}

export function initialPlacement(
  settings: Pick<ShardingSettings, 'shards' | 'keys' | 'virtualNodes'>,
  variant: string,
): Placement {
  const { shards, virtualNodes } = settings
  return createPlacement(variant, ids('shard', shards), initialKeys(settings), virtualNodes)
}

/** `next` is the target placement during a rebalancing, and null otherwise. */
export type View = { readonly now: Placement; readonly next: Placement | null }

/** Each rebalancing produces two views: one when it starts and one when it ends. */
export function isNewer({ now, next }: View, than: View): boolean {
  return now.view === than.now.view ? next !== null && than.next === null : now.view > than.now.view
}

/** The disk key of the view. It contains spaces, so it cannot collide with a stored key. */
export const VIEW_KEY = 'who has what'

/** How long a node waits for a reply before it resends a control message. */
export function resendMs(settings: ShardingSettings): number {
  return 500 + 2 * maxLatencyMs(settings)
}
