// Attaches edges to the top or bottom of the boxes that they connect. Edges on the same side are ordered by the
// direction they come from, so that they do not cross there.

import type { ChartState } from '../../sim/machine/statechart.ts'
import type { Point, Size } from '../geometry/boxes.ts'
import { type Arrow, isAncestor } from './arrows.ts'
import { CORNER_MARGIN } from './levelLayout.ts'

/** The gap between two edges on one side of a box, in px. */
const PORT_GAP = 16
/** How far (px) an edge runs straight beyond a box's row, so that it enters its arrowhead from behind. */
const STUB = 7

/**
 * A state's box. If `isAnyState` is true, it is instead the "any state" box inside that state, where the transitions
 * from that state to its descendants start.
 */
interface Box extends Point, Size {
  readonly state: ChartState
  readonly isAnyState: boolean
  /** How far the labels of its loops reach above and below it, in px. */
  readonly overhang: number
}

/** The point where one end of an edge meets a box. */
interface Attachment {
  /** The index of the edge. */
  readonly edge: number
  readonly end: 'start' | 'end'
  /** The x coordinate that the edge approaches from. */
  readonly approachX: number
  readonly y: number
  /**
   * The y coordinate just above or below the row that contains the box. The edge runs vertically between there and
   * the box.
   */
  readonly rowY: number
}

/** Returns the complete points of each edge: its `waypoints` plus the points where it meets its two boxes. */
export function attachEdges(
  edges: readonly Arrow[],
  waypoints: readonly (readonly Point[])[],
  boxes: readonly Box[],
): Point[][] {
  const lines = waypoints.map((points) => [...points])
  const attachments = new Map<Box, { top: Attachment[]; bottom: Attachment[] }>()
  for (const [edge, { source, target }] of edges.entries()) {
    const points = waypoints[edge] as readonly Point[]
    const start = boxes.find(
      ({ state, isAnyState }) => state.path === source && isAnyState === isAncestor(source, target),
    )
    const end = boxes.find(({ state, isAnyState }) => state.path === target && !isAnyState)
    if (start) addAttachment(attachments, boxes, start, { edge, end: 'start', from: points[0] as Point })
    // An edge to an ancestor state already ends on that state's border.
    if (end && !isAncestor(target, source))
      addAttachment(attachments, boxes, end, { edge, end: 'end', from: points.at(-1) as Point })
  }
  for (const [{ x, width }, { top, bottom }] of attachments) {
    for (const sideAttachments of [top, bottom]) {
      const xs = spreadAttachments(sideAttachments, x + CORNER_MARGIN, x + width - CORNER_MARGIN)
      for (const [index, { edge, end, y, rowY }] of sideAttachments.entries()) {
        const x = xs[index] as number
        const endPoints = [
          { x, y },
          { x, y: rowY },
        ]
        if (end === 'start') lines[edge]?.unshift(...endPoints)
        else lines[edge]?.push(...endPoints.reverse())
      }
    }
  }
  return lines
}

function addAttachment(
  attachments: Map<Box, { top: Attachment[]; bottom: Attachment[] }>,
  boxes: readonly Box[],
  box: Box,
  { edge, end, from }: { readonly edge: number; readonly end: Attachment['end']; readonly from: Point },
): void {
  const boxAttachments = attachments.get(box) ?? { top: [], bottom: [] }
  attachments.set(box, boxAttachments)
  const row = boxes.filter(
    (other) => parentPathOf(other) === parentPathOf(box) && Math.abs(centreY(other) - centreY(box)) < 1,
  )
  if (from.y < centreY(box)) {
    boxAttachments.top.push({
      edge,
      end,
      approachX: from.x,
      y: box.y,
      rowY: Math.min(...row.map(({ y, overhang }) => y - overhang)) - STUB,
    })
  } else {
    const rowY = Math.max(...row.map(({ y, height, overhang }) => y + height + overhang)) + STUB
    boxAttachments.bottom.push({ edge, end, approachX: from.x, y: box.y + box.height, rowY })
  }
}

const centreY = ({ y, height }: Box) => y + height / 2
const parentPathOf = ({ state, isAnyState }: Box) => (isAnyState ? state.path : state.parent)

// Returns x coordinates as close to each `approachX` as the box and the neighbours allow. Sorts the array in place.
function spreadAttachments(sideAttachments: Attachment[], minX: number, maxX: number): number[] {
  sideAttachments.sort((a, b) => a.approachX - b.approachX)
  const gap = Math.min(PORT_GAP, (maxX - minX) / Math.max(1, sideAttachments.length - 1))
  const xs: number[] = []
  for (const [index, { approachX }] of sideAttachments.entries()) {
    const leftmost = index === 0 ? minX : (xs[index - 1] as number) + gap
    const rightmost = maxX - gap * (sideAttachments.length - 1 - index)
    xs.push(Math.min(Math.max(approachX, leftmost), rightmost))
  }
  return xs
}
