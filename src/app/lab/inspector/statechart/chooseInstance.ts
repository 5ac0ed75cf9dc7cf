// Decides which instance a chart shows, unless the user has picked one. It stays on one, so that a class can follow it.
import { greatest } from 'd3-array'
import type { InstanceId } from '../../../../sim/trace.ts'
import { changeAt, type InstanceIndex, lastMove } from '../indexes/instances.ts'

export interface Moment {
  /** The playhead, in µs. */
  readonly t: number
  readonly playing: boolean
  /** The instance that serves the user's latest request, once it has started. */
  readonly own: InstanceId | undefined
}

export interface Choice extends Moment {
  readonly shown: InstanceId | undefined
  /** Set once the instance's end has been on screen for long enough. */
  readonly isSpent?: boolean
}

export interface Candidates {
  readonly index: InstanceIndex
  /** True if the chart has no final state. */
  readonly isEndless: boolean
}

/** Returns the choice at a new moment. Without an earlier one, the chart is opening. */
export function chooseInstance(candidates: Candidates, now: Moment, before?: Choice): Choice {
  const { t, playing, own } = now
  const open = () => ({ ...now, shown: own ?? findTopical(candidates, t) })
  if (before?.shown === undefined || (own !== undefined && own !== before.own)) return open()
  const last = changeAt(candidates.index.changes.get(before.shown), t)
  // Stepping to its last transition stops on that instant. Any later one is reached by seeking.
  const hasSoughtPastEnd = last?.isEnd && last.t < t && !playing && !before.playing && t !== before.t
  if (!last || hasSoughtPastEnd) return open()
  const isSpent = last.isEnd && before.isSpent === true
  const shown = isSpent && playing ? findTopical(candidates, t) : before.shown
  return { ...now, shown, isSpent: isSpent && shown === before.shown }
}

/** The oldest unfinished instance, or the last to finish, or else the first that will start, so that the user can step to it. */
function findTopical({ index, isEndless }: Candidates, t: number): InstanceId | undefined {
  const lastMoved = isEndless ? lastMove(index, t)?.instance : undefined
  const begun = index.lives.filter(({ start, isRepeat }) => start <= t && !isRepeat)
  const life = begun.find(({ end }) => t < end) ?? greatest(begun.toReversed(), ({ end }) => end) ?? index.lives[0]
  return lastMoved ?? life?.instance
}
