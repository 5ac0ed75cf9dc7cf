// The layout of a small statechart has no space for labels. Instead, a few edges at a time get a floating label, placed
// where it covers neither states nor other labels. All lengths are in px.
import { pairs } from 'd3-array'
import { shortenToFit } from '../../drawing/canvas/textWidth.ts'
import type { Statechart } from '../../sim/machine/statechart.ts'
import { overlaps, type Point } from '../geometry/boxes.ts'
import { type ArrowLabel, countWidthOf, createArrowLabel, transitionsToName } from './arrowLabel.ts'
import { ICON_WIDTH, type Labeller, type TransitionLabel } from './boxContent.ts'
import { type ChartLayout, nameAreaOf, type PlacedEdge, sourceBoxId } from './chartLayout.ts'
import { textWidth } from './measureText.ts'

export interface FloatingLabel extends Point, ArrowLabel {
  readonly edge: PlacedEdge
}

/** An edge that should be labelled. */
interface LabelRequest {
  readonly edge: PlacedEdge
  readonly labels: readonly TransitionLabel[]
}

/**
 * Returns the edges that leave the `inspected` (hovered, focused or selected) box, followed by the highlighted edges.
 * Edges that already have a label in the layout are skipped, and so are derived ones.
 */
export function chooseEdgesToLabel(
  layout: ChartLayout,
  chart: Statechart,
  labeller: Labeller,
  highlighted: ReadonlySet<number>,
  inspected: string | null,
): LabelRequest[] {
  const namedOn = ({ ids }: PlacedEdge) => transitionsToName(chart, ids)
  const firedOf = (edge: PlacedEdge) => namedOn(edge).filter(({ id }) => highlighted.has(id))
  const edges = layout.edges.filter((edge) => edge.label === null && namedOn(edge).length > 0)
  const outgoing = edges.filter((edge) => sourceBoxId(edge) === inspected)
  const fired = edges.filter((edge) => firedOf(edge).length > 0 && !outgoing.includes(edge))
  return [
    ...outgoing.map((edge) => ({
      edge,
      labels: [...new Set([...firedOf(edge), ...namedOn(edge)])].map(labeller.label),
    })),
    ...fired.map((edge) => ({ edge, labels: firedOf(edge).map(labeller.label) })),
  ]
}

/** The horizontal extent that can be drawn on. */
export interface HorizontalBounds {
  readonly left: number
  readonly right: number
}

const SIDE_MARGIN = 3
/** Horizontal offsets of a label from its edge, as fractions of the label's width, best first. */
const LABEL_OFFSET_FRACTIONS = [0, -0.22, 0.22, -0.44, 0.44]
/** A guard truncated to less than this would be unreadable, so it is omitted. */
const MIN_GUARD_WIDTH = 50

/** Places the labels in order of priority. A label with no free position is skipped. */
export function placeFloatingLabels(
  layout: ChartLayout,
  requests: readonly LabelRequest[],
  bounds: HorizontalBounds,
): FloatingLabel[] {
  const floatingLabels: FloatingLabel[] = []
  // Of a compound state, only the name must stay visible.
  const boxes = layout.boxes.map((box) => (box.isCompound ? nameAreaOf(box, layout.edges) : box))
  for (const { edge, labels } of requests) {
    const label = fitOnOneLine(labels, bounds.right - bounds.left - 2 * SIDE_MARGIN)
    const { width, height } = label
    const candidates = anchorsAlong(edge.points).flatMap(({ x, y }) =>
      LABEL_OFFSET_FRACTIONS.map((shift) => ({
        x: Math.min(Math.max(x - width * (0.5 + shift), bounds.left + SIDE_MARGIN), bounds.right - width - SIDE_MARGIN),
        y: y - height / 2,
        width,
        height,
      })),
    )
    const position = candidates.find(
      (candidate) => ![...boxes, ...floatingLabels].some((other) => overlaps(candidate, other)),
    )
    if (position) floatingLabels.push({ edge, ...label, ...position })
  }
  return floatingLabels
}

/** Truncates the first label to fit on one line, and counts the others. */
function fitOnOneLine(labels: readonly TransitionLabel[], width: number): ArrowLabel {
  const [label] = labels as [TransitionLabel]
  const omitted = labels.length - 1
  const maxWidth = width - ICON_WIDTH - 8 - countWidthOf(omitted)
  const trigger = shortenToFit(label.trigger, (text) => textWidth(text) <= maxWidth)
  const remainingWidth = maxWidth - textWidth(`${trigger} `)
  const guard =
    trigger === label.trigger && remainingWidth > MIN_GUARD_WIDTH
      ? shortenToFit(label.guard, (text) => textWidth(text) <= remainingWidth)
      : ''
  return createArrowLabel([{ label, trigger, guard }], omitted)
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
