// The curve and the head of a statechart's arrow. All lengths are in px.
import { pairs, range } from 'd3-array'
import { curveBumpY, line } from 'd3-shape'
import type { Box, Point } from '../geometry/boxes.ts'

const HEAD = { width: 9, height: 8 }
const SAMPLES_PER_SEGMENT = 20

const smoothLine = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).curve(curveBumpY)

/** Returns a smooth curve through the points that is vertical at each of them. */
export function edgePath(points: readonly Point[]): string {
  return smoothLine(points) ?? ''
}

/** Returns points along that curve. */
export function sampleCurve(points: readonly Point[]): Point[] {
  return pairs(points).flatMap(([from, to]) =>
    range(SAMPLES_PER_SEGMENT + 1).map((step) => {
      const u = step / SAMPLES_PER_SEGMENT
      // A cubic Bézier curve with both control points vertically halfway between its ends.
      const x = from.x + (to.x - from.x) * (3 * u * u - 2 * u * u * u)
      const y = from.y + (to.y - from.y) * (1.5 * u - 1.5 * u * u + u * u * u)
      return { x, y }
    }),
  )
}

/** Returns the tip of the arrowhead, which is the last point, and the vertical distance from there to its base. */
function headOf(points: readonly Point[]): { readonly tip: Point; readonly back: number } {
  const [before, tip] = points.slice(-2) as [Point, Point]
  return { tip, back: tip.y > before.y ? -HEAD.height : HEAD.height }
}

export function arrowheadPath(points: readonly Point[]): string {
  const { tip, back } = headOf(points)
  return `M${tip.x} ${tip.y}l${-HEAD.width / 2} ${back}h${HEAD.width}z`
}

/** Returns the box of the arrowhead, and one as large at the other end. */
export function endsOf(points: readonly Point[]): Box[] {
  return [points, points.toReversed()].map(arrowheadBox)
}

function arrowheadBox(points: readonly Point[]): Box {
  const { tip, back } = headOf(points)
  return { x: tip.x - HEAD.width / 2, y: tip.y + Math.min(0, back), ...HEAD }
}
