// Reads from the log the requests that a status counts, and those before the first fault that it compares them with.
// Times are in µs.
import type { Mark } from '../../pattern-api/status.ts'
import type { OperationSnapshot } from '../../sim/replay/runSnapshot.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { countEnded, type FullRequestLog } from './requestLog.ts'

export interface Ended {
  readonly kind: LocalizedText | null
  readonly mark: Mark
  readonly endedAt: number
  readonly duration: number
}

export interface Recent {
  /** The latest first. They are taken in the order in which they ended, since successes end sooner than timeouts. */
  readonly ended: readonly Ended[]
  /** Counts those that are still waiting, and for which `test` holds. */
  countWaiting(test: (kind: LocalizedText | null, duration: number) => boolean): number
}

/** How one kind of request went before the first fault. */
export interface Usual {
  readonly failureShare: number
  /** The median and the 80th percentile of the successes. Both are Infinity if there were none. */
  readonly median: number
  readonly high: number
}

/** By the English name of each kind. */
export type Baseline = ReadonlyMap<string, Usual>

export const NO_BASELINE: Baseline = new Map()

/** A status counts this many requests, or up to `ENDED_MAX` if failures are rare. That bounds its cost at any rate. */
export const COUNTED = 20
export const ENDED_MAX = 100
/** Without a baseline, a request is simply on its way for this long. */
export const PATIENCE_US = 5 * US_PER_S

/** Returns the latest requests that were sent at `from` or later, and have ended by `to`. */
function endedBetween(log: FullRequestLog, from: number, to: number): Ended[] {
  const ended: Ended[] = []
  for (let place = countEnded(log, to) - 1; place >= 0 && ended.length < ENDED_MAX; place--) {
    const index = log.endOrder[place] as number
    const [sentAt, endedAt] = [log.sentAt[index] as number, log.endedAt[index] as number]
    if (endedAt < from) break
    const kind = log.kinds[index] ?? null
    if (sentAt >= from) ended.push({ kind, mark: log.marks[index] as Mark, endedAt, duration: endedAt - sentAt })
  }
  return ended
}

export function recentRequests(
  log: FullRequestLog,
  since: number,
  t: number,
  openRequests: () => readonly OperationSnapshot[],
): Recent {
  const countWaiting: Recent['countWaiting'] = (test) => {
    let count = 0
    for (const { id, invoked } of openRequests())
      if (invoked >= since && test(log.kinds[id - 1] ?? null, t - invoked)) count += 1
    return count
  }
  return { ended: endedBetween(log, since, t), countWaiting }
}

export interface Group {
  readonly kind: LocalizedText
  readonly ended: readonly Ended[]
}

/** Groups the requests by kind, without those that are never counted. */
export function groupByKind(all: readonly Ended[]): Group[] {
  const groups: { kind: LocalizedText; ended: Ended[] }[] = []
  for (const request of all) {
    const { kind } = request
    const group = kind && groups.find((other) => other.kind.en === kind.en)
    if (group) group.ended.push(request)
    else if (kind) groups.push({ kind, ended: [request] })
  }
  return groups
}

export const hasSucceeded = ({ mark }: Ended): boolean => mark === 'succeeded'

/** The durations of the successes, shortest first. */
export function durationsOf(ended: readonly Ended[]): number[] {
  return ended
    .filter(hasSucceeded)
    .map(({ duration }) => duration)
    .sort((a, b) => a - b)
}

export const percentileOf = (sorted: readonly number[], rank: number): number =>
  sorted[Math.floor((sorted.length - 1) * rank)] ?? Number.POSITIVE_INFINITY

export function measureBaseline(log: FullRequestLog, from: number, firstFault: number): Baseline {
  const usualOf = (ended: readonly Ended[]): Usual => {
    const durations = durationsOf(ended)
    const failureShare = 1 - durations.length / ended.length
    return { failureShare, median: percentileOf(durations, 0.5), high: percentileOf(durations, 0.8) }
  }
  return new Map(
    groupByKind(endedBetween(log, from, firstFault - 1)).map(({ kind, ended }) => [kind.en, usualOf(ended)]),
  )
}
