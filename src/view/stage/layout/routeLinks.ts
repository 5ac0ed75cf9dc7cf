// Bends the links that would pass behind a node or run along another link, so that each can be seen and clicked. All
// lengths are in px.

import { sort } from 'd3-array'
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import { type Box, isInside, type Point } from '../../geometry/boxes.ts'
import { curveBetween, distanceToPolyline, flatten, pointOnCurve } from '../../geometry/curves.ts'
import { distanceToNode, type NodeOutline, type RoutedLink } from '../../geometry/targets.ts'

/** With more links than this, bending them would only add to the tangle. */
const MAX_ROUTED_LINKS = 60
const BENDS = [0, 12, 22, 32, 44, 58, 76, 100].flatMap((bend) => (bend === 0 ? [0] : [bend, -bend]))
/** A link may bend by this share of its length. */
const MAX_BEND_RATIO = 0.5
/** The distance that a link should keep from other nodes and links. */
const CLEARANCE = 6
/** A route's penalties: per node that it passes behind or near, for wholly hiding another link, and per px of bend. */
const PENALTIES = { behindNode: 120, nearNode: 40, occlusion: 600, bend: 1 }

interface Route {
  readonly ends: readonly NodeOutline[]
  /** The route as a polyline. */
  readonly points: readonly Point[]
  readonly samples: readonly Point[]
}

/** Routes the shortest links first, so that they stay straight and the longer ones go around them. */
export function routeLinks(
  links: readonly RoutedLink[],
  nodes: ReadonlyMap<string, NodeOutline>,
  area: Box,
): readonly RoutedLink[] {
  if (links.length > MAX_ROUTED_LINKS) return links
  const ends = links.flatMap((link) => {
    const a = nodes.get(link.a)
    const b = nodes.get(link.b)
    return a && b ? [{ link, a, b, length: distanceBetween(a, b) }] : []
  })
  const bends = new Map<RoutedLink, number>()
  const routes: Route[] = []
  for (const { link, a, b, length } of sort(ends, ({ length }) => length)) {
    const others = [...nodes.values()].filter((node) => node !== a && node !== b)
    const adjacent = routes.filter(({ ends }) => ends.includes(a) || ends.includes(b))
    let best = { bend: 0, penalty: Number.POSITIVE_INFINITY }
    for (const bend of BENDS) {
      const bendPenalty = PENALTIES.bend * Math.abs(bend)
      if (bendPenalty >= best.penalty || Math.abs(bend) > MAX_BEND_RATIO * length) break
      const points = flatten(curveBetween(a, b, bend), Math.ceil(length / 14))
      if (bend !== 0 && !points.every(({ x, y }) => isInside({ x, y, width: 0, height: 0 }, area))) continue
      const nodePenalty = bendPenalty + penaltyOfNodes(points, others)
      if (nodePenalty >= best.penalty) continue
      const penalty = nodePenalty + PENALTIES.occlusion * occlusionOf(routeOf(a, b, bend), adjacent)
      if (penalty < best.penalty) best = { bend, penalty }
    }
    bends.set(link, best.bend)
    routes.push(routeOf(a, b, best.bend))
  }
  return links.map((link) => ({ a: link.a, b: link.b, bend: bends.get(link) ?? 0 }))
}

function penaltyOfNodes(points: readonly Point[], nodes: readonly NodeOutline[]): number {
  let penalty = 0
  for (const node of nodes) {
    let distance = CLEARANCE
    for (const point of points)
      if (Math.abs(point.y - node.y) < node.halfHeight + CLEARANCE)
        distance = Math.min(distance, distanceToNode(point, node))
    if (distance < CLEARANCE) penalty += distance < 0 ? PENALTIES.behindNode : PENALTIES.nearNode
  }
  return penalty
}

/** Where along a route it is compared with the others. */
const SAMPLE_FRACTIONS = [0.1, 0.25, 0.4, 0.5, 0.6, 0.75, 0.9]

/**
 * Returns 0 unless the route hides more than half of an earlier one, and 1 if it hides all of it. Earlier routes are
 * shorter, so they are the ones that can be hidden.
 */
function occlusionOf(route: Route, earlier: readonly Route[]): number {
  const shareNear = ({ samples }: Route, { points }: Route) =>
    samples.filter((point) => distanceToPolyline(point, points) < CLEARANCE).length / samples.length
  return 2 * Math.max(0.5, ...earlier.map((other) => shareNear(other, route))) - 1
}

function routeOf(a: NodeOutline, b: NodeOutline, bend: number): Route {
  const curve = curveBetween(a, b, bend)
  const samples = SAMPLE_FRACTIONS.map((fraction) => pointOnCurve(curve, fraction))
  return { ends: [a, b], points: flatten(curve, bend === 0 ? 1 : 8), samples }
}
