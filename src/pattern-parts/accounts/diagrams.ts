// The parts of an account's diagram.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import type { EventOf, Labelled, LanesDiagram, QuantityDiagram, Violation } from '../../sim/violation.ts'
import { type ClientOperation, required } from './events.ts'

export function barOf({ invoked, completed }: ClientOperation<TraceTypes>, look: Labelled) {
  return { ...look, node: invoked.client, from: invoked.t, to: completed?.t ?? null }
}

/** The arrow of the message that this event sends, delivers or drops. */
export function arrowOf(
  { all }: Violation,
  { id, from, to }: EventOf<`message.${string}`>,
  look: Labelled,
): NonNullable<LanesDiagram['arrows']>[number] {
  const sent = required([...all('message.sent'), ...all('message.duplicated')].find((event) => event.id === id))
  const arrivedAt = all('message.delivered').find((event) => event.id === id)?.t ?? null
  return { ...look, from, to, sentAt: sent.t, arrivedAt }
}

export const deadlineAt = (t: number) => ({ t, label: { en: 'deadline', fr: 'échéance' } })

/** For operations, some of which may take no time. A bar without a length becomes a point. */
export function operationsDiagram(bars: NonNullable<LanesDiagram['bars']>): LanesDiagram {
  return {
    kind: 'lanes',
    bars: bars.filter(({ from, to }) => from !== to),
    points: bars.flatMap(({ from, to, ...mark }) => (from === to ? { ...mark, t: from } : [])),
  }
}

const MAX_VALUES = 60

/** Keeps few enough of a quantity's values for its diagram, evenly spaced and including the last. */
export function thinOut(values: QuantityDiagram['values']): QuantityDiagram['values'] {
  const step = Math.ceil(values.length / MAX_VALUES)
  return values.filter((_, index) => (values.length - 1 - index) % step === 0)
}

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
