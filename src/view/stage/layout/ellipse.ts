// Arranges servers on an ellipse, with the clients in a line beside it or below it. All lengths are in px.

import { bisectRight, cumsum, extent, pairs, range, sum } from 'd3-array'
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import type { Point } from '../../geometry/boxes.ts'
import { type Box, boundsOf, centreOfBox } from '../../geometry/boxes.ts'
import type { Arrangement, Placement } from './arrangement.ts'
import { footprintOf, GAP, type MinGap } from './footprint.ts'
import type { SizedNode } from './sizeNodes.ts'

interface Options {
  /** A 'ring' keeps its rim, because positions on it have a meaning. A 'disc' also fills the inside. */
  readonly shape: 'ring' | 'circle' | 'disc'
  readonly clientsBelow: boolean
  /** The limit on the ratio between the ellipse's axes. */
  readonly maxRatio: number
}

const COSTS = { otherClientSide: 1, flattened: 2, disc: 7 }
const ROUND_RATIO = 1.8
const FLAT_RATIO = 6
const MIN_SERVERS_IN_DISC = 13
/** The gap between the servers' and the clients' footprints, as a share of the shortest link. */
const CLIENT_GAP_RATIO = 0.7

export function ellipseArrangements(shape: 'ring' | 'circle', serverCount: number, isTall: boolean): Arrangement[] {
  const shapes = shape === 'circle' && serverCount >= MIN_SERVERS_IN_DISC ? ([shape, 'disc'] as const) : [shape]
  return shapes.flatMap((shape) =>
    [isTall, !isTall].flatMap((clientsBelow) =>
      [ROUND_RATIO, FLAT_RATIO].map((maxRatio) => ({
        cost:
          (shape === 'disc' ? COSTS.disc : 0) +
          (clientsBelow === isTall ? 0 : COSTS.otherClientSide) +
          (maxRatio === FLAT_RATIO ? COSTS.flattened : 0),
        place: (nodes, area, minGap) => placeEllipse(nodes, area, minGap, { shape, clientsBelow, maxRatio }),
      })),
    ),
  )
}

function placeEllipse(nodes: readonly SizedNode[], area: Box, minGap: MinGap, options: Options): Placement | null {
  const hasServers = nodes.some(({ source }) => !source.client)
  const clients = nodes.filter(({ source }) => hasServers && source.client)
  const servers = nodes.filter((node) => !clients.includes(node))
  const regions = divideArea(servers, clients, area, minGap, options)
  if (!regions) return null
  const { ellipse, clientLine } = regions
  // Rule out a rim that is obviously too short, which is much cheaper than placing the servers on it.
  const rimLength = 2 * (ellipse.width + ellipse.height)
  if (options.shape !== 'disc' && rimLength < sum(servers.slice(1), ({ halfHeight }) => 2 * halfHeight)) return null
  const ringPoint = createPerimeter(ellipse)
  const onRim = servers.map((_, k) => ringPoint(k / servers.length))
  const points =
    options.shape === 'ring'
      ? onRim
      : stretchToFill(options.shape === 'disc' ? spiralPoints(servers.length) : onRim, ellipse)
  const clientPoints = clients.map((_, k) => pointIn(clientLine, (k + 0.5) / clients.length))
  return {
    nodes: [
      ...servers.map((node, k) => moveTo(node, points[k])),
      ...clients.map((node, k) => moveTo(node, clientPoints[k])),
    ],
    ringPoint: options.shape === 'ring' ? ringPoint : null,
  }
}

function moveTo(node: SizedNode, { x, y }: Point = node): SizedNode {
  return { ...node, x, y }
}

