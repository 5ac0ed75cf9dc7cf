// Works out the groups of nodes that a hand-drawn line creates. All lengths are in px.
import { pairs, sum } from 'd3-array'
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import type { Point } from '../../geometry/boxes.ts'

/**
 * Splits the nodes by the side of `line` that they are on, keeping their order. Returns a single group if the line
 * separates nothing. Unless it forms a loop, the line is extended beyond the stage at both ends.
 */
export function splitByLine(line: readonly Point[], nodes: ReadonlyMap<string, Point>): string[][] {
  if (line.length < 2) return [[...nodes.keys()]]
  const segments = pairs(isLoop(line) ? [...line, line[0] as Point] : extendBothEnds(line))
  const [first] = nodes.values()
  const sameSide: string[] = []
  const otherSide: string[] = []
  for (const [id, node] of nodes) {
    // A node is on the first node's side if the segment between them crosses the line an even number of times.
    const crossings = segments.filter(([a, b]) => segmentsIntersect(first as Point, node, a, b)).length
    if (crossings % 2 === 0) sameSide.push(id)
    else otherSide.push(id)
  }
  return otherSide.length === 0 ? [sameSide] : [sameSide, otherSide]
}

/** Returns the non-empty groups that result from applying both partitions. */
export function refinePartition(
  current: readonly (readonly string[])[],
  added: readonly (readonly string[])[],
): string[][] {
  return current.flatMap((group) => {
    const parts = added.map((side) => group.filter((id) => side.includes(id)))
    const unassigned = group.filter((id) => !added.some((side) => side.includes(id)))
    return [...parts, unassigned].filter((part) => part.length > 0)
  })
}

/** True if the line is long enough, and ends close enough to its start, to be treated as closed. */
function isLoop(line: readonly Point[]): boolean {
  const start = line[0] as Point
  const end = line[line.length - 1] as Point
  const length = sum(pairs(line, distanceBetween))
  return length > 120 && distanceBetween(start, end) < length * 0.15
}

const EXTENSION_LENGTH = 10_000

function extendBothEnds(line: readonly Point[]): Point[] {
  return [pointBeyondStart(line), ...line, pointBeyondStart([...line].reverse())]
}

// Returns a point far beyond the start of the line. The direction is taken from a point 40 px along the line, because a
// hand-drawn stroke often has a hook at its tip.
function pointBeyondStart(line: readonly Point[]): Point {
  const start = line[0] as Point
  const inner = line.find((point) => distanceBetween(start, point) > 40) ?? (line.at(-1) as Point)
  const dx = start.x - inner.x
  const dy = start.y - inner.y
  const distance = Math.hypot(dx, dy) || 1
  return { x: start.x + (dx / distance) * EXTENSION_LENGTH, y: start.y + (dy / distance) * EXTENSION_LENGTH }
}

export function segmentsIntersect(a: Point, b: Point, c: Point, d: Point): boolean {
  const isClockwise = (p: Point, q: Point, r: Point) => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x) > 0
  return isClockwise(a, c, d) !== isClockwise(b, c, d) && isClockwise(a, b, c) !== isClockwise(a, b, d)
}
