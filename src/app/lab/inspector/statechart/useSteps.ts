// Several transitions can share an instant, which the playhead cannot tell apart. So a chart remembers its last step.
import { useState } from 'react'
import { playhead } from '../../../../session/playback/playback.ts'
import { indexOfStop, type Stop } from './findStop.ts'

export interface Steps {
  /** The times (µs) of the transitions, in order. */
  readonly times: readonly number[]
  /** The last step, while the playhead is still there. */
  readonly stop: Stop | undefined
  /** The index in `times` of that step's transition, or -1. */
  readonly index: number
  setStop(stop: Stop | undefined): void
}

export function useSteps(times: readonly number[]): Steps {
  const [last, setStop] = useState<Stop>()
  const stop = last?.t === playhead() && times.includes(last.t) ? last : undefined
  return { times, stop, index: stop ? indexOfStop(times, stop) : -1, setStop }
}
