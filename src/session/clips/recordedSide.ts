// Makes a `Side` of a recorded run, so that the app's views can draw a run other than the open one.
import { create } from 'zustand'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { RecordedRun } from '../../runs/walkthroughs/evaluateStep.ts'
import { createConstantPace, type Frame } from '../../view/frame.ts'
import { createFramePublisher, nodeInterventionsOf } from '../playback/frames.ts'
import type { Side } from '../side.ts'
import { INITIAL_STATE, type SessionState } from '../state.ts'

export interface RecordedSide extends Side {
  /** Tells the views that the playback state has changed. */
  notify(): void
}

export function createRecordedSide(
  { run, pattern, recording }: RecordedRun,
  playbackState: () => Pick<Frame, 't' | 'pace' | 'playing'>,
): RecordedSide {
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const topology = pattern.topology(settings, run.variant, run.seed)
  const state: SessionState = { ...INITIAL_STATE, status: 'ready', done: true, run, pattern, settings, topology }
  const interventions = nodeInterventionsOf(state)
  const { frames, notify } = createFramePublisher({
    recording: () => recording,
    interventions: () => interventions,
    playbackState() {
      const playback = playbackState()
      // A recorded run takes no gesture.
      return { ...playback, gestureUs: playback.t }
    },
  })
  return {
    useStore: create<SessionState>()(() => state),
    frames,
    recording: () => recording,
    statusHistory: () => null,
    notify,
  }
}

/** Returns a side that is paused at `atUs`. */
export function createFrozenSide(recorded: RecordedRun, atUs: number): Side {
  const playbackState = { t: atUs, pace: createConstantPace(1), playing: false }
  return createRecordedSide(recorded, () => playbackState)
}
