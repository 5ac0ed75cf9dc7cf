// SVG paths for the edges of a statechart.
import { curveBumpY, line } from 'd3-shape'
import type { Point } from '../geometry/boxes.ts'

const smoothLine = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).curve(curveBumpY)

/** Returns a smooth curve through the points that is vertical at each of them. */
export function edgePath(points: readonly Point[]): string {
  return smoothLine(points) ?? ''
}

/** Returns an arrowhead whose tip is at the last point. */
export function arrowheadPath(points: readonly Point[]): string {
  const [before, tip] = points.slice(-2) as [Point, Point]
  const back = tip.y > before.y ? -8 : 8
  return `M${tip.x} ${tip.y}l-4.5 ${back}h9z`
}
