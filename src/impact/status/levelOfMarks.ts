// The level that the marks give where a pattern's rules give none. A few lucky marks prove nothing, so it is never `working`.
import type { Level, Present } from '../../pattern-api/status.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { Ended, Recent } from './recentRequests.ts'

/** A stop takes this many failures in a row, and no success in the last second. */
const FAILURES_TO_STOP = 10
/** Between this many failures in a row and a stop, it could go either way. */
const FAILURES_TO_DOUBT = 3

/** Requests pile up if this many times more are waiting than have ended. */
const PILE_UP = 2

const isServed = ({ mark }: Ended) => mark === 'succeeded' || mark === 'partial'

/** For marks that show harm, or have done so since the latest action. */
export function levelOfMarks({ ended, countWaiting }: Recent, { t, faults }: Present): Level | null {
  // Under faults that strike at random, the next request may always get through.
  const percents = [...faults.drops.map(({ percent }) => percent), ...Object.values(faults.fail)]
  const isRandom = percents.some((percent) => percent < 100)
  const latestServed = ended.findIndex(isServed)
  // While requests pile up, the few that have ended say little about the next, unless only chance tells them apart.
  const isPilingUp = ended.length < FAILURES_TO_STOP && countWaiting() > PILE_UP * ended.length
  if (isPilingUp && !(isRandom && latestServed >= 0)) return null
  const failuresInARow = latestServed < 0 ? ended.length : latestServed
  if (isRandom ? failuresInARow < FAILURES_TO_STOP : latestServed >= 0 && failuresInARow < FAILURES_TO_DOUBT)
    return 'degraded'
  if (t - (ended[latestServed]?.endedAt ?? -Infinity) < US_PER_S) return 'degraded'
  return !isRandom && failuresInARow >= FAILURES_TO_STOP ? 'stopped' : null
}
