// Several transitions can share an instant, which the playhead cannot tell apart. So a chart remembers its last step.
import { useEffect, useState } from 'react'
import { pauseAt, playhead, usePlayback } from '../../../../session/playback/playback.ts'
import { recording, useSession } from '../../../../session/store.ts'
import { findStop, indexOfStop, type Stop } from './findStop.ts'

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
  const playing = usePlayback((playback) => playback.playing)
  // Playback shows an instant's last transition.
  useEffect(() => {
    if (playing) setStop(undefined)
  }, [playing])
  const stop = last?.t === playhead() && times.includes(last.t) ? last : undefined
  return { times, stop, index: stop ? indexOfStop(times, stop) : -1, setStop }
}

/** Returns the next (1) or previous (-1) transition's stop, if there is one. */
export function findStep({ times, stop }: Steps, direction: 1 | -1): Stop | undefined {
  const { events, isBuffered } = recording()
  const { frontier, run, limit } = useSession.getState()
  const reachesEnd = (Boolean(limit) || frontier >= (run?.until ?? 0)) && isBuffered(frontier)
  return findStop(times, stop ?? { t: playhead() }, direction, { events, reachesEnd })
}

export function stepChart(steps: Steps, direction: 1 | -1): void {
  const next = findStep(steps, direction)
  if (!next) return
  pauseAt(next.t)
  steps.setStop(next)
}
