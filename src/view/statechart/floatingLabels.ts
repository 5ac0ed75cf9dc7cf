// The small layout of a large statechart has no space for labels. Instead, a few edges at a time get a floating label,
// placed where it covers neither states nor other labels, and as little as possible of the arrows. All lengths are in px.
import { cross, extent, least, mean, pairs, sum } from 'd3-array'
import { clamp } from '../../sim/clamp.ts'
import { type Box, overlaps, type Point } from '../geometry/boxes.ts'
import { isBareArrow } from './arrows.ts'
import { type Label, measureLabel } from './boxContent.ts'
import { type ChartLayout, nameAreaOf, type PlacedEdge, sourceBoxId } from './chartLayout.ts'
import { endsOf, sampleCurve } from './edgeShape.ts'
import type { Labeller } from './labeller.ts'
import { LINE_HEIGHT } from './measureText.ts'

export interface FloatingLabel extends Point, Label {
  readonly edge: PlacedEdge
}

/**
 * Returns the edges that leave the `inspected` (hovered, focused or selected) box, followed by the `taken` ones.
 * Edges that already have a label in the layout are skipped, and so are bare ones.
 */
export function chooseEdgesToLabel(
  layout: ChartLayout,
  taken: ReadonlySet<string>,
  inspected: string | null,
): PlacedEdge[] {
  const edges = layout.edges.filter((edge) => edge.label === null && !isBareArrow(edge))
  const outgoing = edges.filter((edge) => sourceBoxId(edge) === inspected)
  return [...new Set([...outgoing, ...edges.filter(({ id }) => taken.has(id))])]
}

/** The horizontal extent that can be drawn on. */
export interface HorizontalBounds {
  readonly left: number
  readonly right: number
}

const SIDE_MARGIN = 3
/** The space that a label leaves beside its arrow, which clears the arrowhead. */
const ARROW_GAP = 6
/** The widths at which a label may wrap, as shares of the room. */
const WIDTH_SHARES = [1, 0.8, 0.65, 0.5, 0.4, 0.3]
/** Hiding a part of a labelled arrow costs this much more than hiding as much of another. */
const LABELLED_ARROW_WEIGHT = 20

/**
 * Places the labels in order of priority. A label is skipped if it has no free position that leaves both ends of
 * its arrow in view.
 */
export function placeFloatingLabels(
  layout: ChartLayout,
  edges: readonly PlacedEdge[],
  labeller: Labeller,
  bounds: HorizontalBounds,
): FloatingLabel[] {
  const floatingLabels: FloatingLabel[] = []
  // Of a compound state, only the name must stay visible.
  const boxes = layout.boxes.map((box) => (box.isCompound ? nameAreaOf(box, layout.edges) : box))
  const curves = new Map(layout.edges.map((edge) => [edge, sampleCurve(edge.points)]))
  const hiddenShare = (edge: PlacedEdge, label: Box) =>
    mean(curves.get(edge) ?? [], (point) => Number(covers(label, point))) ?? 0
  const leavesInView = ({ points }: PlacedEdge, label: Box) => !endsOf(points).some((end) => overlaps(label, end))
  for (const edge of edges) {
    const mustShow = [edge, ...floatingLabels.map((label) => label.edge)]
    const free = listCandidates(labeller.words(edge), edge, bounds).filter(
      (label) =>
        label.y >= 0 &&
        label.y + label.height <= layout.height &&
        ![...boxes, ...floatingLabels].some((other) => overlaps(label, other)) &&
        mustShow.every((shown) => leavesInView(shown, label)),
    )
    const best = least(free, (label) =>
      sum(layout.edges, (other) => hiddenShare(other, label) * (edges.includes(other) ? LABELLED_ARROW_WEIGHT : 1)),
    )
    if (best) floatingLabels.push({ edge, ...best })
  }
  return floatingLabels
}

/** Returns the places of a label on either side of its edge and across it, the widest and the most central first. */
function listCandidates(words: string, { points }: PlacedEdge, bounds: HorizontalBounds): (Point & Label)[] {
  const [left, right] = [bounds.left + SIDE_MARGIN, bounds.right - SIDE_MARGIN]
  const curve = sampleCurve(points)
  const labels = WIDTH_SHARES.map((share) => measureLabel(words, share * (right - left)))
  return cross(labels, anchorsAlong(points)).flatMap(([label, anchor]) => {
    const { width, height } = label
    // Centred on the anchor, or reaching up or down from the gap between two rows.
    const tops = [anchor.y - height / 2, anchor.y + LINE_HEIGHT - height, anchor.y - LINE_HEIGHT]
    return tops.flatMap((y) => {
      const xs = curve.filter((point) => point.y >= y && point.y <= y + height).map(({ x }) => x)
      const [from = anchor.x, to = anchor.x] = extent(xs)
      const sides = [to + ARROW_GAP, from - ARROW_GAP - width, anchor.x - width / 2]
      return sides.map((x) => ({ ...label, x: clamp(x, left, right - width), y }))
    })
  })
}

function covers(box: Box, { x, y }: Point): boolean {
  return x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height
}

/** Returns candidate label positions along an edge, starting with those nearest to its middle. */
function anchorsAlong(points: readonly Point[]): Point[] {
  const midpoints = pairs(points, (from, to) => ({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }))
  const anchors = [...points.slice(1, -1), ...midpoints]
  const first = points[0] as Point
  const last = points.at(-1) as Point
  const centre = (first.y + last.y) / 2
  return anchors.sort((a, b) => Math.abs(a.y - centre) - Math.abs(b.y - centre))
}
