import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'

/** For a fold that many monitors use. They see each event in turn, so all but the first can reuse the latest result. */
export function sharedFold<State>({ start, next }: TraceFold<State>): TraceFold<State> {
  let latest: { readonly before: State; readonly event: TraceEvent; readonly after: State } | undefined
  return {
    start,
    next: (before, event, id) => {
      if (latest?.event !== event || latest.before !== before)
        latest = { before, event, after: next(before, event, id) }
      return latest.after
    },
  }
}
