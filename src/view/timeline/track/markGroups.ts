// Groups a run's requests into marks that do not overlap. Times are in µs.
import { type MarkCounts, markAt, noMarks, type RequestLog } from '../../../impact/status/requestLog.ts'

/** Requests that were sent at about the same time, as they are known at some instant. */
export interface MarkGroup {
  /** When the first was sent. */
  readonly sentAt: number
  /** The index in the log that follows the last. */
  readonly end: number
  readonly counts: Readonly<MarkCounts>
  /** The total time that the successes took. */
  readonly successUs: number
  /** The indexes of the requests that are waiting, oldest first. */
  readonly waiting: readonly number[]
  /** When the latest of them was sent or ended. */
  readonly changedAt: number
}

/**
 * Returns the groups at `t`. Each has the requests of `spanUs`, starting with the first that the previous one left out.
 * Given the groups of another instant, for the same log and span, it reads only the requests that are new or waiting.
 */
export function groupMarks(
  log: RequestLog,
  spanUs: number,
  t: number,
  earlier: readonly MarkGroup[] = [],
): readonly MarkGroup[] {
  const groups: MarkGroup[] = []
  for (let first = 0; first < log.sentAt.length && (log.sentAt[first] as number) <= t;) {
    const sentAt = log.sentAt[first] as number
    const known = earlier[groups.length]
    const start =
      known && known.changedAt <= t
        ? known
        : { sentAt, end: first, counts: noMarks(), successUs: 0, waiting: [], changedAt: sentAt }
    const group = advance(start, log, Math.min(t, sentAt + spanUs), t)
    groups.push(group)
    first = group.end
  }
  return groups
}

/** Adds the requests that were sent up to `lastSentAt`, and the outcomes that are known at `t`. */
function advance(group: MarkGroup, log: RequestLog, lastSentAt: number, t: number): MarkGroup {
  const isIncluded = (index: number) => index < log.sentAt.length && (log.sentAt[index] as number) <= lastSentAt
  if (!isIncluded(group.end) && group.waiting.every((index) => markAt(log, index, t) === 'waiting')) return group
  const counts = { ...group.counts, waiting: 0 }
  const waiting: number[] = []
  let { end, successUs, changedAt } = group
  function count(index: number): void {
    const mark = markAt(log, index, t)
    const [sentAt, endedAt] = [log.sentAt[index] as number, log.endedAt[index] as number]
    counts[mark] += 1
    changedAt = Math.max(changedAt, mark === 'waiting' ? sentAt : endedAt)
    if (mark === 'waiting') waiting.push(index)
    if (mark === 'succeeded') successUs += endedAt - sentAt
  }
  for (const index of group.waiting) count(index)
  for (; isIncluded(end); end++) count(end)
  return { sentAt: group.sentAt, end, counts, successUs, waiting, changedAt }
}

export function sumCounts(groups: readonly MarkGroup[]): MarkCounts {
  const totals = noMarks()
  for (const { counts } of groups) {
    totals.succeeded += counts.succeeded
    totals.partial += counts.partial
    totals.failed += counts.failed
    totals.unknown += counts.unknown
    totals.refused += counts.refused
    totals.waiting += counts.waiting
  }
  return totals
}
