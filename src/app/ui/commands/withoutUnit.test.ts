import { expect, test } from 'vitest'
import { parseNumber } from '../../../text/interfaceFormats.ts'
import { withoutUnit } from './numberRange.ts'

test.each([
  ['500 ms', 'ms', 500],
  ['1,1 s', 'ms', 1100],
  ['500ms', 's', 0.5],
  ['50 %', '%', 50],
  ['1 000', 'ms', 1000],
  ['5 s', '%', Number.NaN],
  ['5 h', 'ms', Number.NaN],
  ['ms', 'ms', Number.NaN],
])('“%s” in a field in %s is %d', (input, unit, value) => {
  expect(parseNumber(withoutUnit(input, unit))).toBe(value)
})