/** Returns the boxes that hold the centres of the servers and of the clients. Together they are centred in `area`. */
function divideArea(
  servers: readonly SizedNode[],
  clients: readonly SizedNode[],
  area: Box,
  minGap: MinGap,
  { clientsBelow, maxRatio }: Options,
): { readonly ellipse: Box; readonly clientLine: Box } | null {
  const firstServer = servers[0]
  const firstClient = clients[0]
  if (!firstServer) return null
  const server = boundsOf(servers.map(footprintOf))
  const client = firstClient ? boundsOf(clients.map(footprintOf)) : { x: 0, y: 0, width: 0, height: 0 }
  const gap = firstClient ? Math.max(GAP, minGap(firstServer, firstClient) * CLIENT_GAP_RATIO) : 0
  const extra = clientsBelow ? { x: 0, y: client.height + gap } : { x: client.width + gap, y: 0 }
  const maxWidth = area.width - server.width - extra.x
  const maxHeight = area.height - server.height - extra.y
  if (maxWidth < 0 || maxHeight < 0) return null
  const width = Math.min(maxWidth, maxHeight * maxRatio)
  const height = Math.min(maxHeight, maxWidth * maxRatio)
  const x = area.x - server.x + (maxWidth - width) / 2
  const y = area.y - server.y + (maxHeight - height) / 2
  // The clients' line is as long as the ellipse with its servers, so that they have room for their labels.
  const outer = { x: x + server.x, y: y + server.y, width: width + server.width, height: height + server.height }
  const clientLine = clientsBelow
    ? { ...outer, y: outer.y + outer.height + gap - client.y, height: 0 }
    : { ...outer, x: outer.x + outer.width + gap - client.x, y: outer.y - centreOfBox(client).y, width: 0 }
  return { ellipse: { x, y, width, height }, clientLine }
}

function pointIn({ x, y, width, height }: Box, fraction: number): Point {
  return { x: x + fraction * width, y: y + fraction * height }
}

const SAMPLES = 96
const UNIT_CIRCLE = range(SAMPLES + 1).map((k) => {
  const angle = (k / SAMPLES) * 2 * Math.PI
  return { x: Math.sin(angle), y: -Math.cos(angle) }
})

/**
 * Returns a function from a fraction (0 to 1) of the perimeter, clockwise from the top, to the point there. The
 * fraction is of arc length, because equal angles would crowd the nodes at the narrow ends.
 */
function createPerimeter(ellipse: Box): (fraction: number) => Point {
  const centre = centreOfBox(ellipse)
  const points = UNIT_CIRCLE.map(({ x, y }) => ({
    x: centre.x + (x * ellipse.width) / 2,
    y: centre.y + (y * ellipse.height) / 2,
  }))
  const arcLengths = cumsum([0, ...pairs(points, distanceBetween)])
  const circumference = arcLengths[SAMPLES] as number
  return (fraction) => {
    const length = (fraction % 1) * circumference
    const index = bisectRight(arcLengths, length, 1, SAMPLES)
    const from = points[index - 1] as Point
    const to = points[index] as Point
    const share = (length - (arcLengths[index - 1] as number)) / (distanceBetween(from, to) || 1)
    return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) }
  }
}

/** The angle between consecutive points of Vogel's sunflower spiral, which spreads any number of points evenly. */
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

function spiralPoints(count: number): Point[] {
  return range(count).map((index) => {
    const distance = Math.sqrt(index + 0.5)
    const angle = index * GOLDEN_ANGLE
    return { x: distance * Math.cos(angle), y: distance * Math.sin(angle) }
  })
}

/** Scales the points to fill the box. If they all share a coordinate, they are centred on that axis. */
function stretchToFill(points: readonly Point[], box: Box): Point[] {
  const scaleOf = (axis: 'x' | 'y', length: number) => {
    const [min = 0, max = 0] = extent(points, (point) => point[axis])
    // Values that differ only by rounding errors must not be stretched apart.
    return (value: number) => box[axis] + (max - min < 1e-6 ? 0.5 : (value - min) / (max - min)) * length
  }
  const scaleX = scaleOf('x', box.width)
  const scaleY = scaleOf('y', box.height)
  return points.map(({ x, y }) => ({ x: scaleX(x), y: scaleY(y) }))
}
