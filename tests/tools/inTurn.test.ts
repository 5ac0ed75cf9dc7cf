import { expect, test } from 'vitest'
import { measureInTurn } from '../bench/inTurn.ts'

test.each([
  { checkouts: ['own'], rounds: 3, positions: [[1, 2, 3]] },
  {
    checkouts: ['own', 'other'],
    rounds: 1,
    positions: [
      [1, 4],
      [2, 3],
    ],
  },
])('a benchmark lets each of $checkouts go first equally often', async ({ checkouts, rounds, positions }) => {
  let position = 0
  expect(await measureInTurn(checkouts, rounds, async () => ++position)).toEqual(positions)
})
