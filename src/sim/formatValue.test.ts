import { expect, test } from 'vitest'
import { formatValue } from './formatValue.ts'

test.each([
  [null, '—'],
  ['n1', 'n1'],
  [false, 'false'],
  [[], '—'],
  [['n1', 'n2'], 'n1, n2'],
  [{ n2: 7, n3: 6 }, 'n2:7 n3:6'],
  [
    [
      { term: 1, index: 3 },
      { term: 4, index: 5 },
    ],
    'term:1 index:3, term:4 index:5',
  ],
  [[{ at: { n1: 1 } }, [1]], '{"at":{"n1":1}}, [1]'],
])('formats %j as %s', (value, text) => {
  expect(formatValue(value)).toBe(text)
})
