// The small layout of a large statechart has no space for labels. Instead, a few edges at a time get a floating label,
// placed where it covers neither states nor other labels. All lengths are in px.
import { pairs } from 'd3-array'
import { type Box, overlaps, type Point } from '../geometry/boxes.ts'
import { isBareArrow } from './arrows.ts'
import { type Label, measureLabel } from './boxContent.ts'
import { type ChartLayout, nameAreaOf, type PlacedEdge, sourceBoxId } from './chartLayout.ts'
import type { Labeller } from './labeller.ts'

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
/** Horizontal offsets of a label from its edge, as fractions of the label's width, best first. */
const LABEL_OFFSET_FRACTIONS = [0, -0.22, 0.22, -0.44, 0.44]

/** Places the labels in order of priority. A label with no free position is skipped. */
export function placeFloatingLabels(
  layout: ChartLayout,
  edges: readonly PlacedEdge[],
  labeller: Labeller,
  bounds: HorizontalBounds,
): FloatingLabel[] {
  const floatingLabels: FloatingLabel[] = []
  // Of a compound state, only the name must stay visible.
  const boxes = layout.boxes.map((box) => (box.isCompound ? nameAreaOf(box, layout.edges) : box))
  const isFree = (candidate: Box) => ![...boxes, ...floatingLabels].some((other) => overlaps(candidate, other))
  for (const edge of edges) {
    const label = measureLabel(labeller.words(edge), bounds.right - bounds.left - 2 * SIDE_MARGIN)
    const { width, height } = label
    const candidates = anchorsAlong(edge.points).flatMap(({ x, y }) =>
      LABEL_OFFSET_FRACTIONS.map((shift) => ({
        x: Math.min(Math.max(x - width * (0.5 + shift), bounds.left + SIDE_MARGIN), bounds.right - width - SIDE_MARGIN),
        y: y - height / 2,
        width,
        height,
      })),
    )
    const position = candidates.find(isFree)
    if (position) floatingLabels.push({ edge, ...label, ...position })
  }
  return floatingLabels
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
