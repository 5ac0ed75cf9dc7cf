// The layout of a small statechart has no space for labels. Instead, a few edges at a time get a floating label, placed
// where it covers neither states nor other labels. All lengths are in px.
import { pairs } from 'd3-array'
import { shortenToFit } from '../../drawing/canvas/textWidth.ts'
import type { ChartTransition, Statechart } from '../../sim/machine/statechart.ts'
import type { Point } from '../geometry/boxes.ts'
import { ICON_WIDTH, type LabelLine, type Labeller, labelSizeOf, type TransitionLabel } from './boxContent.ts'
import { type ChartLayout, type PlacedEdge, type Rect, sourceBoxId } from './chartLayout.ts'
import { textWidth } from './measureText.ts'

export interface FloatingLabel extends Rect {
  readonly edge: PlacedEdge
  readonly lines: readonly LabelLine[]
  /** A count of the transitions that are not shown, such as "+2", or ''. */
  readonly overflowText: string
}

/** An edge that should be labelled. */
interface LabelRequest {
  readonly edge: PlacedEdge
  readonly labels: readonly TransitionLabel[]
  /** Draw the label even if it covers something. */
  readonly required: boolean
}

/**
 * Returns the edges that leave the `inspected` (hovered, focused or selected) box, followed by the highlighted edges.
 * The latter are marked `required` if no box is inspected. Edges that already have a label in the layout are skipped.
 */
export function chooseEdgesToLabel(
  layout: ChartLayout,
  { transitions }: Statechart,
  labeller: Labeller,
  highlighted: ReadonlySet<number>,
  inspected: string | null,
): LabelRequest[] {
  const edges = layout.edges.filter(({ label }) => label === null)
  const createRequest = (edge: PlacedEdge, ids: readonly number[], required: boolean): LabelRequest => {
    return { edge, labels: ids.map((id) => labeller.label(transitions[id] as ChartTransition)), required }
  }
  const outgoing = edges.filter((edge) => sourceBoxId(edge) === inspected)
  return [
    ...outgoing.map((edge) => createRequest(edge, edge.ids, false)),
    ...edges.flatMap((edge) => {
      const highlightedIds = edge.ids.filter((id) => highlighted.has(id))
      return highlightedIds.length === 0 || outgoing.includes(edge)
        ? []
        : [createRequest(edge, highlightedIds, inspected === null)]
    }),
  ]
}

/** The horizontal extent that can be drawn on. */
export interface HorizontalBounds {
  readonly left: number
  readonly right: number
}

const OVERFLOW_GAP = 8
const SIDE_MARGIN = 3
/** Horizontal offsets of a label from its edge, as fractions of the label's width, best first. */
const LABEL_OFFSET_FRACTIONS = [0, -0.22, 0.22, -0.44, 0.44]
/** A guard truncated to less than this would be unreadable, so it is omitted. */
const MIN_GUARD_WIDTH = 50

/** Places the labels in order of priority. A label with no free position is skipped, unless it is required. */
export function placeFloatingLabels(
  layout: ChartLayout,
  requests: readonly LabelRequest[],
  bounds: HorizontalBounds,
  formatOverflow: (count: number) => string,
): FloatingLabel[] {
  const floatingLabels: FloatingLabel[] = []
  const boxes = layout.boxes.filter(({ isCompound }) => !isCompound)
  for (const { edge, labels, required } of requests) {
    const { lines, omitted } = fitOnOneLine(labels, bounds.right - bounds.left - 2 * SIDE_MARGIN)
    const overflowText = omitted > 0 ? formatOverflow(omitted) : ''
    const block = labelSizeOf(lines)
    const width = block.width + (overflowText === '' ? 0 : textWidth(overflowText) + OVERFLOW_GAP)
    const candidates = anchorsAlong(edge.points).flatMap(({ x, y }) =>
      LABEL_OFFSET_FRACTIONS.map((shift) => ({
        x: Math.min(Math.max(x - width * (0.5 + shift), bounds.left + SIDE_MARGIN), bounds.right - width - SIDE_MARGIN),
        y: y - block.height / 2,
        width,
        height: block.height,
      })),
    )
    const freeRect = candidates.find(
      (candidate) => ![...boxes, ...floatingLabels].some((other) => overlap(candidate, other)),
    )
    const position = freeRect ?? (required ? candidates[0] : undefined)
    if (position) floatingLabels.push({ edge, lines, overflowText, ...position })
  }
  return floatingLabels
}

function overlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

/** Truncates the first label to fit on one line, and returns the number of other labels, which are omitted. */
function fitOnOneLine(labels: readonly TransitionLabel[], width: number) {
  const [label] = labels as [TransitionLabel]
  const omitted = labels.length - 1
  const maxWidth = width - ICON_WIDTH - 8 - (omitted > 0 ? textWidth('+99') + OVERFLOW_GAP : 0)
  const trigger = shortenToFit(label.trigger, (text) => textWidth(text) <= maxWidth)
  const remainingWidth = maxWidth - textWidth(`${trigger} `)
  const guard =
    trigger === label.trigger && remainingWidth > MIN_GUARD_WIDTH
      ? shortenToFit(label.guard, (text) => textWidth(text) <= remainingWidth)
      : ''
  return { lines: [{ label, trigger, guard }], omitted }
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
