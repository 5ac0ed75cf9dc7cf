import { continuationOf } from '../../../session/playback/experiment.ts'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { openPresentation } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'

/**
 * Jumps to where the playing run will stop: its situation's conclusion, or else its end. Returns false if there is nothing to
 * skip, as in “Your turn”, which never ends.
 */
export function skipToOutcome(): boolean {
  const session = useSession.getState()
  const { playing, autoSpeed, seek } = usePlayback.getState()
  const conclusionUs = autoSpeed ? openPresentation(session)?.endUs : undefined
  const endUs = continuationOf(session) ? undefined : session.run?.until
  const stopUs = [conclusionUs, endUs].find((t) => t !== undefined && t > playhead())
  // The last microsecond is played, so that the run concludes as it would have by itself.
  if (!playing || stopUs === undefined || playhead() >= stopUs - 1) return false
  seek(stopUs - 1)
  return true
}
