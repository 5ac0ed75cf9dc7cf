// “Show what breaks” turns the open run into a situation. That is an edit, because Undo works on every screen, whereas Back
// would leave an embed or a “what if?”.
import type { Pattern, Situation } from '../../../pattern-api/definePattern.ts'
import { findHarmTime } from '../../../pattern-api/safeguards.ts'
import { headlines, playhead, usePlayback } from '../../../session/playback/playback.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import { situationToOpen } from '../../../session/runsToOpen.ts'
import { useSession } from '../../../session/store.ts'
import { useOwnEditCount } from '../../display/status/statusStore.ts'
import { revealStage } from '../../ui/state/panels.ts'

/** Playback speeds up as much as it needs to reach the harm within this time. */
const MAX_WAIT_S = 15

export function showHarm(situation: Situation, pattern: Pattern): void {
  const { applyEdit, compare } = useSession.getState()
  const { setSpeed, seek, play } = usePlayback.getState()
  const { run, options } = situationToOpen(pattern, situation)
  revealStage()
  if (useOwnEditCount.getState() === null) restoreOnReturn()
  compare(options.comparison ?? null)
  applyEdit(() => run)
  setSpeed(options.speed ?? 'auto')
  seek(options.atUs ?? 0)
  play()
  stopAtHarm(situation)
}

/** Returns to the user's run, and so undoes what they have tried in the other. */
export function returnToOwnRun(): void {
  const { past, undo } = useSession.getState()
  for (let count = past.length - (useOwnEditCount.getState() ?? past.length); count > 0; count--) undo()
}

/** Plays up to the harm, whose instant is known once the whole run has been simulated. */
function stopAtHarm(situation: Situation): void {
  const { run } = useSession.getState()
  const unsubscribe = useSession.subscribe((session) => {
    if (session.run === run && !session.done) return
    unsubscribe()
    const { playing, playTo } = usePlayback.getState()
    if (session.run === run && playing) playTo(findHarmTime(situation, headlines()), MAX_WAIT_S)
  })
}

/** Restores the run's twin, speed and playhead when the user returns, since Undo only brings back the run. */
function restoreOnReturn(): void {
  const { past, comparison, compare } = useSession.getState()
  const { autoSpeed, speed, setSpeed, seek } = usePlayback.getState()
  const atUs = playhead()
  useOwnEditCount.setState(past.length)
  const unsubscribe = useSession.subscribe((session, before) => {
    const event = runEventIn(session, before)
    const hasReturned = event === 'undone' && session.past.length <= past.length
    if (!hasReturned && event !== 'opened' && event !== 'closed') return
    unsubscribe()
    useOwnEditCount.setState(null)
    if (!hasReturned) return
    compare(comparison)
    setSpeed(autoSpeed ? 'auto' : speed)
    seek(atUs)
  })
}
