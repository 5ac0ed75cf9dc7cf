// The values of a slider whose range spans several powers of ten. On a linear scale, all its small values would lie
// within a few pixels. Any value between two stops can still be typed.
import type { NumberRange } from '../../ui/commands/numberRange.ts'

/** The round values within one power of ten. */
const MANTISSAS = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8]
const MAX_LINEAR_STEPS = 100
const MAX_LINEAR_RATIO = 20

/** Returns the limits, the current value and the round values between them, in order, or null if a linear slider will do. */
export function sliderStops({ min, max, step }: NumberRange, current: number): readonly number[] | null {
  const smallest = min || step
  if (min < 0 || (max - min) / step <= MAX_LINEAR_STEPS || max / smallest <= MAX_LINEAR_RATIO) return null
  const stops = new Set([min, current, max])
  for (let exponent = Math.floor(Math.log10(smallest)); 10 ** exponent < max; exponent++) {
    for (const mantissa of MANTISSAS) {
      const steps = Math.round((mantissa * 10 ** exponent - min) / step)
      // `toPrecision` removes floating-point error: 3 * 0.1 is 0.30000000000000004.
      const stop = Number((min + steps * step).toPrecision(12))
      if (stop > min && stop < max) stops.add(stop)
    }
  }
  return [...stops].sort((a, b) => a - b)
}
