// Chooses which messages get a label, and where. Labels thin out rather than cover a node, a message or each other. All
// lengths are in px.
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import { type Box, boxAround, type Point, pad, type Size } from '../../geometry/boxes.ts'
import { placeLabel } from './placeLabel.ts'

/** A label that is wanted next to a point. */
export interface LabelRequest extends Point, Size {
  readonly text: string
  /** The label of a hovered or selected message is always shown. */
  readonly isRequired: boolean
  /** The anchor that it had in the previous frame, if it was shown. */
  readonly lastAnchor: number | undefined
}

/** The same text is not repeated within this distance, so a broadcast is labelled once. */
const MIN_REPEAT_DISTANCE = 260
/** The area of the stage that each label needs, in px². */
const AREA_PER_LABEL = 40_000
const CLEARANCE = 3
const MARK_SIZE = { width: 12, height: 12 }

/** Returns the labels to draw. `marks` are the positions of all messages and of all crosses that mark a loss. */
export function chooseLabels<Request extends LabelRequest>(
  requests: readonly Request[],
  marks: readonly Point[],
  obstacles: readonly Box[],
  bounds: Box,
): (Request & { readonly box: Box; readonly anchor: number })[] {
  const occupied = [...obstacles.map((box) => pad(box, CLEARANCE)), ...marks.map((mark) => boxAround(mark, MARK_SIZE))]
  const maxCount = Math.max(2, (bounds.width * bounds.height) / AREA_PER_LABEL)
  // Labels that are already shown come before new ones, so that they do not flicker.
  const rankOf = ({ isRequired, lastAnchor }: Request) => (isRequired ? 0 : lastAnchor === undefined ? 2 : 1)
  const chosen: (Request & { box: Box; anchor: number })[] = []
  for (const request of [...requests].sort((a, b) => rankOf(a) - rankOf(b))) {
    const { x, y, width, height, text, isRequired, lastAnchor } = request
    const isRepeat = chosen.some(
      (other) => other.text === text && distanceBetween(other, request) < MIN_REPEAT_DISTANCE,
    )
    if (!isRequired && (isRepeat || chosen.length + 1 > maxCount)) continue
    const placeAmong = (boxes: readonly Box[]) => placeLabel(x, y, width, height, boxes, bounds, lastAnchor)
    const placed = placeAmong(occupied) ?? (isRequired ? placeAmong([]) : null)
    if (!placed) continue
    occupied.push(pad(placed.box, CLEARANCE))
    chosen.push({ ...request, ...placed })
  }
  return chosen
}
