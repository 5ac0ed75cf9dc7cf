// What the marks say about the level. They describe the latest requests, and predict nothing. Times are in µs.
import type { Level, Present, Ruling } from '../../pattern-api/status.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import { US_PER_S } from '../../sim/time.ts'
import { COUNTED, type Ended, PATIENCE_US } from './recentRequests.ts'
import { countEnded, countSent, countServed, type FullRequestLog, isServed } from './requestLog.ts'

/** A stop takes this many failures in a row, or `COUNTED` once a request has been served. */
const FAILURES_TO_STOP = 10
/** Fewer requests than this can be most of them by chance. */
const FEWEST_TO_REFUTE = 5
/** A request that was sent this long before a fault, or before now, has had its chance. */
const WELL_BEFORE_US = 2 * US_PER_S

/** Under such faults, the next request may always get through, and may always be hit. */
export const strikeAtRandom = ({ drops, fail }: Faults): boolean =>
  drops.some(({ percent }) => percent < 100) || Object.values(fail).some((percent) => percent < 100)

/** Returns the level of marks that show harm. A few lucky marks prove nothing, so it is never `working`. */
export function levelOfMarks(ended: readonly Ended[], { t, faults }: Pick<Present, 't' | 'faults'>): Level {
  const latestServed = ended.findIndex(({ mark }) => isServed(mark))
  const hasStopped = latestServed < 0 ? ended.length >= FAILURES_TO_STOP : latestServed >= COUNTED
  // At a high rate, that many failures are only a moment.
  const isBrief = t - (ended[latestServed]?.endedAt ?? -Infinity) < US_PER_S
  return hasStopped && !isBrief && !strikeAtRandom(faults) ? 'stopped' : 'degraded'
}

export interface FirstFault {
  readonly at: number
  readonly levelBefore: Level | null | undefined
  /** True if the system has been `stopped` since then, other than by an earlier stop. */
  hasStoppedSystem(): boolean
}

/** True if the system was stopped before its first fault, and has served nothing since. */
export function isStillStopped(log: FullRequestLog, fault: FirstFault, t: number): boolean {
  // Without such a request, the system may only have been starting.
  if (countSent(log, fault.at - WELL_BEFORE_US) === 0) return false
  const served = countServed(log, t)
  if (fault.levelBefore === 'stopped') return served === countServed(log, fault.at - 1)
  // The fault may come before enough requests have failed to show the stop.
  return served === 0 && countEnded(log, t) >= FAILURES_TO_STOP
}

/** True if requests have been sent for a while, and ten have ended with none served, which the faults do not explain. */
export function hasNeverServed(log: FullRequestLog, fault: FirstFault, { t, faults }: Present): boolean {
  const wasTried = countSent(log, t - WELL_BEFORE_US) > 0 && countEnded(log, t) >= FAILURES_TO_STOP
  return wasTried && countServed(log, t) === 0 && !strikeAtRandom(faults) && !fault.hasStoppedSystem()
}

/** True if, of the latest requests sent at `from` or later, several have timed out, or most have failed or stay unanswered. */
export function refutesWorking(log: FullRequestLog, from: number, { t, wasWorking }: Present, ruling: Ruling): boolean {
  const isCounted = (index: number) => log.kinds[index] !== null && (log.sentAt[index] as number) >= from
  const isMost = (count: number, total: number) => count >= FEWEST_TO_REFUTE && count > total / (wasWorking ? 2 : 4)
  let [ended, timeouts, failures, old, unanswered] = [0, 0, 0, 0, 0]
  for (let end = countEnded(log, t), place = Math.max(0, end - COUNTED); place < end; place++) {
    const index = log.endOrder[place] as number
    if (!isCounted(index)) continue
    ended += 1
    if (log.marks[index] === 'unknown') timeouts += 1
    if (log.marks[index] === 'failed' && !ruling.refusesOnPurpose) failures += 1
  }
  for (let end = countSent(log, t - PATIENCE_US - 1), index = Math.max(0, end - COUNTED); index < end; index++) {
    if (!isCounted(index)) continue
    old += 1
    if ((log.endedAt[index] as number) > t) unanswered += 1
  }
  return timeouts >= (wasWorking ? 2 : 1) || isMost(timeouts + failures, ended) || isMost(unanswered, old)
}
