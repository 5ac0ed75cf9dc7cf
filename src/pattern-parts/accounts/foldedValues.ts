import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { QuantityDiagram, Violation } from '../../sim/violation.ts'
import { thinOut } from './thinOut.ts'

/** The values for the diagram of a quantity that a fold tracks. They start at `from` (µs). */
export function foldedValues<State>(
  { trace }: Violation,
  { start, next }: TraceFold<State>,
  measure: (state: State) => number,
  from: number,
): QuantityDiagram['values'] {
  const values: [t: number, value: number][] = []
  let state = start
  for (const [id, event] of trace.entries()) {
    const before = state
    state = next(before, event, id)
    if (event.t < from || (state === before && values.length > 0)) continue
    const value = measure(state)
    if (value !== values.at(-1)?.[1]) values.push([event.t, value])
  }
  return thinOut(values)
}
