// Finds a free place for the tags that show the faults of links and of the whole network. A tag that fits nowhere
// shrinks to its badge. All lengths are in px.
import { cross, range } from 'd3-array'
import type { FaultTag } from '../../../drawing/moment.ts'
import { BADGE_RADIUS } from '../../../drawing/parts/badge.ts'
import type { Faults } from '../../../sim/interventions/activeFaults.ts'
import { type Box, boxAround, isFree, moveInside, pad, type Size } from '../../geometry/boxes.ts'
import { curvesOf, flatten, pointOnCurve } from '../../geometry/curves.ts'
import { hostNameBoxOf, partsOf } from '../layout/footprint.ts'
import type { StageLayout } from '../layout/layOutStage.ts'
import { labelHeightOf, labelSizeOf } from '../layout/textSize.ts'
import type { StageTexts } from '../texts.ts'
import { globalFaultTags, linkFaultTags } from './labelTexts.ts'

/** The tags of one link or of the whole network. */
export interface PlacedTags {
  readonly key: string
  readonly tags: readonly FaultTag[]
  readonly box: Box
  readonly iconsOnly: boolean
}

export const GLOBAL_TAGS_KEY = '*'

/** Returns the boxes that a tag must not cover. */
export function reservedBoxesOf({ nodes, labels, hosts, board }: StageLayout): Box[] {
  return [
    ...[...nodes.values()].flatMap(partsOf),
    ...labels.values(),
    ...hosts.map(hostNameBoxOf),
    ...(board ? [board] : []),
  ]
}

/** The distance between the tags of a group. It matches the CSS. */
const TAG_GAP = 2
/** The width and height of a badge, including its outline. */
export const BADGE_SIZE = 2 * BADGE_RADIUS + 2
/** Positions along a link, best first. The middle ranks low, because the links of a mesh cross there. */
const LINK_FRACTIONS = [0.42, 0.58, 0.35, 0.65, 0.5, 0.28, 0.72, 0.2, 0.8]

export function placeFaultTags(layout: StageLayout, faults: Faults, texts: StageTexts): PlacedTags[] {
  const bounds = pad({ x: 0, y: 0, width: layout.width, height: layout.height }, -2)
  const occupied = reservedBoxesOf(layout)
  const curves = curvesOf(layout)
  const placed: PlacedTags[] = []

  function place(key: string, tags: readonly FaultTag[], candidatesOf: (size: Size) => Box[]): void {
    if (tags.length === 0) return
    const findFree = (candidates: readonly Box[]) => candidates.find((box) => isFree(box, occupied, bounds))
    const full = findFree(candidatesOf(fullSizeOf(tags, layout.labelSize)))
    const small = candidatesOf(iconsSizeOf(tags))
    const box = full ?? findFree(small) ?? moveInside(small[0] as Box, bounds)
    occupied.push(pad(box, 1))
    placed.push({ key, tags, box, iconsOnly: !full })
  }

  place(GLOBAL_TAGS_KEY, globalFaultTags(faults, texts), (size) => {
    const linkPoints = curves
      .flatMap(({ curve }) => flatten(curve, 24))
      .map((point) => boxAround(point, LINK_SAMPLE_SIZE))
    const candidates = alongEdges(size, pad(bounds, -6))
    const clearOfLinks = candidates.find((box) => isFree(box, occupied, bounds) && isFree(box, linkPoints, bounds))
    return clearOfLinks ? [clearOfLinks] : candidates
  })
  for (const { a, b, curve } of curves)
    place(`${a} ${b}`, linkFaultTags(faults, a, b, texts), (size) => {
      const boxes = LINK_FRACTIONS.map((fraction) => boxAround(pointOnCurve(curve, fraction), size))
      const dx = size.width / 2
      const dy = size.height / 2
      const besideLink = ({ x, y }: Box) => [
        { x, y: y - dy },
        { x, y: y + dy },
        { x: x + dx, y },
        { x: x - dx, y },
      ]
      return [...boxes, ...boxes.flatMap(besideLink).map((corner) => ({ ...corner, ...size }))]
    })
  return placed
}

function fullSizeOf(tags: readonly FaultTag[], fontSize: number): Size {
  const { width } = labelSizeOf(
    tags.map(({ text }) => text),
    fontSize,
  )
  return {
    width: width + BADGE_SIZE,
    height: tags.length * (Math.max(BADGE_SIZE, labelHeightOf(1, fontSize)) + TAG_GAP) - TAG_GAP,
  }
}

function iconsSizeOf(tags: readonly FaultTag[]): Size {
  return { width: tags.length * (BADGE_SIZE + TAG_GAP) - TAG_GAP, height: BADGE_SIZE }
}

/** The distance between candidate positions for the tags of the whole network. */
const SCAN_STEP = 16

/** The size of the box kept clear around each point sampled along a link. */
const LINK_SAMPLE_SIZE = { width: 6, height: 6 }

/** Returns the four corners of the area, followed by positions along its edges. */
function alongEdges({ width, height }: Size, area: Box): Box[] {
  const xs = [area.x, area.x + area.width - width] as const
  const ys = [area.y, area.y + area.height - height] as const
  const at = (y: number, x: number) => ({ x, y, width, height })
  return [...cross(ys, xs, at), ...cross(ys, range(...xs, SCAN_STEP), at), ...cross(range(...ys, SCAN_STEP), xs, at)]
}
