// Extends a run, so that the effect of an intervention near its end can be seen.
import type { Pattern, Situation } from '../pattern-api/definePattern.ts'
import { UNTIL_MAX_US } from '../runs/reading/checkRun.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../sim/time.ts'

/** The share of a run that counts as its end. */
const END_SHARE = 0.25
/**
 * The time to leave after an intervention, as a share of the pattern's default duration, which reflects its pace. It is
 * as long as its effect may take to become clear.
 */
const FOLLOW_UP_SHARE = 0.3
/** “Your turn” has a pace of its own, so there it is a share of the situation. */
const YOUR_TURN_SHARE = 0.6

/**
 * Returns the run, extended to a whole number of seconds if too little of it follows `atUs`. The length of a `situation`
 * only suits its script, whereas any other length was someone's choice, and is kept unless `atUs` is near the end. A
 * challenge is never extended, because its deadline is fixed.
 */
export function extendRunAfter(atUs: number, run: Run, pattern: Pattern, situation?: Situation): Run {
  const followUpMs = situation?.yourTurn ? situation.untilMs * YOUR_TURN_SHARE : pattern.untilMs * FOLLOW_UP_SHARE
  const followUpUs = followUpMs * US_PER_MS
  const neededUs = situation ? followUpUs : Math.min(run.until * END_SHARE, followUpUs)
  if (run.until - atUs >= neededUs || run.challenge !== undefined) return run
  return { ...run, until: Math.min(Math.ceil((atUs + followUpUs) / US_PER_S) * US_PER_S, UNTIL_MAX_US) }
}

/** A gesture at the run's last instant comes a microsecond after its events, so it needs a longer run to be valid. */
export function withRoomForGesture(atUs: number | undefined, run: Run, pattern: Pattern, situation?: Situation): Run {
  return atUs === run.until + 1 ? extendRunAfter(run.until, run, pattern, situation) : run
}
