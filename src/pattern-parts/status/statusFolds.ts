// Builds the fold of a status that remembers several things.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceTypes } from '../../sim/trace.ts'

/** Runs each fold on its own field. */
export function combineFolds<State extends object, T extends TraceTypes = TraceTypes>(
  folds: { readonly [Field in keyof State]: TraceFold<State[Field], T> },
): TraceFold<State, T> {
  const fields = Object.keys(folds) as (keyof State)[]
  return {
    start: Object.fromEntries(fields.map((field) => [field, folds[field].start])) as State,
    next(before, event, id) {
      let state = before
      for (const field of fields) {
        const value = folds[field].next(before[field], event, id)
        if (value !== before[field]) state = { ...state, [field]: value }
      }
      return state
    },
  }
}

/** Starts the fold again at each fault, repair or operator's action, so that it counts what the present faults do. */
export const sinceLatestAction = <State, T extends TraceTypes>(fold: TraceFold<State, T>): TraceFold<State, T> => ({
  start: fold.start,
  next(state, event, id) {
    const isLine = event.type === 'intervention' || event.type === 'intervention.ended'
    return isLine && !event.text.startsWith('ask ') ? fold.start : fold.next(state, event, id)
  },
})
