import { expect, test } from 'vitest'
import type { Field } from './question.ts'
import { readValue } from './readValue.ts'
import { toOptions } from './wording.ts'

const NUMBER: Field = { label: '', type: 'number' }
const TIME: Field = { ...NUMBER, isTime: true }
const VECTOR: Field = { label: '', type: 'tuple', length: 3, names: ['G'] }
const STAMPS: Field = { label: '', type: 'tuple', length: 3, names: ['C', 'E', 'G'] }
const LIST: Field = { label: '', type: 'list', min: 1, max: 9, maxLength: 7 }
const SET: Field = { label: '', type: 'set', min: 1, max: 12 }
const SEVERAL: Field = { label: '', type: 'several', options: toOptions(['s1', 's2', 's3']) }

test.for([
  '3,1,4',
  '(3 1 4)',
  '[3; 1; 4]',
  ' 3, 1 and 4. ',
  '3 puis 1 et 4',
  '<3|1|4>',
  '3-1-4',
  '3 – 1 – 4',
  '3 -> 1 → 4',
  'C3, C1, C4',
  'm3-m1-m4',
  'n3 n1 n4',
  'T3, T1, T4',
  '３，１，４',
  '3,\u00a01,\t4,',
])('reads “%s” in order', (text) => {
  expect(readValue(VECTOR, text)).toEqual({ value: [3, 1, 4] })
  expect(readValue(LIST, text)).toEqual({ value: [3, 1, 4] })
})

test('reads timestamps with the names of their events', () => {
  for (const text of ['C=1, E=4, G=5', 'c\u00a0=\u00a01; e = 4 g = 5.'])
    expect(readValue(STAMPS, text)).toEqual({ value: [1, 4, 5] })
  expect(readValue(VECTOR, 'G = [3,1,4]')).toEqual({ value: [3, 1, 4] })
})

test.for(['4 5 6 9', '9, 6, 5, 4, 4', '{4-6, 9}', '4 to 6 and 9', '4 à 6 et 9', '4..6; #9'])(
  'reads the set “%s”',
  (text) => {
    expect(readValue(SET, text)).toEqual({ value: [4, 5, 6, 9] })
  },
)

test.for(['none', 'None.', 'aucune', '—', '∅', '[ ]', '{}'])('reads “%s” as empty', (text) => {
  expect(readValue(SET, text)).toEqual({ value: [] })
})

test('reads a time with its sign and its unit', () => {
  const values = ['-120', '− 120 ms', '+120ms', '±120'].map((text) => readValue(TIME, text))
  expect(values).toEqual([-120, -120, 120, 120].map((value) => ({ value })))
})

test.for([
  '+/-90',
  '+/− 90 ms',
  '+ / - 90',
  '+-90',
  '-/+90',
  '⁺/₋90',
  '∓90',
  '+ ou - 90',
  'plus or minus 90 milliseconds',
  'Plus ou moins 90 millisecondes.',
])('reads “%s” like “±90”', (text) => {
  expect(readValue(TIME, text)).toEqual({ value: 90 })
})

test('puts the chosen options in their own order', () => {
  expect(readValue(SEVERAL, ['s3', 's1'])).toEqual({ value: ['s1', 's3'] })
})

test.for<[Field, string, string]>([
  [NUMBER, '', 'Type your answer.'],
  [NUMBER, '4,5', 'a single whole number'],
  [NUMBER, '4.5', '“4.5” cannot be read'],
  [NUMBER, '-1', '“-1” cannot be read'],
  [TIME, '12 s', 'a single whole number'],
  [TIME, '30 +/- 90', 'a single whole number'],
  [TIME, '±-90', 'a single whole number'],
  [TIME, '12,5', 'a single whole number'],
  [VECTOR, '3, -1, 4', '“-1” cannot be read'],
  [VECTOR, '314', 'Type 3 numbers'],
  [VECTOR, 'none', 'Type 3 numbers'],
  [VECTOR, 'F = [3,1,4]', 'cannot be read'],
  [STAMPS, 'E=4, C=1, G=5', 'cannot be read'],
  [STAMPS, 'C=1, E=4, H=5', 'cannot be read'],
  [STAMPS, 'C=1, 4, G=5', 'cannot be read'],
  [LIST, '314', '314 is not between 1 and 9'],
  [LIST, 'payment, stock', '“payment” cannot be read'],
  [SET, ' ', 'or “none”'],
  [SET, ',', 'cannot be read'],
  [SET, '0', 'or type “none”'],
  [SET, '6-4', '“6-4” cannot be read'],
  [SET, '3-5-9', '“3-5-9” cannot be read'],
  [SEVERAL, '', 'at least one'],
])('refuses %j with “%s”', ([field, text, cause]) => {
  expect(readValue(field, text)).toMatchObject({ why: { en: expect.stringContaining(cause) } })
})
