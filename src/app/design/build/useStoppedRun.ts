import { useLayoutEffect } from 'react'
import { pauseAt, playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { select, useUiStore } from '../../ui/state/uiStore.ts'

/**
 * Stops playback and the simulation while the design is being built. The playhead waits at 0, so that the designs on
 * the way count as unwatched and leave no branches. Afterwards, a changed design plays from the start, and an unchanged
 * one is as it was left.
 */
export function useStoppedRun(): void {
  const opening = useSession((session) => session.opening)
  // A clip's stretch and closing sentence come from the open run's trace.
  const needsTrace = useUiStore((ui) => ui.dialog === 'clip')
  useLayoutEffect(() => (needsTrace ? undefined : useSession.getState().suspendSimulation()), [needsTrace])
  useLayoutEffect(() => twin.suspendSimulation(), [])
  useLayoutEffect(() => {
    const { pattern } = useSession.getState()
    const { playing: wasPlaying, play, seek } = usePlayback.getState()
    const leftAtUs = playhead()
    pauseAt(0)
    // The node or message that the lab has selected may not survive an edit.
    select(null)
    return () => {
      const session = useSession.getState()
      // Another run has opened, or the user is being taken to a particular instant.
      if (session.opening !== opening || playhead() > 0) return
      const startUs = session.pattern === pattern ? leftAtUs : 0
      seek(startUs)
      if (wasPlaying || startUs === 0) play()
    }
  }, [opening])
}
