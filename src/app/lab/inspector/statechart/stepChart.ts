// A chart steps by instants, as the picture does. `times` are those of its transitions, in µs and in order.
import { pauseAt, playhead } from '../../../../session/playback/playback.ts'
import { recording, useSession } from '../../../../session/store.ts'
import { findStop } from './findStop.ts'

/** Returns the next (1) or previous (-1) instant with a transition, if there is one. */
export function findStep(times: readonly number[], direction: 1 | -1): number | undefined {
  const { events, isBuffered } = recording()
  const { frontier, run, limit } = useSession.getState()
  const reachesEnd = (Boolean(limit) || frontier >= (run?.until ?? 0)) && isBuffered(frontier)
  return findStop(times, playhead(), direction, { events, reachesEnd })
}

export function stepChart(times: readonly number[], direction: 1 | -1): void {
  const next = findStep(times, direction)
  if (next !== undefined) pauseAt(next)
}
