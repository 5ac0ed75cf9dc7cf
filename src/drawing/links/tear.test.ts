import { extent } from 'd3-array'
import { expect, test } from 'vitest'
import { tearOfDivide } from './tear.ts'

/** Returns the pieces of a horizontal tear, from left to right, given where the links cross it. */
function piecesOf(blocked: readonly number[], open: readonly number[]): string[] {
  const pointAt = (x: number) => ({ x, y: 0 })
  const crossings = { blocked: blocked.map(pointAt), open: open.map(pointAt) }
  const tear = tearOfDivide({ normal: { x: 0, y: -1 }, offset: 0 }, crossings)
  return tear.map((corners) => extent(corners, ({ x }) => Math.round(x)).join(' to '))
}

test.each([
  ['extends past the links that it blocks', [], ['56 to 244']],
  ['stops short of a link that still works', [80, 230], ['90 to 215']],
  ['has a gap where a working link crosses it', [150], ['56 to 132', '168 to 244']],
  ['has one gap for working links that are close', [170, 130], ['56 to 112', '188 to 244']],
  ['still crosses a blocked link beside a gap', [115], ['56 to 104', '133 to 244']],
])('a tear %s', (_, open, pieces) => {
  expect(piecesOf([100, 200], open)).toEqual(pieces)
})

test('gaps never remove the whole tear', () => {
  expect(piecesOf([100], [98, 102])).toEqual(['94 to 106'])
})
