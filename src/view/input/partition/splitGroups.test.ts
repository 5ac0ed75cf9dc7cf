import { describe, expect, test } from 'vitest'
import type { Point } from '../../geometry/boxes.ts'
import { refinePartition, splitByLine } from './splitGroups.ts'

describe('a line drawn by the user', () => {
  const fourNodes = new Map<string, Point>([
    ['a', { x: 100, y: 100 }],
    ['b', { x: 300, y: 100 }],
    ['c', { x: 100, y: 300 }],
    ['d', { x: 300, y: 300 }],
  ])

  test('separates left from right when it crosses the stage', () => {
    expect(
      splitByLine(
        [
          { x: 200, y: 0 },
          { x: 190, y: 200 },
          { x: 205, y: 400 },
        ],
        fourNodes,
      ),
    ).toEqual([
      ['a', 'c'],
      ['b', 'd'],
    ])
  })

  test('is extended at both ends when it is short', () => {
    expect(
      splitByLine(
        [
          { x: 80, y: 200 },
          { x: 160, y: 202 },
        ],
        fourNodes,
      ),
    ).toEqual([
      ['a', 'b'],
      ['c', 'd'],
    ])
  })

  test('encloses nodes when it forms a loop', () => {
    const loop = [
      { x: 50, y: 50 },
      { x: 150, y: 50 },
      { x: 150, y: 150 },
      { x: 50, y: 150 },
      { x: 52, y: 60 },
    ]

    expect(splitByLine(loop, fourNodes)).toEqual([['a'], ['b', 'c', 'd']])
  })

  test('separates nothing when all nodes are on one side', () => {
    expect(
      splitByLine(
        [
          { x: 0, y: 20 },
          { x: 400, y: 20 },
        ],
        fourNodes,
      ),
    ).toEqual([['a', 'b', 'c', 'd']])
    expect(splitByLine([{ x: 0, y: 20 }], fourNodes)).toEqual([['a', 'b', 'c', 'd']])
  })
})

test('drawing a second line splits the existing groups further', () => {
  const first = [
    ['a', 'b'],
    ['c', 'd'],
  ]

  expect(
    refinePartition(first, [
      ['a', 'c'],
      ['b', 'd'],
    ]),
  ).toEqual([['a'], ['b'], ['c'], ['d']])
  expect(refinePartition(first, [['a']])).toEqual([['a'], ['b'], ['c', 'd']])
})
