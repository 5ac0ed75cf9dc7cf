import { describe, expect, test } from 'vitest'
import type { Point } from '../../geometry/boxes.ts'
import { layOut } from '../layout/layout.ts'
import { computeBoundary, crossingFraction, groupAt } from './boundary.ts'

const width = 770
const height = 590

function layOutFiveServersAndClient(): Map<string, Point> {
  const nodes = [
    ...['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => ({ id, role: 'node' })),
    { id: 'client', role: 'client' },
  ]
  const { nodes: placed } = layOut(
    { nodes, links: [], arrangement: 'circle' },
    (role) => ({ client: role === 'client', kind: 'peer' }),
    { width: 770, height: 520 },
  )
  return new Map(placed)
}

const nodes = layOutFiveServersAndClient()
const ids = [...nodes.keys()]
const positionsOf = (group: readonly string[]) => group.map((id) => nodes.get(id) as Point)

/** Every possible split of the nodes into two groups. */
const splits = Array.from({ length: 2 ** (ids.length - 1) - 1 }, (_, k) => {
  // The bits of k + 1 select the second group. The last node is never in it, so no split appears twice.
  const secondGroup = ids.filter((_, index) => ((k + 1) >> index) & 1)
  return [ids.filter((id) => !secondGroup.includes(id)), secondGroup] as const
})

function countCrossings(lines: readonly (readonly Point[])[], from: Point, to: Point): number {
  const isClockwise = (p: Point, q: Point, r: Point) => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x) > 0
  let count = 0
  for (const line of lines) {
    for (let k = 1; k < line.length; k++) {
      const a = line[k - 1] as Point
      const b = line[k] as Point
      if (isClockwise(from, a, b) !== isClockwise(to, a, b) && isClockwise(from, to, a) !== isClockwise(from, to, b))
        count += 1
    }
  }
  return count
}

function distanceToPolyline(line: readonly Point[], { x, y }: Point): number {
  let minDistance = Infinity
  for (let k = 1; k < line.length; k++) {
    const a = line[k - 1] as Point
    const b = line[k] as Point
    const dx = b.x - a.x
    const dy = b.y - a.y
    const fraction = Math.min(1, Math.max(0, ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy || 1)))
    minDistance = Math.min(minDistance, Math.hypot(a.x + fraction * dx - x, a.y + fraction * dy - y))
  }
  return minDistance
}

describe.each(splits.map((groups) => [groups.map((group) => group.join(',')).join(' | '), groups] as const))(
  'partition %s',
  (_, groups) => {
    const { lines, sides } = computeBoundary(groups.map(positionsOf), width, height)

    test('the boundary separates two nodes exactly when they are in different groups', () => {
      const sideOf = (id: string) => groups.findIndex((group) => group.includes(id))
      for (const a of ids) {
        for (const b of ids) {
          const separated = countCrossings(lines, nodes.get(a) as Point, nodes.get(b) as Point) % 2 === 1
          expect(separated, `${a} ${b}`).toBe(sideOf(a) !== sideOf(b))
        }
      }
    })

    test('the boundary avoids every node, and each group has a region', () => {
      for (const id of ids) {
        for (const line of lines) expect(distanceToPolyline(line, nodes.get(id) as Point)).toBeGreaterThan(34)
      }
      expect(sides.every((side) => side.length > 0)).toBe(true)
    })
  },
)

test('with three groups, each node is in the region of its group, and a boundary separates every pair of groups', () => {
  const groups = [
    ['n1', 'n2'],
    ['n3', 'client'],
    ['n4', 'n5'],
  ]
  const { lines } = computeBoundary(groups.map(positionsOf), width, height)

  groups.forEach((group, groupIndex) => {
    for (const { x, y } of positionsOf(group)) expect(groupAt(groups.map(positionsOf), x, y)).toBe(groupIndex)
  })
  expect(countCrossings(lines, nodes.get('n1') as Point, nodes.get('n4') as Point)).toBeGreaterThan(0)
  expect(countCrossings(lines, nodes.get('n2') as Point, nodes.get('n3') as Point)).toBeGreaterThan(0)
  expect(countCrossings(lines, nodes.get('n3') as Point, nodes.get('n4') as Point)).toBeGreaterThan(0)
})

test('the boundary is deterministic', () => {
  const groups = [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5', 'client'],
  ].map(positionsOf)

  expect(computeBoundary(groups, width, height)).toEqual(computeBoundary(groups, width, height))
})

test('finds where a message crosses the boundary', () => {
  const groups = [[{ x: 0, y: 0 }], [{ x: 400, y: 0 }]]

  expect(crossingFraction(groups, { x: 0, y: 0 }, { x: 400, y: 0 })).toBeCloseTo(0.5, 1)
  expect(crossingFraction(groups, { x: 100, y: 0 }, { x: 400, y: 0 })).toBeCloseTo(0.33, 1)
})
