// Counts the duplicates that the network makes of a batch, because a batch is only lost with its last copy.
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { MessageDuplicated } from '../../../sim/trace.ts'
import type { LogTrace } from '../protocol/trace.ts'

export interface SpareCopies {
  /** By the message id of a duplicate, that of the message that the producer sent. */
  readonly originals: PersistentMap<number>
  /** By the id of that message, how many of its copies can still be lost. */
  readonly counts: PersistentMap<number>
}

export const NO_SPARE_COPIES: SpareCopies = { originals: EMPTY, counts: EMPTY }

export const originalOf = ({ originals }: SpareCopies, message: number) => lookUp(originals, String(message)) ?? message

export function addCopy(spares: SpareCopies, { id, of }: MessageDuplicated<LogTrace>): SpareCopies {
  const original = originalOf(spares, of)
  const count = lookUp(spares.counts, String(original)) ?? 0
  return {
    originals: put(spares.originals, String(id), original),
    counts: put(spares.counts, String(original), count + 1),
  }
}

/** Returns null if `message` was the last copy. */
export function loseCopy(spares: SpareCopies, message: number): SpareCopies | null {
  const key = String(originalOf(spares, message))
  const count = lookUp(spares.counts, key) ?? 0
  return count > 0 ? { ...spares, counts: put(spares.counts, key, count - 1) } : null
}
