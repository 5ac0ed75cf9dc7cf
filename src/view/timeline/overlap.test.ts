import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { clusterMarkers, stackRows } from './overlap.ts'

const S = 1_000_000
const fullScale = { from: 0, span: 30 * S, width: 1000 }

describe('clusterMarkers', () => {
  test('merges overlapping pins, in time order', () => {
    const clusters = clusterMarkers([10 * S, 5 * S, 10.2 * S, 5 * S], fullScale, 18)
    expect(clusters.map(({ members }) => members)).toEqual([
      [1, 3],
      [0, 2],
    ])
  })

  test('gives a label the width up to the next pin or the right edge', () => {
    const [first, last] = clusterMarkers([0, 3 * S], fullScale, 18)
    expect(first).toMatchObject({ x: 0, labelWidth: 82 })
    expect(last).toMatchObject({ x: 100, labelWidth: 900 })
  })

  test('puts every marker in exactly one cluster, and never overlaps pins', async () => {
    const property = fc.property(fc.array(fc.integer({ min: 0, max: 30 * S }), { maxLength: 60 }), (times) => {
      const clusters = clusterMarkers(times, fullScale, 18)
      expect(clusters.flatMap(({ members }) => members).sort((a, b) => a - b)).toEqual(times.map((_, index) => index))
      for (const [i, { x }] of clusters.entries())
        if (i > 0) expect(x - (clusters[i - 1]?.x ?? 0)).toBeGreaterThanOrEqual(18)
    })
    await fc.assert(property)
  })
})

test('stacks overlapping spans in separate rows, and reuses free rows', () => {
  const spans = [
    { from: 0, to: 10 },
    { from: 5, to: 8 },
    { from: 8, to: 12 },
    { from: 10, to: Number.POSITIVE_INFINITY },
  ]
  expect(stackRows(spans)).toEqual([0, 1, 1, 0])
})
