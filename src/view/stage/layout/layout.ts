// Where nodes stand on the stage. Each arrangement has a file of its own, which gives the nodes their places and says how
// large they may be; here they get their sizes and names. Pure: the same topology in the same area always gives the same.
import type { Places } from '../../../patterns/walkthrough.ts'
import type { LinkSpec, Topology } from '../../../sim/model.ts'
import { onCircle } from './circle.ts'
import { inColumns } from './columns.ts'
import { LABELLED } from './labels.ts'
import { named } from './names.ts'
import type { Area, Arranged, Layout, Placed, Point, Seat, Unplaced } from './places.ts'
import { onRing } from './ring.ts'
import { halfFor, pointIn, spacingOf } from './room.ts'
import { inRows } from './rows.ts'

/** With more links than this they would only darken the stage: they are drawn where something is wrong with them. */
export const LINKS_MAX = 200

/** Places all nodes of `topology` inside `stage`, with room for crowns, labels and the words below them. */
export function layOut(
  { arrangement, nodes: specs, links }: Topology,
  seatOf: (role: string) => Seat,
  stage: Area,
  titleOf = (id: string) => id,
  /** Where a walkthrough has them. */
  given: Places | null = null,
): Layout {
  const nodes = specs.map(({ id, role, line }) => ({
    ...seatOf(role),
    id,
    role,
    title: titleOf(id),
    line: line ?? role,
  }))
  const {
    places,
    radius,
    labels,
    rim = null,
    upright = false,
  } = given === null ? arranged(nodes, arrangement, insideHosts(specs, stage)) : asGiven(nodes, given, stage)
  const sized = nodes.map((node, at) => placedAt(places[at] as Point, node, radius, upright))
  const placed = arrangement === 'circle' && nodes.length >= DOTS_FROM ? asDots(sized, radius) : sized
  return {
    nodes: new Map(named(placed).map((one) => [one.id, one])),
    links: links.length > LINKS_MAX ? NO_LINKS : links,
    rim,
    labels: radius < LABELLED ? null : labels,
  }
}

/** From so many nodes on they would cover each other if they were as wide as their names. */
const DOTS_FROM = 100
/** The smallest radius that can still be seen and picked, px. */
const DOT = 5

function asDots(nodes: readonly Placed[], largest: number): Placed[] {
  const radius = Math.max(DOT, Math.min(largest, Math.floor(spacingOf(nodes) / 2)))
  return nodes.map((one) => ({ ...one, halfWidth: radius, halfHeight: radius, round: radius }))
}

/** What the box around the nodes of a host and its name take above them (px). */
const HOST_HEAD = 26

function insideHosts(specs: Topology['nodes'], stage: Area): Area {
  return specs.some(({ host }) => host !== undefined) ? { ...stage, top: stage.top + HOST_HEAD } : stage
}

const NO_LINKS: readonly LinkSpec[] = []

/** As large as nodes can be, px: who gives them places has room for them. */
export const LARGEST = 34

function asGiven(nodes: readonly Unplaced[], given: Places, stage: Area): Arranged {
  return { places: nodes.map(({ id }) => pointIn(stage, ...(given[id] ?? MIDDLE))), radius: LARGEST, labels: 'few' }
}

const MIDDLE = [0.5, 0.5] as const

function arranged(nodes: readonly Unplaced[], arrangement: Topology['arrangement'], stage: Area): Arranged {
  switch (arrangement) {
    case 'circle':
      return onCircle(nodes, stage)
    case 'ring':
      return onRing(nodes, stage)
    case 'columns':
      return inColumns(nodes, stage)
    default:
      return inRows(
        nodes,
        arrangement.map((row) => row.map((id) => nodes.findIndex((node) => node.id === id))),
        stage,
      )
  }
}

function placedAt(
  place: Point,
  { id, title, role, client, glyph }: Unplaced,
  radius: number,
  upright: boolean,
): Placed {
  const own = { id, title, role, ...place, upright: false, name: null }
  if (glyph) {
    const [halfWidth, halfHeight] = [glyph.width / 2, glyph.height / 2]
    // On an upright line it makes a quarter turn.
    if (upright) return { ...own, halfWidth: halfHeight, halfHeight: halfWidth, round: 12, upright }
    return { ...own, halfWidth, halfHeight, round: 12 }
  }
  const wide = Math.max(radius, halfFor(title))
  if (client) return { ...own, halfWidth: wide + 4, halfHeight: Math.max(12, Math.round(radius * 0.74)), round: 10 }
  // The name of a small node, a crowd's, may stick out a little.
  const isWide = wide > radius + (radius < NAMED ? 8 : 0)
  return { ...own, halfWidth: isWide ? wide : radius, halfHeight: radius, round: radius }
}

/** From this radius (px) on nodes are wide enough for their names. */
const NAMED = 16
