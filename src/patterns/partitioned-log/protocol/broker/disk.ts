// How logs are stored on disk. Each segment has a slot, and a partition has enough slots that retention always leaves some
// free. Kafka deletes a segment’s file instead of reusing it.

import { diskRecords } from '../../../../pattern-parts/node/diskRecords.ts'
import type { Json } from '../../../../sim/json.ts'
import { append, dropBefore, emptyLog, type Log, SEGMENT, type Segment, segmentOf } from './log.ts'
import type { Checkpoint } from './replica.ts'

/** A corrupt segment reads as null. */
export const segmentRecords = diskRecords<Segment | null>()
export const checkpointRecords = diskRecords<Checkpoint>()

const segmentKey = (partition: number, segment: number, slots: number) => `p${partition}.${segment % slots}`
export const checkpointKey = (partition: number) => `checkpoint${partition}`

/** The number of disk slots for one partition. */
export function slotCount(retentionRecords: number): number {
  return Math.ceil(retentionRecords / SEGMENT) + 4
}

/** The disk writes for the part of the log that has changed, from offset `from` onwards. */
export function pages(partition: number, log: Log, from: number, written: number, slots: number) {
  const first = segmentOf(log.segments[0]?.base ?? log.end)
  const last = log.segments.length === 0 ? segmentOf(log.end) - 1 : first + log.segments.length - 1
  const found: { readonly key: string; readonly value: Segment }[] = []
  for (let at = Math.max(first, segmentOf(from)); at <= Math.max(last, written); at++) {
    const segment = log.segments[at - first]
    const value = { base: segment?.base ?? at * SEGMENT, records: segment?.records ?? [] }
    found.push({ key: segmentKey(partition, at, slots), value })
  }
  return { pages: found, written: last }
}

/**
 * Recovers the log from disk: the longest contiguous run of segments that ends with the newest one. As in Kafka's
 * LogLoader, the segments before `start` were deleted, even if that leaves none, and a corrupt segment is dropped with
 * all those after it (recoverLog). `written` is the last segment on disk, so that the next flush erases them.
 * Simplified: Kafka keeps a segment's records up to the damage, and checks only the segments that were not flushed,
 * after an unclean shutdown.
 */
export function logOnDisk(partition: number, disk: Readonly<Record<string, Json>>, start: number, slots: number) {
  const stored: Segment[] = []
  let damagedAt = Number.POSITIVE_INFINITY
  for (let at = segmentOf(start); at < segmentOf(start) + slots; at++) {
    const key = segmentKey(partition, at, slots)
    const segment = segmentRecords.read(key, disk[key])
    if (segment === null) damagedAt = Math.min(damagedAt, at * SEGMENT)
    else if (segment && segment.records.length > 0) stored.push(segment)
  }
  stored.sort((a, b) => a.base - b.base)
  const log = joinSegments(stored.filter(({ base }) => base < damagedAt))
  return {
    log: log.end > start ? dropBefore(log, start) : emptyLog(start),
    written: segmentOf(Math.max(start - 1, stored.at(-1)?.base ?? -1)),
  }
}

function joinSegments(found: readonly Segment[]): Log {
  const lastGap = found.findLastIndex((one, at) => {
    const before = found[at - 1]
    return before !== undefined && before.base + before.records.length !== one.base
  })
  const contiguous = found.slice(Math.max(0, lastGap))
  return contiguous.reduce((before, { records }) => append(before, records), emptyLog(contiguous[0]?.base ?? 0))
}
