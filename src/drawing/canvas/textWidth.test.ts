import { expect, test } from 'vitest'
import { estimateTextWidth, shortenToFit } from './textWidth.ts'

test.each(['😀', '👍🏽', '👩‍💻', '👨‍👩‍👧‍👦', '🏃‍♀️', '🇫🇷', '❤️'])('%s is as wide as one emoji', (emoji) => {
  expect(estimateTextWidth(emoji, 10)).toBeCloseTo(12.5, 0)
})

test('an ideograph is square, and an accent takes no room', () => {
  expect(estimateTextWidth('日本', 10)).toBe(20)
  expect(estimateTextWidth('e\u0301', 10)).toBe(estimateTextWidth('e', 10))
})

test.each([
  ['two words', 9, 'two words'],
  ['two words', 8, 'two wor…'],
  ['two words', 5, 'two…'],
  ['😀😀😀', 4, '😀…'],
  ['two words', 0, '…'],
])('“%s” is shortened to a length of %i as “%s”', (text, length, expected) => {
  expect(shortenToFit(text, (candidate) => candidate.length <= length)).toBe(expected)
})
