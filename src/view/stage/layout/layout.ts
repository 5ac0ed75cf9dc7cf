// Lays out a topology. It tries combinations of a style (how large the nodes and labels are) and an arrangement (where
// they go), cheapest first, and keeps the first in which nothing overlaps. The result depends only on the arguments,
// and all lengths are in px.
import { cross, sort } from 'd3-array'
import { TEXT_STYLES } from '../../../drawing/canvas/style.ts'
import type { NodePositions } from '../../../pattern-api/walkthrough.ts'
import { clamp } from '../../../sim/clamp.ts'
import type { Topology } from '../../../sim/model.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import { type Box, isInside, pad, type Size } from '../../geometry/boxes.ts'
import type { Arrangement, Placement } from './arrangement.ts'
import { ellipseArrangements } from './ellipse.ts'
import { placeFixed } from './fixedPositions.ts'
import { footprintOf, hasCollisions, hostBoxesOf, type MinGap } from './footprint.ts'
import type { Layout } from './geometry.ts'
import { growLabelSlots } from './labelSlots.ts'
import { type Lines, lineArrangements } from './lines.ts'
import { routeLinks } from './routeLinks.ts'
import { type RoleShape, type SizedNode, sizeNode, type UnplacedNode } from './sizeNodes.ts'
import { FIXED_STYLE, NODE_STYLES, type NodeStyle } from './styles.ts'

/**
 * More links than this would be an unreadable tangle, so the stage then draws only those that are faulty or selected.
 */
export const MAX_DRAWN_LINKS = 200

export interface LayoutOptions {
  readonly nameOf?: NameOf
  /** The height of the strip at the top of the stage that is taken by the pattern's board. */
  readonly top?: number
  /** The font size of labels. */
  readonly labelSize?: number | undefined
  /** Positions set by a walkthrough, as fractions of the stage. They override the arrangement. */
  readonly fixedPositions?: NodePositions | null | undefined
}

/** The smallest space in which nodes are laid out. A smaller stage scrolls. */
const MIN_SIZE = { width: 240, height: 110 }
/** The nodes of a role that has more than this many get no labels, and may shrink to dots. */
const MAX_LABELLED_PER_ROLE = 16

export function layOut(
  topology: Topology,
  shapeOf: (role: string) => RoleShape,
  stage: Size,
  { nameOf = (id) => id, top = 0, labelSize = TEXT_STYLES.note.size, fixedPositions }: LayoutOptions = {},
): Layout {
  const unplaced = topology.nodes.map(({ id, role, host }): UnplacedNode => {
    const isInCrowd = topology.nodes.filter((other) => other.role === role).length > MAX_LABELLED_PER_ROLE
    return { ...shapeOf(role), id, role, host, name: nameOf(id), isInCrowd }
  })
  const whole = { x: 0, y: 0, ...stage }
  const { style, placement, area } = fixedPositions
    ? {
        style: FIXED_STYLE,
        placement: placeFixed(
          unplaced.map((node) => sizeNode(node, FIXED_STYLE, labelSize)),
          fixedPositions,
          whole,
        ),
        area: whole,
      }
    : fitOrEnlarge(topology, unplaced, labelSize, { ...whole, y: top, height: stage.height - top })

  const placed = new Map(placement.nodes.map((node) => [node.id, node]))
  // Keep the topology's order, which is also the order in which screen readers meet the nodes.
  const nodes = new Map(sort(placed, ([id]) => unplaced.findIndex((node) => node.id === id)))
  const hosts = hostBoxesOf(placement.nodes)
  const inner = pad(area, -EDGE_MARGIN)
  return {
    nodes,
    hosts,
    labelSize,
    width: area.width,
    height: area.y + area.height,
    links: topology.links.length > MAX_DRAWN_LINKS ? [] : routeLinks(topology.links, nodes, inner),
    labels: growLabelSlots(placement.nodes, hosts, inner, labelSize, style),
    labelsRoutineStates: style.labels === 'all',
    ringPoint: placement.ringPoint ?? null,
  }
}

/** The margin that even the longest labels and links leave at the edge of the stage. */
const EDGE_MARGIN = 4
/** The margin around the nodes is a share of the stage's shorter side, within limits. */
const MARGIN = { share: 0.04, min: 8, max: 28 }
const ENLARGEMENT = 1.2

