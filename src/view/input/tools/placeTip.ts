import { type Box, boxAround, centreOfBox, moveInside, overlaps, type Size } from '../../geometry/boxes.ts'

/** Places a tooltip inside `bounds`: above, below or beside `subject`. It covers `subject` only if no side has room. */
export function placeTip(size: Size, subject: Box, bounds: Box): Box {
  const centred = boxAround(centreOfBox(subject), size)
  const candidates = [
    { ...centred, y: subject.y - size.height },
    { ...centred, y: subject.y + subject.height },
    { ...centred, x: subject.x + subject.width },
    { ...centred, x: subject.x - size.width },
  ].map((box) => moveInside(box, bounds))
  return candidates.find((box) => !overlaps(box, subject)) ?? (candidates[0] as Box)
}
