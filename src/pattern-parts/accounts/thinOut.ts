import type { QuantityDiagram } from '../../sim/violation.ts'

const MAX_VALUES = 60

/** Keeps few enough of a quantity's values for its diagram, evenly spaced and including the last. */
export function thinOut(values: QuantityDiagram['values']): QuantityDiagram['values'] {
  const step = Math.ceil(values.length / MAX_VALUES)
  return values.filter((_, index) => (values.length - 1 - index) % step === 0)
}
