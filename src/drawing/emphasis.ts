// A highlight puts a halo on what matters, and leaves everything else as it is.
import type { Place, Shape } from './canvas/canvas.ts'
import { type Box, centreOf, contains, enclose, overlapOf, padBox, sizeOf } from './canvas/geometry.ts'
import { roundedPath } from './canvas/primitives.ts'
import { HALO, OUTLINE, RADIUS, SPACE } from './canvas/style.ts'
import { boxOfText } from './overprint.ts'

/** A halo that is only a line needs more colour than one that fills an area. */
const LINE_OPACITY = 2 * HALO.opacity

export function emphasize(
  shapes: readonly Shape[],
  ids: readonly string[],
  places: ReadonlyMap<string, Place>,
): readonly Shape[] {
  if (ids.length === 0) return shapes
  const halos = new Map<Shape, Shape>()
  const frames: Shape[] = []
  const texts = shapes.flatMap(({ footprint }) => (footprint?.kind === 'text' ? footprint.box : []))
  for (const id of new Set(ids)) {
    const members = shapes.filter(({ parts }) => parts.includes(id))
    if (members.length === 0) continue
    const place = places.get(id)
    const body = members.find(({ key }) => key === `node ${id}/body`)
    const paths = members.filter(({ path, tailOf, dots }) => path && !tailOf && !dots)
    if (body) halos.set(body, haloOf(body, HALO.width, HALO.opacity))
    else if (place) {
      const boxes = place.stack ? [place.box] : mergeNeighbours(boxesOf(place))
      frames.push(
        ...boxes.map((box, index) =>
          frameAround(index === 0 ? id : `${id} ${index}`, clearOf(texts, box), members[0]?.track),
        ),
      )
      const elsewhere = place.stack ? [] : solidsOf(paths).filter((shape) => !boxes.some((box) => contains(box, shape)))
      for (const shape of elsewhere) halos.set(shape, haloOf(shape, SPACE.text, LINE_OPACITY))
    } else if (paths.length === 0)
      frames.push(frameAround(id, clearOf(texts, enclose(members.map(boxOfText))), members[0]?.track))
    else for (const shape of outermostOf(paths)) halos.set(shape, haloOf(shape, SPACE.text, LINE_OPACITY))
  }
  const emphasized = shapes.flatMap((shape) => {
    const halo = halos.get(shape)
    return halo ? [halo, strengthen(shape)] : shape
  })
  return [...emphasized, ...frames]
}

/** Returns the box of every part with this place's id. Of two nested ones, it keeps the inner. */
function boxesOf({ box, previous }: Place): Box[] {
  return [box, ...(previous ? boxesOf(previous) : []).filter((other) => !contains(other, centreOf(box)))]
}

/** Boxes whose frames would cross share one frame. */
function mergeNeighbours(boxes: readonly Box[]): Box[] {
  let merged: Box[] = []
  for (const box of boxes) {
    const neighbours = merged.filter((other) => overlapOf(framedBox(box), framedBox(other)) > 0)
    merged = [...merged.filter((other) => !neighbours.includes(other)), enclose([box, ...neighbours])]
  }
  return merged
}

const framedBox = (box: Box) => padBox(box, SPACE.text + 2, SPACE.text)

/** Returns the frame of a box, with each side drawn in as far as it takes to miss the texts beyond it. */
function clearOf(texts: readonly Box[], box: Box): Box {
  let { left, top, right, bottom } = framedBox(box)
  for (const text of texts.map((other) => padBox(other, SPACE.text / 2))) {
    const { x, y } = centreOf(text)
    if (contains(box, { x, y }) || overlapOf(text, { left, top, right, bottom }) <= 0) continue
    if (y < box.top) top = Math.min(box.top, text.bottom)
    else if (y > box.bottom) bottom = Math.max(box.bottom, text.top)
    else if (x < box.left) left = Math.min(box.left, text.right)
    else right = Math.max(box.right, text.left)
  }
  return { left, top, right, bottom }
}

/** Returns the boxes and tokens that do not lie on an earlier one. */
function solidsOf(paths: readonly Shape[]): Shape[] {
  const solids: Shape[] = []
  for (const shape of paths) {
    if (!shape.footprint || shape.footprint.kind === 'badge') continue
    if (!solids.some(({ footprint }) => footprint && contains(footprint.box, shape))) solids.push(shape)
  }
  return solids
}

/** Of a link and its messages, returns the link. Of a cell and its icon, returns the cell. */
function outermostOf(paths: readonly Shape[]): readonly Shape[] {
  const solids = solidsOf(paths)
  if (solids.length > 0) return solids
  const lines = paths.filter(({ layer, stroke }) => stroke && (layer === 'link' || layer === 'box'))
  return lines.length > 0 ? lines : paths
}

/** Follows a shape's outline, one layer behind it. */
function haloOf({ key, layer, x, y, path = '', turn, scale = 1, track }: Shape, reach: number, opacity: number): Shape {
  return {
    key: `${key} halo`,
    layer: layer === 'mark' ? 'box' : 'link',
    parts: ['halo'],
    x,
    y,
    path,
    turn,
    scale,
    track,
    stroke: HALO.colour,
    strokeWidth: (2 * reach) / scale,
    opacity,
  }
}

/** An outline whose colour means something keeps it. */
function strengthen(shape: Shape): Shape {
  const isNeutral = shape.stroke === 'var(--node-outline)' || shape.stroke === 'var(--link)'
  return isNeutral ? { ...shape, stroke: 'var(--ink-soft)', strokeWidth: OUTLINE.strong / (shape.scale ?? 1) } : shape
}

function frameAround(id: string, box: Box, track: string | undefined): Shape {
  const path = roundedPath(sizeOf(box), RADIUS.cell + SPACE.text)
  const paint = { stroke: HALO.colour, strokeWidth: SPACE.text, opacity: LINE_OPACITY }
  return { key: `${id}/halo`, layer: 'box', parts: ['halo'], path, track, ...centreOf(box), ...paint }
}
