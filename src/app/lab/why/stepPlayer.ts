// Shows the steps of an explanation on the stage. It lets go as soon as the user moves the playhead.
import type { Step } from '../../../runs/why/steps.ts'
import { readingTimeOf } from '../../../session/playback/captionFold.ts'
import { pauseAt, playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useShownStep } from '../../display/why/useShownStep.ts'

/** The longest that playback takes from one step to the next, in wall-clock seconds. */
export const TRAVEL_S = 3

let cancel = () => {}

/** Gives the caption back to the run. */
export function hideStep(): void {
  cancel()
  useShownStep.setState({ step: null, isPlaying: false })
}

/** Pauses at the step, with its sentence as the headline. */
export function showStep(step: Step): void {
  cancel()
  pauseAt(step.at)
  useShownStep.setState({ step, isPlaying: false })
  cancel = usePlayback.subscribe(({ playing }) => {
    if (playing || playhead() !== step.at) hideStep()
  })
}

/** Shows each step for as long as it takes to read, plays on to the next, and ends at the violation (`endUs`). */
export function playSteps([step, ...later]: readonly Step[], endUs: number): void {
  if (!step) return hideStep()
  showStep(step)
  useShownStep.setState({ isPlaying: true })
  const stopWatching = cancel
  const timer = setTimeout(
    () => playTo(later[0]?.at ?? endUs, () => playSteps(later, endUs)),
    readingTimeOf(step.says) * 1000,
  )
  cancel = () => {
    stopWatching()
    clearTimeout(timer)
  }
}

function playTo(t: number, onArrival: () => void): void {
  cancel()
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) pauseAt(t)
  else usePlayback.getState().playTo(t, TRAVEL_S)
  if (playhead() === t) return onArrival()
  cancel = usePlayback.subscribe(({ playing }) => {
    if (!playing && playhead() === t) onArrival()
    else if (!playing || playhead() > t) hideStep()
  })
}
