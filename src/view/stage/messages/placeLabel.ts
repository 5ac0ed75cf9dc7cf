// Finds a position for a short label next to a point.
import { type Box, isFree } from '../../geometry/boxes.ts'

/** Distance from a point to its label, in px. */
const GAP = 12

// An anchor is a candidate position for a label around a point: above, below, right, left, then the corners. Each gives
// the offset of the label's top left corner in label widths, label heights, horizontal gaps and vertical gaps.
const ANCHORS = [
  [-0.5, -1, 0, -1],
  [-0.5, 0, 0, 1],
  [0, -0.5, 1, 0],
  [-1, -0.5, -1, 0],
  [0, -1, 0.6, -0.6],
  [-1, -1, -0.6, -0.6],
  [0, 0, 0.6, 0.6],
  [-1, 0, -0.6, 0.6],
] as const

/**
 * Returns a free box for a label next to (x, y) inside `bounds`, and the index of its anchor, or null if there is none.
 * `preferredAnchor` is tried first, so that a label stays on the same side of a moving point.
 */
export function placeLabel(
  x: number,
  y: number,
  width: number,
  height: number,
  occupied: readonly Box[],
  bounds: Box,
  preferredAnchor = 0,
): { readonly box: Box; readonly anchor: number } | null {
  for (let k = 0; k < ANCHORS.length; k++) {
    const anchor = (preferredAnchor + k) % ANCHORS.length
    const [w, h, gx, gy] = ANCHORS[anchor] as (typeof ANCHORS)[number]
    const box = { x: x + w * width + gx * GAP, y: y + h * height + gy * GAP, width, height }
    if (isFree(box, occupied, bounds)) return { box, anchor }
  }
  return null
}
