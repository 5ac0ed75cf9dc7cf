// Follows the writes that each leader has yet to receive from the others, and the updates that were lost.
import { mergeVersions, type Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import { type Copies, copiesFold } from '../../../pattern-parts/status/missingWrites.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { followUpdates, type Updates } from '../claims/lostUpdates.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import { productRecord } from '../protocol/leader.ts'
import { EMPTY, LIKES_KEY, type Product } from '../protocol/product.ts'
import type { MultiLeaderTrace } from '../protocol/trace.ts'

export interface Leaders {
  readonly copies: Copies<Product>
  readonly updates: Updates
}

export function followLeaders(settings: MultiLeaderSettings): TraceFold<Leaders, MultiLeaderTrace> {
  const [copies, updates] = [followCopies(settings), followUpdates(settings.conflict, settings.ownRows)]
  return {
    start: { copies: copies.start, updates: updates.start },
    next: (before, event, id) => ({
      copies: copies.next(before.copies, event, id),
      updates: updates.next(before.updates, event, id),
    }),
  }
}

const followCopies = (settings: MultiLeaderSettings) =>
  copiesFold<Product, MultiLeaderTrace>({
    empty: EMPTY,
    contentAfter: (event) => productRecord.writtenBy(event)?.product,
    writeSentBy: (event) =>
      event.type === 'message.sent' && event.message.type === 'change'
        ? { to: event.to, stream: streamOf(event.from, event.message.product), write: event.message.product }
        : undefined,
    has: (product, update) => includes(product, update, settings),
  })

/** A city's later updates to a register or to its counter supersede its earlier ones. Tags are independent. */
const streamOf = (city: string, { values, tags }: Product) => JSON.stringify([city, Object.keys(values), tags])

function includes({ values, likes, tags }: Product, update: Product, { conflict }: MultiLeaderSettings): boolean {
  const hasVersions = ([key, versions]: [string, Versions]) => {
    const local = ownValue(values, key) ?? []
    return mergeVersions(local, versions, conflict === 'lww' || key === LIKES_KEY ? 'lww' : 'versionVector') === local
  }
  return (
    Object.entries(update.values).every(hasVersions) &&
    Object.entries(update.likes).every(([city, row]) => row.every((count, at) => count <= (likes[city]?.[at] ?? 0))) &&
    Object.keys(update.tags.added).every((op) => op in tags.added) &&
    Object.keys(update.tags.removed).every((op) => op in tags.removed)
  )
}