interface Fit {
  readonly style: NodeStyle
  readonly placement: Placement
  readonly area: Box
}

/** Enlarges the area until the nodes fit. It grows downwards first, because scrolling sideways is awkward. */
function fitOrEnlarge(topology: Topology, unplaced: readonly UnplacedNode[], labelSize: number, stage: Box): Fit {
  let area = { ...stage, width: Math.max(stage.width, MIN_SIZE.width), height: Math.max(stage.height, MIN_SIZE.height) }
  if (topology.nodes.length === 0) return { style: FIXED_STYLE, placement: { nodes: [] }, area }
  const sized = new Map<NodeStyle, SizedNode[]>()
  const neighbours = neighboursOf(topology)
  const styles = NODE_STYLES.filter((style) => appliesTo(style, unplaced))
  while (true) {
    const margin = clamp(MARGIN.share * Math.min(area.width, area.height), MARGIN.min, MARGIN.max)
    const inner = pad(area, -margin)
    const candidates = cross(styles, arrangementsOf(topology, unplaced, area))
    for (const [style, { place }] of sort(candidates, ([a, b]) => a.cost + b.cost)) {
      const nodes = sized.get(style) ?? unplaced.map((node) => sizeNode(node, style, labelSize))
      sized.set(style, nodes)
      const minGap = createMinGap(neighbours, style)
      const placement = place(nodes, inner, minGap)
      const isClipped = placement?.nodes.some((node) => !isInside(footprintOf(node), inner))
      if (placement && !isClipped && !hasCollisions(placement.nodes, minGap)) return { style, placement, area }
    }
    const side = area.height < 2 * area.width ? 'height' : 'width'
    area = { ...area, [side]: Math.ceil(area[side] * ENLARGEMENT) }
  }
}

/** Dots are only for crowds, and tags only for patterns that have some. */
function appliesTo({ dotRadius, labels }: NodeStyle, nodes: readonly UnplacedNode[]): boolean {
  if (dotRadius) return nodes.some(({ isInCrowd }) => isInCrowd)
  return labels !== 'tagsOnly' || nodes.some(({ tag, isInCrowd }) => tag && !isInCrowd)
}

/** The gap between dots, which is all that is left of the links between them. */
const DOT_GAP = 2

type Neighbours = ReadonlyMap<string, ReadonlySet<string>>

/** Returns the nodes to which each node has a visible link. */
function neighboursOf({ nodes, links }: Topology): Neighbours {
  const neighbours = new Map(nodes.map(({ id }) => [id, new Set<string>()]))
  for (const { a, b } of links.length > MAX_DRAWN_LINKS ? [] : links) {
    neighbours.get(a)?.add(b)
    neighbours.get(b)?.add(a)
  }
  return neighbours
}

function createMinGap(neighbours: Neighbours, { linkLength }: NodeStyle): MinGap {
  return (a, b) => {
    if (a.nameSize === null && b.nameSize === null) return DOT_GAP
    if (a.source.isInCrowd && b.source.isInCrowd) return linkLength / 4
    return neighbours.get(a.id)?.has(b.id) ? linkLength : linkLength / 2
  }
}

function arrangementsOf(
  { arrangement, nodes: specs }: Topology,
  nodes: readonly UnplacedNode[],
  area: Size,
): Arrangement[] {
  const isTall = area.height > area.width
  if (arrangement === 'circle' || arrangement === 'ring')
    return ellipseArrangements(arrangement, nodes.filter(({ client }) => !client).length, isTall)
  const lines =
    arrangement === 'columns'
      ? columnsOf(specs)
      : arrangement.map((row) => row.map((id) => specs.findIndex((spec) => spec.id === id)))
  if (arrangement !== 'columns' && lines.length > 1) return lineArrangements(lines, 'rows')
  // A single line would waste the other dimension, so each of its nodes gets a line of its own.
  const chain = lines.length === 1 ? lines.flat().map((index) => [index]) : lines
  return lineArrangements(chain, isTall ? 'rows' : 'columns')
}

/** Puts consecutive nodes with the same `line`, or else the same role, in one column. */
function columnsOf(specs: Topology['nodes']): Lines {
  const keys = specs.map(({ line, role }) => line ?? role)
  const columns: number[][] = []
  keys.forEach((key, index) => {
    if (keys[index - 1] === key) columns.at(-1)?.push(index)
    else columns.push([index])
  })
  return columns
}
