// The twin: the second run of a comparison. It has its own worker but shares the playhead. It is recomputed whenever
// the open run or the comparison changes.
import { create } from 'zustand'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { type Comparison, twinOf } from '../runs/comparison.ts'
import { patternFor } from '../runs/subjects/designOfRun.ts'
import type { Intervention } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import { createSimulationClient } from '../worker/client.ts'
import { isSameRun } from './branches/controller.ts'
import { validateEdit } from './edits.ts'
import { createFramePublisher, followFrontier, nodeInterventionsOf } from './playback/frames.ts'
import { frames, type Playback, showBeside } from './playback/playback.ts'
import type { Side } from './side.ts'
import { type BridgeDeps, createSimulationBridge } from './simulationBridge.ts'
import { INITIAL_STATE, type SessionState } from './state.ts'
import { type Session, useSession } from './store.ts'

/**
 * Returns a twin that can be simulated. `leftOut` lists the interventions of the open run that are invalid in the twin,
 * for example because their node does not exist there.
 */
export function resolveTwin(
  run: Run,
  comparison: Comparison,
  pattern: Pattern,
): { readonly run: Run; readonly leftOut: readonly Intervention[] } {
  const twin = twinOf(run, comparison, pattern)
  const validation = validateEdit(twin, twin, pattern)
  // The run and the comparison are already valid, and invalid interventions are dropped, so no problem is expected.
  return 'problems' in validation ? { run: twin, leftOut: [] } : { run: validation.run, leftOut: validation.dropped }
}

export interface TwinDeps extends BridgeDeps {
  readonly useSession: Session['useSession']
  /** The frames of the open run, which set the twin's playhead. */
  readonly frames: Side['frames']
  readonly showBeside: Playback['showBeside']
}

interface Twin extends Side {
  /** Stops simulating until the returned function is called. */
  suspendSimulation(): () => void
}

export function createTwin({ useSession: session, frames: openFrames, showBeside, ...bridgeDeps }: TwinDeps): Twin {
  const useStore = create<SessionState>()(() => INITIAL_STATE)
  const bridge = createSimulationBridge(bridgeDeps, useStore.getState, useStore.setState)
  const timeToShow = followFrontier(useStore.getState, bridge.recording)
  const publisher = createFramePublisher({
    recording: bridge.recording,
    interventions: () => nodeInterventionsOf(useStore.getState()),
    playbackState() {
      const open = openFrames.current()
      return { ...open, t: timeToShow(open.t) }
    },
  })
  showBeside(bridge.recording)
  let unsubscribe: (() => void) | null = null

  function sync(): void {
    const { run, pattern, comparison } = session.getState()
    if (!run || !pattern || !comparison) return stop()
    const twin = resolveTwin(run, comparison, pattern).run
    const before = useStore.getState()
    unsubscribe ??= openFrames.subscribe(() => {
      bridge.setPlayhead(openFrames.current().t)
      publisher.notify()
    })
    const isShown = before.status !== 'unapproved' && before.pattern === patternFor(twin, pattern)
    if (isShown && before.run && isSameRun(before.run, twin)) publishFrontier()
    else bridge.show(twin, pattern, {})
  }

  function stop(): void {
    if (!unsubscribe) return
    unsubscribe()
    unsubscribe = null
    bridge.close()
  }

  /**
   * Updates `twinFrontier` in the session, the time up to which playback can advance. Playback does not wait for a twin
   * that has finished or failed.
   */
  function publishFrontier(): void {
    const { status, done, frontier, resimulating } = useStore.getState()
    const isOver = done || status === 'failed'
    const twinFrontier = resimulating ? openFrames.current().t : isOver ? Number.POSITIVE_INFINITY : frontier
    const { comparison, twinFrontier: before } = session.getState()
    if (comparison && twinFrontier !== before) session.setState({ twinFrontier })
  }

  useStore.subscribe(() => {
    publishFrontier()
    publisher.notify()
  })
  session.subscribe((state, before) => {
    const wasApproved = before.status === 'unapproved' && state.status !== 'unapproved'
    if (state.run !== before.run || state.comparison !== before.comparison || wasApproved) sync()
  })
  sync()

  const { recording, statusHistory, suspend } = bridge
  return { useStore, frames: publisher.frames, recording, statusHistory, suspendSimulation: suspend }
}

export const twin = createTwin({
  useSession,
  frames,
  showBeside,
  connect: createSimulationClient,
  nextFrame: (paint) => requestAnimationFrame(paint),
})
