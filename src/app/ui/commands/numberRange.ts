// Validates typed input against a numeric range.

import { parseNumber } from '../../../text/interfaceFormats.ts'
import type { Messages } from '../i18n/allTexts.ts'

export interface NumberRange {
  readonly min: number
  readonly max: number
  readonly step: number
}

/** Returns an error message, or null if the input is valid. */
export function validateNumber(
  input: string,
  { min, max, step }: NumberRange,
  { format, parameters }: Messages,
): string | null {
  const number = parseNumber(input)
  if (Number.isNaN(number)) return parameters.notNumber
  if (number < min || number > max) return parameters.outOfRange(format.number(min), format.number(max))
  const steps = (number - min) / step
  // Allow for floating-point error: 0.3 / 0.1 is not exactly 3.
  if (Math.abs(steps - Math.round(steps)) < 1e-6) return null
  return step === 1 ? parameters.notInteger : parameters.notMultiple(format.number(step))
}

const MS_PER_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000 }

/** Removes the field's own unit from typed input, and converts a duration into it. Any other input is returned as it is. */
export function withoutUnit(input: string, unit = ''): string {
  const [, number = '', typedUnit = ''] = /^([^a-z%/]*)(.*)$/.exec(input.trim().toLowerCase()) ?? []
  if (typedUnit === unit) return number
  const [from, to] = [MS_PER_UNIT[typedUnit], MS_PER_UNIT[unit]]
  // Rounding removes floating-point error: 1.1 × 1000 is not exactly 1100.
  return from && to ? String(Math.round(parseNumber(number) * from * 1000) / (to * 1000)) : input
}
