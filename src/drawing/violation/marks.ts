// Points out the nodes of a violation, in a picture or in the Network view: an outline around the wrong one, and a tag
// beside each, wherever it covers nothing.
import { cross, least, range, sort, sum } from 'd3-array'
import { line } from 'd3-shape'
import { clamp } from '../../sim/clamp.ts'
import type { Mark } from '../../sim/violation.ts'
import type { Language } from '../../text/localizedText.ts'
import type { Canvas, Place } from '../canvas/canvas.ts'
import {
  type Box,
  boxAround,
  centreOf,
  contains,
  distanceBetween,
  overlapOf,
  type Point,
  padBox,
  pointBetween,
  type Size,
  sizeOf,
} from '../canvas/geometry.ts'
import { roundedPath } from '../canvas/primitives.ts'
import { OUTLINE, RADIUS, SPACE, TEXT_STYLES } from '../canvas/style.ts'
import { drawTag, labelIn, tagWidthOf, WRONG_COLOUR } from './label.ts'

interface Surroundings extends Size {
  readonly lang: Language
  readonly isCompact: boolean
  /** What a tag must not cover. */
  readonly obstacles: readonly Box[]
  placeOf(node: string): Pick<Place, 'box' | 'isRound'> | undefined
  nameOf(node: string): string
}

const OUTLINE_GAP = 3
/** The distances from its node at which a tag may stand, best first. */
const DISTANCES = [7, 18, 30, 46, 66, 90, 120]
const SIDES: readonly Point[] = [
  { x: 1, y: 0 },
  { x: -1, y: 0 },
  { x: 0, y: -1 },
  { x: 0, y: 1 },
]
const CORNERS: readonly Point[] = cross([-1, 1], [1, -1], (y, x) => ({ x, y }))

export function drawViolationMarks(root: Canvas, marks: readonly Mark[], surroundings: Surroundings): void {
  const { width, height, lang, isCompact, placeOf, nameOf } = surroundings
  const taken = [...surroundings.obstacles]
  const style = isCompact ? 'note' : 'label'
  for (const [index, mark] of marks.entries()) {
    const canvas = root.child(`violation ${index}`)
    const place = (mark.part === undefined ? undefined : placeOf(mark.part)) ?? placeOf(mark.node)
    // The tag of a node that the picture leaves out goes at the top, with the node's name.
    const body = place ? padBox(place.box, OUTLINE_GAP) : boxAround({ x: width / 2, y: 0 }, { width: 0, height: 0 })
    if (place && mark.isWrong) {
      const path = roundedPath(sizeOf(body), place.isRound ? width : RADIUS.node + OUTLINE_GAP)
      canvas.add('outline', {
        layer: 'box',
        ...centreOf(body),
        path,
        stroke: WRONG_COLOUR,
        strokeWidth: OUTLINE.strong,
      })
    }
    const label = labelIn(lang, mark)
    if (label === '') continue
    const tag = { text: place ? label : `${nameOf(mark.node)} · ${label}`, isWrong: mark.isWrong, style } as const
    const size = { width: tagWidthOf(tag), height: TEXT_STYLES[style].height + SPACE.box }
    // Links mostly lead inwards, so the sides that face outwards come first.
    const centre = centreOf(body)
    const sides = sort(SIDES, ({ x, y }) => x * (width / 2 - centre.x) + y * (height / 2 - centre.y))
    const candidates = cross(DISTANCES, [...sides, ...CORNERS], (distance, direction) =>
      placeBeside(body, size, direction, distance, { width, height }),
    )
    const coveredBy = (box: Box) => sum([body, ...taken], (other) => overlapOf(padBox(box, 2), other))
    const box = candidates.find((candidate) => coveredBy(candidate) === 0) ?? (least(candidates, coveredBy) as Box)
    if (place) drawLeader(canvas, body, box, taken, mark.isWrong ? WRONG_COLOUR : 'var(--accent)')
    taken.push(box)
    drawTag(canvas, box, tag)
  }
}

function placeBeside(body: Box, size: Size, direction: Point, distance: number, area: Size): Box {
  const centre = centreOf(body)
  const { width, height } = sizeOf(body)
  const x = centre.x + direction.x * ((width + size.width) / 2 + distance)
  const y = centre.y + direction.y * ((height + size.height) / 2 + distance)
  const margin = { x: size.width / 2 + SPACE.text, y: size.height / 2 + SPACE.text }
  return boxAround(
    { x: clamp(x, margin.x, area.width - margin.x), y: clamp(y, margin.y, area.height - margin.y) },
    size,
  )
}

/** Joins a tag to its node. It is broken by whatever lies between them, so that it strikes out no text. */
function drawLeader(canvas: Canvas, body: Box, tag: Box, obstacles: readonly Box[], stroke: string): void {
  const end = nearestPointOf(padBox(tag, -RADIUS.cell), centreOf(body))
  const start = nearestPointOf(padBox(body, -OUTLINE_GAP), end)
  const steps = Math.max(1, Math.ceil(distanceBetween(start, end) / 2))
  const points = range(steps + 1).map((step) => pointBetween(start, end, step / steps))
  const brokenLine = line<Point>(
    ({ x }) => x,
    ({ y }) => y,
  ).defined((point) => !obstacles.some((box) => contains(box, point)))
  const path = brokenLine.digits(1)(points) ?? ''
  canvas.add('leader', { layer: 'link', x: 0, y: 0, path, stroke, strokeWidth: OUTLINE.normal })
}

const nearestPointOf = ({ left, top, right, bottom }: Box, { x, y }: Point): Point => ({
  x: clamp(x, left, right),
  y: clamp(y, top, bottom),
})
