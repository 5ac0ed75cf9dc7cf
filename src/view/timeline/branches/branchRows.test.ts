import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type BranchSpan, branchPath, branchX, layOutBranches } from './branchRows.ts'

const SECOND_US = 1_000_000
const createSpans = (...list: readonly (readonly [id: number, parent: number | null, fork: number])[]): BranchSpan[] =>
  list.map(([id, parent, fork]) => ({ id, parent, forkUs: fork * SECOND_US, endUs: 30 * SECOND_US }))

describe('layOutBranches', () => {
  test('lists children below their parent, latest fork first', () => {
    const rows = layOutBranches(createSpans([0, null, 0], [1, 0, 5], [2, 0, 9], [3, 1, 7], [4, 2, 20]))

    expect(rows.map(({ id, depth }) => [id, depth])).toEqual([
      [0, 0],
      [2, 1],
      [4, 2],
      [1, 1],
      [3, 2],
    ])
    expect(rows.map(({ fromRow }) => fromRow)).toEqual([0, 0, 1, 0, 3])
  })

  test('when a branch forks earlier than its parent starts, it is attached to an earlier ancestor', () => {
    const rows = layOutBranches(createSpans([0, null, 0], [1, 0, 5], [2, 1, 8], [3, 2, 6], [4, 3, 0]))

    expect(rows.map(({ id, fromRow }) => [id, fromRow])).toEqual([
      [0, 0],
      [1, 0],
      [2, 1],
      [3, 1],
      [4, 0],
    ])
  })

  test('lists every branch of any tree exactly once', async () => {
    await fc.assert(
      fc.property(fc.array(fc.record({ parent: fc.nat(), fork: fc.nat(30) }), { maxLength: 60 }), (forks) => {
        const list = createSpans(
          [0, null, 0],
          ...forks.map(({ parent, fork }, i) => [i + 1, parent % (i + 1), fork] as const),
        )
        const rows = layOutBranches(list)
        expect(rows.map(({ id }) => id).sort((a, b) => a - b)).toEqual(list.map(({ id }) => id))
        for (const [index, { parent, fromRow, forkUs }] of rows.entries()) {
          expect(rows.findIndex(({ id }) => id === parent)).toBeLessThan(Math.max(index, 1))
          expect(rows[fromRow]?.forkUs).toBeLessThanOrEqual(forkUs)
        }
      }),
    )
  })
})

test('a branch’s path goes down at the fork, then across to its end', () => {
  const scale = { untilUs: 30 * SECOND_US, width: 72, rowPx: 30 }
  const [first, second] = layOutBranches(createSpans([0, null, 0], [1, 0, 15]))

  expect(first && branchPath(scale, first, 0)).toBe('M6 15H66')
  expect(second && branchPath(scale, second, 1)).toBe('M36 15V39q0 6 6 6H66')
  expect(branchX(scale, 90 * SECOND_US)).toBe(66)
  expect(branchX({ ...scale, untilUs: 0 }, 0)).toBe(6)
})
