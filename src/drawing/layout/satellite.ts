// Places a small part just outside a node of a round layout, such as that node's own client.
import { type Box, distanceBetween, ORIGIN, type Point } from '../canvas/geometry.ts'
import { LINK_LENGTH, SPACE } from '../canvas/style.ts'
import { type Context, type Measured, type Part, stretch } from './part.ts'

/** With more nodes than this, the link to a satellite gives up its length before the picture shrinks. */
const MAX_ROOMY_NODES = 3
/** How much a satellite leans towards the long direction of the picture. */
const LEAN = { wide: 2, tall: 6 }

interface Orbit {
  /** The node's position, its direction from the centre of the layout, and half of its width and height. */
  readonly at: Point
  readonly direction: Point
  readonly reach: Point
  readonly nodeCount: number
}

export function placeSatellite(
  satellite: Part,
  context: Context,
  { at, direction, reach, nodeCount }: Orbit,
): { at: Point; measured: Measured } {
  const { isTall, isCompact, spread } = context
  const lean = nodeCount > 2 * MAX_ROOMY_NODES ? 1 : LEAN[isTall ? 'tall' : 'wide']
  const leaning = { x: direction.x * (isTall ? 1 : lean), y: direction.y * (isTall ? lean : 1) }
  const length = distanceBetween(ORIGIN, leaning)
  const way = { x: leaning.x / length, y: leaning.y / length }
  const measured = satellite({ ...context, outside: way.y < -0.1 ? 'above' : 'below' })
  const exitOf = ({ x, y }: Point) => Math.min(x / Math.abs(way.x), y / Math.abs(way.y))
  const usualLink = (isCompact ? LINK_LENGTH.compact : LINK_LENGTH.min) + 2
  const link =
    nodeCount > MAX_ROOMY_NODES ? stretch(SPACE.group, usualLink, Math.min(1, 2 * spread.x, 2 * spread.y)) : usualLink
  // A satellite's label can be wider than its body, which is square.
  const half = reachOf(measured.extent).y
  const distance = exitOf(reach) + link + exitOf({ x: half, y: half })
  return { at: { x: Math.round(at.x + distance * way.x), y: Math.round(at.y + distance * way.y) }, measured }
}

/** Labels are on one side of a node only, so the other side gives its size. */
export function reachOf({ left, top, right, bottom }: Box): Point {
  return { x: Math.min(-left, right), y: Math.min(-top, bottom) }
}
