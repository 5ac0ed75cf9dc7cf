// Builds the frame that views draw: the snapshot and the faults of a recording at the playhead.
import type { Intervention } from '../../sim/intervention.ts'
import { expandAllHosts } from '../../sim/interventions/hosts.ts'
import type { Recording } from '../../sim/replay/recording.ts'
import type { Frame, FrameSource } from '../../view/frame.ts'
import type { SessionState } from '../state.ts'
import { createFaultsMemo } from './faultsMemo.ts'

export interface FrameInputs {
  recording(): Recording
  interventions(): readonly Intervention[]
  playbackState(): Pick<Frame, 't' | 'gestureUs' | 'pace' | 'playing'>
}

const NO_INTERVENTIONS: readonly Intervention[] = []

/** Returns the run's interventions, with those that target a host expanded to its nodes. */
export function nodeInterventionsOf({
  run,
  topology,
}: Pick<SessionState, 'run' | 'topology'>): readonly Intervention[] {
  return run && topology ? expandAllHosts(run.interventions, topology.nodes) : NO_INTERVENTIONS
}

/**
 * Returns a function that gives the time (µs) to show for a playhead. It waits at the frontier, so that nothing is shown of
 * an instant that has not been simulated. After an edit, it stays where it was for as long as the former trace does.
 */
export function followFrontier(
  getState: () => Pick<SessionState, 'frontier' | 'outdated'>,
  getRecording: () => Recording,
): (playheadUs: number) => number {
  let shownUs = 0
  let shownRecording: Recording | undefined
  return (playheadUs) => {
    const { frontier, outdated } = getState()
    const keptUs = outdated && shownRecording === getRecording() ? shownUs : 0
    shownRecording = getRecording()
    shownUs = Math.min(playheadUs, Math.max(frontier, keptUs))
    return shownUs
  }
}

interface FramePublisher {
  readonly frames: FrameSource
  /** Calls the listeners if the frame has changed since they were last called. */
  notify(): void
  hasListeners(): boolean
}

export function createFramePublisher(inputs: FrameInputs): FramePublisher {
  const listeners = new Set<() => void>()
  const faultsAt = createFaultsMemo()
  let frame: Frame | null = null
  let recordingVersion = -1
  let lastNotified: Frame | null = null

  function current(): Frame {
    const { t, gestureUs, pace, playing } = inputs.playbackState()
    const recording = inputs.recording()
    const snapshot = recording.snapshotAt(t)
    const faults = faultsAt(inputs.interventions(), t)
    const isUnchanged =
      recordingVersion === recording.version &&
      frame?.t === t &&
      frame.gestureUs === gestureUs &&
      frame.snapshot === snapshot &&
      frame.faults === faults &&
      frame.pace === pace &&
      frame.playing === playing
    recordingVersion = recording.version
    if (!frame || !isUnchanged) {
      const outcomeOf = (id: number) => recording.messageOutcome(id)
      const { events } = recording
      frame = { t, gestureUs, snapshot, faults, speed: pace.speedAt(t), pace, playing, events, outcomeOf }
    }
    return frame
  }

  return {
    frames: {
      current,
      subscribe(listener) {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
    },
    hasListeners: () => listeners.size > 0,
    notify() {
      const next = current()
      if (next === lastNotified) return
      lastNotified = next
      for (const listener of listeners) listener()
    },
  }
}
