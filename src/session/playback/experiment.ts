// How the lab plays a run that the user is free to break. Times are in µs.
import { isFaultIn } from '../../pattern-api/faultActions.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { changedParameters, divergenceTime } from '../branches/runDiff.ts'
import { extendRunAfter } from '../extendRun.ts'
import { openedRunOf } from '../origin.ts'
import type { SessionActions, SessionState } from '../state.ts'

/** False where something else judges the run and plays it: in a story, a challenge, an exercise or a design. */
export function isFreeRun({ run, walkthrough }: SessionState): boolean {
  return run !== null && !walkthrough && run.challenge === undefined && run.program === undefined && !run.design
}

/** True if the user has changed what happens in the open run. */
export function isExperiment(session: SessionState): boolean {
  const { run, past } = session
  return run !== null && isFreeRun(session) && divergenceTime(openedRunOf(run, past), run) <= run.until
}

export function switchesSafeguard(before: SessionState, { run, pattern }: SessionState): boolean {
  if (!run || !pattern || before.run?.variant !== run.variant) return false
  const changed = changedParameters(before.run, run)
  return pattern.parameters.some(({ id, safeguard }) => safeguard && changed.includes(id))
}

/** Says how “Your turn” goes on at its end. Returns null for any other run, and once the user has added a fault. */
export function continuationOf({ run, pattern, origin, walkthrough }: SessionState): 'extend' | 'repeat' | null {
  const yourTurn = origin?.situation.yourTurn
  if (!run || !pattern || !yourTurn || walkthrough) return null
  if (run.interventions.some((line) => isFaultIn(pattern, line))) return null
  return yourTurn.repeats ? 'repeat' : 'extend'
}

/** Extends a run that has ended. For an untouched situation that is an edit, so that the run remembers where it came from. */
export function lengthen({ run, pattern, origin, past, setUntil, extendRun }: SessionState & SessionActions): void {
  if (run && pattern && origin && !origin.situation.yourTurn && past.length === 0)
    setUntil(extendRunAfter(run.until, run, pattern, origin.situation).until)
  else extendRun()
}

export function startOf({ origin }: SessionState): number {
  return (origin?.situation.atMs ?? 0) * US_PER_MS
}

/** A replay starts this share of the run before the first change. */
const LEAD_IN = 0.03

/** Returns where to start playing, in order to see how the open run differs from `before`. */
export function replayStartOf(session: SessionState, before: Run): number {
  const run = session.run ?? before
  const changeUs = Math.min(divergenceTime(before, run), run.until)
  const leadInUs = Math.max(0, Math.floor(changeUs - run.until * LEAD_IN))
  // A change of settings takes effect at 0, where the situation may have nothing to show yet.
  return changeUs > 0 && changeUs < startOf(session) ? leadInUs : Math.max(leadInUs, startOf(session))
}
