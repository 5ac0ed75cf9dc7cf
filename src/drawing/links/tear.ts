// A partition is drawn as a tear between its sides, and a cut as a short tear across its link.
import { greatest, max, mean, min, pairs, range, sort } from 'd3-array'
import type { Canvas, Place } from '../canvas/canvas.ts'
import { centreOf, distanceBetween, ORIGIN, type Point } from '../canvas/geometry.ts'
import { pathThrough, pointOnCircle } from '../canvas/primitives.ts'
import { OUTLINE } from '../canvas/style.ts'
import { createRoute, type Route } from './route.ts'

/** A straight line that separates two sets of nodes: the points whose projection on `normal` is `offset`. */
export interface Divide {
  readonly normal: Point
  readonly offset: number
}

/** The line must pass at least this many px from the centre of every node. */
const CLEARANCE = 44
/** How far a tear extends past the outermost link that it crosses. */
const OVERSHOOT = { single: 20, divide: 44, least: 6 }

/** How far a tear stays from a working link that crosses it, and the length of its shortest piece. */
const GAP = { reach: 18, shortestPiece: 8 }

/** The directions to try if the line cannot face the centres of the two sides. */
const NORMALS = range(24).map((step) => pointOnCircle(step / 24, 1))

const project = (point: Point, direction: Point) => point.x * direction.x + point.y * direction.y

/** Returns the line between the two sides of a partition, or null if no straight line separates them. */
export function findDivide(groups: readonly (readonly string[])[], places: ReadonlyMap<string, Place>): Divide | null {
  const sides = groups
    .map((group) => group.flatMap((id) => places.get(id) ?? []).map(({ box }) => centreOf(box)))
    .filter((side) => side.length > 0)
  const [first, second] = sides
  if (!first || !second || sides.length > 2) return null
  const from = centroidOf(first)
  const to = centroidOf(second)
  const distance = distanceBetween(from, to) || 1
  const measure = (normal: Point) => {
    const end = max(first, (point) => project(point, normal)) ?? 0
    const start = min(second, (point) => project(point, normal)) ?? 0
    return { normal, offset: (start + end) / 2, clearance: (start - end) / 2 }
  }
  const facing = measure({ x: (to.x - from.x) / distance, y: (to.y - from.y) / distance })
  const best = facing.clearance >= CLEARANCE ? facing : greatest(NORMALS.map(measure), ({ clearance }) => clearance)
  return best && best.clearance >= CLEARANCE ? { normal: best.normal, offset: best.offset } : null
}

function centroidOf(points: readonly Point[]): Point {
  return { x: mean(points, ({ x }) => x) ?? 0, y: mean(points, ({ y }) => y) ?? 0 }
}

/** Returns the fraction of a route at which it crosses the line, or null if it does not. */
export function crossingOf({ points, length }: Route, { normal, offset }: Divide): number | null {
  let travelled = 0
  for (const [from, to] of pairs(points)) {
    const before = project(from, normal) - offset
    const after = project(to, normal) - offset
    const distance = distanceBetween(from, to)
    if (before > 0 !== after > 0) return (travelled + (distance * before) / (before - after)) / length
    travelled += distance
  }
  return null
}

/** Where links cross a tear. A link stays open if one of its nodes is on neither side. */
export type Crossings<Position = Point> = Record<'blocked' | 'open', Position[]>

/** The pieces of a tear, each as the corners of a zigzag. */
export type Tear = readonly (readonly Point[])[]

/**
 * Returns the tear along the line, through the blocked links. Its ends stop halfway to the nearest open ones, including
 * those that are `hidden` while idle. These get no gap, which would seem to let another link through.
 */
export function tearOfDivide(
  { normal, offset }: Divide,
  { blocked, open }: Crossings,
  hidden: readonly Point[] = [],
): Tear {
  if (blocked.length === 0) return []
  const tangent = { x: -normal.y, y: normal.x }
  const positionOf = (point: Point) => project(point, tangent)
  const endAt = (direction: 1 | -1): Point => {
    const last = Math.max(...blocked.map((point) => direction * positionOf(point)))
    const gaps = [...open, ...hidden].map((point) => direction * positionOf(point) - last).filter((gap) => gap > 0)
    const overshoot = Math.max(OVERSHOOT.least, Math.min(OVERSHOOT.divide, ...gaps.map((gap) => gap / 2)))
    const position = direction * (last + overshoot)
    return { x: normal.x * offset + tangent.x * position, y: normal.y * offset + tangent.y * position }
  }
  const start = endAt(-1)
  const along = (point: Point) => positionOf(point) - positionOf(start)
  return tearAlong(createRoute([start, endAt(1)]), { blocked: blocked.map(along), open: open.map(along) })
}

/**
 * Returns the tear along a line, with a gap for each open link. A gap narrows, by up to half, if that keeps a blocked link
 * torn. Crossings are in px from the line's start, and `reach` is half of a gap's width.
 */
export function tearAlong(line: Route, { blocked, open }: Crossings<number>, reach = GAP.reach): Tear {
  const edgeOfGap = (at: number, direction: 1 | -1) => {
    const rooms = blocked.map((other) => direction * (other - at) - GAP.shortestPiece / 2)
    return at + direction * Math.min(reach, ...rooms.filter((room) => room >= reach / 2))
  }
  const gaps = sort(open.filter((at) => at > 0 && at < line.length))
  const starts = [0, ...gaps.map((at) => edgeOfGap(at, 1))]
  const ends = [...gaps.map((at) => edgeOfGap(at, -1)), line.length]
  const pieces = starts.flatMap((from, index) => {
    const to = ends[index] as number
    return Math.round(to - from) >= GAP.shortestPiece ? [zigzagAlong(line, from, to)] : []
  })
  // The gaps must not hide the partition itself.
  return pieces.length > 0 ? pieces : [zigzagAlong(line)]
}

/** Draws a short tear across the middle of a link. */
export function drawCut(canvas: Canvas, route: Route, reach = OVERSHOOT.single): void {
  drawZigzag(canvas, route.pointAt(0.5, reach), route.pointAt(0.5, -reach))
}

/** Draws a tear that stops at the link, because some of the replicas at its ends can still reach each other. */
export function drawPartialCut(canvas: Canvas, route: Route): void {
  drawZigzag(canvas, route.pointAt(0.5, 1.4 * OVERSHOOT.single), route.pointAt(0.5))
}

function drawZigzag(canvas: Canvas, from: Point, to: Point): void {
  drawTear(canvas, [zigzagAlong(createRoute([from, to]))])
}

/** Returns the corners of a line's zigzag, between two distances (px). Its teeth stay in place when a gap opens. */
function zigzagAlong(line: Route, from = 0, to = line.length): Point[] {
  const steps = Math.max(4, Math.round(line.length / 13))
  const depth = Math.min(4, line.length / 8)
  const first = (from / line.length) * steps
  const last = (to / line.length) * steps
  return [first, ...range(Math.floor(first) + 1, last), last].map((step) =>
    line.pointAt(step / steps, depth * (2 * Math.abs((step % 2) - 1) - 1)),
  )
}

export function drawTear(canvas: Canvas, tear: Tear): void {
  const path = tear.map(pathThrough).join('')
  canvas.add('tear', { layer: 'box', ...ORIGIN, path, stroke: 'var(--network-fault)', strokeWidth: OUTLINE.strong })
}
