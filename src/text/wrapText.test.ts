import { expect, test } from 'vitest'
import { wrapText } from './wrapText.ts'

const wrap = (text: string) => wrapText(text, (line) => line.length <= 10, 2)

test('breaks at ordinary spaces only', () => {
  expect(wrap('n1 waits 5\u202fs')).toEqual(['n1 waits', '5\u202fs'])
  expect(wrap('')).toEqual([])
})

test('marks the place where a long text is cut off', () => {
  expect(wrap('one two three four five')).toEqual(['one two', 'three four…'])
})
