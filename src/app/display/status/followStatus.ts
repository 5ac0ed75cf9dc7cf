// Keeps a status on the playhead. Times of the run are in µs.

import type { Status } from '../../../pattern-api/status.ts'
import { frames } from '../../../session/playback/playback.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import { categoryOf } from '../../../sim/interventionCategory.ts'
import { boundariesOf } from '../../../sim/interventions/boundaries.ts'
import type { Run } from '../../../sim/run.ts'
import type { Frame } from '../../../view/frame.ts'
import { currentTick } from '../../../view/throttleFrames.ts'
import { type HeldStatus, holdStatus } from './holdStatus.ts'

/** A playhead that skips more than this many seconds of playback was moved by the user. */
const JUMP_S = 0.5

/** During playback, a status may lag by this many seconds. At normal speed, the history's samples are then enough. */
const LAG_S = 0.2

export function statusOfFrame({ t, playing, pace }: Frame): Status | null {
  return statusHistory()?.statusAt(t, playing ? pace.after(t, LAG_S) - t : 0) ?? null
}

interface FollowedStatus {
  /** It is held for long enough to be read. */
  readonly status: Status
  readonly exact: Status
  /** The number of faults, repairs and operator actions so far. */
  readonly actionCount: number
}

/** Returns a function that stops following. `run` is the open run. */
export function followStatus(run: Run, publish: (followed: FollowedStatus) => void): () => void {
  const actions = boundariesOf(run.interventions.filter((line) => categoryOf(line) !== 'request'))
  let held: HeldStatus | null = null
  let last = { t: -1, tick: -1, playing: false, actionCount: -1 }

  function update(): void {
    const frame = frames.current()
    const { t, playing, pace } = frame
    const tick = currentTick('text')
    const actionCount = actions.findLastIndex(({ at }) => at <= t) + 1
    const hasActed = actionCount !== last.actionCount
    const isDue = playing ? tick !== last.tick : last.playing || t !== last.t
    if (!hasActed && !isDue) return
    const session = useSession.getState()
    // Until an edit has been simulated, the sentence stays.
    const status = session.run === run && !session.outdated && statusOfFrame(frame)
    if (!status) return
    const isExact = !playing || hasActed || t < last.t || pace.seconds(last.t, t) > JUMP_S
    held = holdStatus(isExact ? null : held, status, performance.now())
    last = { t, tick, playing, actionCount }
    publish({ status: held.status, exact: status, actionCount })
  }

  update()
  return frames.subscribe(update)
}
