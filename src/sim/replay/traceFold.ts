// A pure fold over the trace. It summarizes the history up to an instant, whereas a snapshot holds only the current
// state.

import type { TraceEvent, TraceTypes } from '../trace.ts'
import { createForkDetector } from './forkDetector.ts'
import type { Trace } from './traceBuffer.ts'

export interface TraceFold<State, T extends TraceTypes = TraceTypes> {
  readonly start: State
  /**
   * Returns the state after `event`, whose id is `id`. It must not mutate `state`. Many states are cached, so they
   * should be small.
   */
  next(state: State, event: TraceEvent<T>, id: number): State
}

/**
 * Returns the same fold, which remembers its latest step. The monitors of a run see each event one after the other, so
 * those that use this fold compute each step only once, and share its states.
 */
export function sharedFold<State, T extends TraceTypes = TraceTypes>({
  start,
  next,
}: TraceFold<State, T>): TraceFold<State, T> {
  let latest: { before: State; event: TraceEvent<T>; id: number; after: State } | undefined
  return {
    start,
    next(before, event, id) {
      if (latest?.event !== event || latest.before !== before || latest.id !== id)
        latest = { before, event, id, after: next(before, event, id) }
      return latest.after
    },
  }
}

interface CachedState<State> {
  readonly index: number
  readonly state: State
  /** True if the state misses events that were evicted before they could be folded. */
  readonly isPartial?: boolean
}

/**
 * The number of events between cached states, which is also the most that must be folded again when the user seeks
 * back.
 */
const CACHE_INTERVAL = 2048

/**
 * Returns a function that gives the fold's state after the first `index` events of a trace that grows and forks. If
 * events were evicted before they were folded, the state covers only the buffered ones.
 */
export function createFoldCache<State>({ start, next }: TraceFold<State>): (trace: Trace, index: number) => State {
  const detectFork = createForkDetector()
  const cache: CachedState<State>[] = [{ index: 0, state: start }]
  // The previous result, so that playback folds only the new events.
  let last = cache[0] as CachedState<State>

  return (trace, index) => {
    const unchangedCount = detectFork(trace)
    cache.length = cache.findLastIndex((cached) => cached.index <= unchangedCount) + 1
    if (last.index > unchangedCount) last = cache[0] as CachedState<State>
    let from = cache.findLast((cached) => cached.index <= index) as CachedState<State>
    const canBeComplete = from.index >= trace.start
    if (last.index <= index && last.index > from.index && !(last.isPartial && canBeComplete)) from = last
    if (from.index < trace.start) from = { index: trace.start, state: start, isPartial: true }
    let { index: id, state, isPartial = false } = from
    for (; id < Math.min(index, trace.length); id++) {
      const isNew = id > (cache.at(-1) as CachedState<State>).index
      if (id % CACHE_INTERVAL === 0 && isNew && !isPartial) cache.push({ index: id, state })
      state = next(state, trace.at(id) as TraceEvent, id)
    }
    last = { index: id, state, isPartial }
    return state
  }
}
