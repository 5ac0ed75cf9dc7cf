import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'

/** For a fold that many monitors use. They see each event in turn, so all but the first can reuse the latest result. */
export function sharedFold<State, T extends TraceTypes = TraceTypes>({
  start,
  next,
}: TraceFold<State, T>): TraceFold<State, T> {
  let latest: { readonly before: State; readonly event: TraceEvent<T>; readonly after: State } | undefined
  return {
    start,
    next: (before, event, id) => {
      if (latest?.event !== event || latest.before !== before)
        latest = { before, event, after: next(before, event, id) }
      return latest.after
    },
  }
}
