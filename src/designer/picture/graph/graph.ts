// Lays out nodes that a user has placed by hand. It keeps their arrangement, but not their distances, so that any
// drawing fits the stage and nothing overlaps.
import {
  addPoints,
  type Box,
  boxAround,
  type Canvas,
  enclose,
  LINK_LENGTH,
  MESSAGE_SIZE,
  moveBox,
  NODE_SIZE,
  ORIGIN,
  type Part,
  type Point,
  SPACE,
  stretch,
} from '../../../drawing/kit.ts'
import { arrange } from '../../../drawing/layout/arrange.ts'
import { centred } from '../../../drawing/layout/wrappers.ts'
import { placeInColumns } from './columns.ts'
import { findWays, type GraphLink } from './ways.ts'

export interface GraphOptions {
  /** `at` is where the user put it, in a flow from left to right whose neighbours are about 200 × 130 px apart. */
  readonly nodes: readonly { readonly id: string; readonly at: Point; readonly part: Part }[]
  /** These links are led around the nodes and labels that lie between their ends. */
  readonly links: readonly GraphLink[]
  /** A part beside the start of the flow, such as a figure. */
  readonly heading?: Part | undefined
  /** Lets the columns come closer, at the cost of very short links. */
  readonly isTight?: boolean
  readonly rowGap?: { readonly min: number; readonly max: number }
  /** Draws behind the nodes, given the room that each one takes. */
  backdrop?(canvas: Canvas, boxOf: (id: string) => Box): void
}

/** The free band between two columns, in which links bend. In a tall graph, it is all that a link has before a queue. */
const GUTTER = { compact: 20, normal: 36, tall: LINK_LENGTH.min, max: 170 }
const TIGHT_PITCH = NODE_SIZE.compact + 30
const ROW_GAP = { min: SPACE.box, max: 90 }
const ROOM_FOR_MESSAGES = { width: 2 * MESSAGE_SIZE.normal, height: 2 * MESSAGE_SIZE.normal }

export function graph({ nodes, links, heading, isTight, rowGap = ROW_GAP, backdrop }: GraphOptions): Part {
  return (context) => {
    const { isTall, isCompact } = context
    // A tall graph is laid out as a wide one, with the axes swapped.
    const turn = (point: Point): Point => (isTall ? { x: point.y, y: point.x } : point)
    const turnBox = (box: Box): Box =>
      isTall ? { left: box.top, top: box.left, right: box.bottom, bottom: box.right } : box
    const measure = (part: Part) => {
      const measured = part(context)
      return { measured, extent: turnBox(measured.extent) }
    }
    const spread = turn(context.spread)
    const gaps = {
      gutter: stretch(isCompact ? GUTTER.compact : isTall ? GUTTER.tall : GUTTER.normal, GUTTER.max, spread.x),
      // Rows that spread much further than columns would make the links steep.
      row: stretch(rowGap.min, rowGap.max, Math.min(spread.y, spread.x + 0.3)),
      pitch: isTight
        ? TIGHT_PITCH
        : isCompact
          ? LINK_LENGTH.compact + NODE_SIZE.compact
          : LINK_LENGTH.min + NODE_SIZE.normal,
    }
    const items = nodes.map(({ id, at, part }) => ({ id, at, ...measure(part) }))
    const columns = placeInColumns(items, gaps, heading && { id: '', at: ORIGIN, ...measure(centred(heading)) })
    const ways = findWays(columns, links, gaps.gutter).map((way) => ({ ...way, points: way.points.map(turn) }))
    const children = columns.flatMap(({ items }) =>
      items.map(({ id, at, measured }) => ({ id, at: turn(at), measured })),
    )
    const placed = arrange(children)
    const lanes = ways.flatMap(({ points }) => points.map((point) => boxAround(point, ROOM_FOR_MESSAGES)))
    return {
      extent: enclose([placed.extent, ...lanes]),
      draw(at, canvas) {
        backdrop?.(canvas, (id) => {
          const child = children.find((other) => other.id === id) as (typeof children)[number]
          return moveBox(child.measured.extent, addPoints(at, child.at))
        })
        placed.draw(at, canvas)
        for (const { a, b, points } of ways) canvas.guide({ a, b, points: points.map((point) => addPoints(at, point)) })
      },
    }
  }
}
