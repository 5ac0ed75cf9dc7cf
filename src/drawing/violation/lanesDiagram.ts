// Draws operations, messages and instants on one lane per node. The gap above a lane gets as many rows as its labels
// need, so that none overlap.
import type { LanesDiagram } from '../../sim/violation.ts'
import type { Canvas } from '../canvas/canvas.ts'
import { distanceBetween, type Point, pointBetween } from '../canvas/geometry.ts'
import { drawText, pathThrough } from '../canvas/primitives.ts'
import { DASHES, type Hue, OUTLINE, SPACE } from '../canvas/style.ts'
import { type DiagramOptions, drawLine, drawPoint, LINE_HEIGHT } from './diagramParts.ts'
import { drawTag, WRONG_COLOUR } from './label.ts'
import { type Extent, layOutLanes, type Note } from './lanesLayout.ts'

const BAR = { height: 24, rowHeight: 28 }
const HEAD = { length: 8, halfWidth: 3.5 }
/** The share of its way that a message covers if it never arrives. */
const UNDELIVERED_SHARE = 0.75

/** Returns the height of the diagram. */
export function drawLanesDiagram(canvas: Canvas, diagram: LanesDiagram, options: DiagramOptions): number {
  const { left, names, bars, points, messages, line, ticks } = layOutLanes(diagram, options)
  let y = 0

  /** Draws the rows downwards from `y`, and advances it. */
  function drawNotes(rows: readonly (readonly Note[])[], hue: Hue): void {
    for (const row of rows) {
      for (const { text, isWrong, ...note } of row) {
        const at = { x: (note.left + note.right) / 2, y: y + LINE_HEIGHT / 2 }
        drawText(canvas, 'note', at, text, { style: 'note', hue: isWrong ? 'bad' : hue, hasHalo: true })
      }
      y += LINE_HEIGHT
    }
  }

  const lanes = names.map((name, lane) => {
    const isInLane = (item: Pick<Note, 'lane'>) => item.lane === lane
    const padding = lane > 0 && messages.length > 0 ? SPACE.box : 0
    y += padding + SPACE.text / 2
    drawNotes(packInRows(messages.flatMap(({ notes }) => notes).filter(isInLane), SPACE.box), 'trying')
    y += padding + SPACE.text / 2
    const ownNotes = [...points, ...bars].filter(isInLane).flatMap(({ notes }) => notes.toReversed())
    drawNotes(packInRows(ownNotes, SPACE.box).reverse(), 'soft')
    const barRows = packInRows(bars.filter(isInLane), 0)
    const height = Math.max(barRows.length * BAR.rowHeight, name.length * LINE_HEIGHT)
    const middle = y + height / 2
    y += height
    const rowY = (row: number, count: number, rowHeight: number) => middle + (row - (count - 1) / 2) * rowHeight
    drawLine(
      canvas,
      [
        { x: left, y: middle },
        { x: options.width, y: middle },
      ],
      'var(--link)',
    )
    for (const [row, text] of name.entries())
      drawText(canvas, 'name', { x: 0, y: rowY(row, name.length, LINE_HEIGHT) }, text, {
        style: 'note',
        anchor: 'start',
      })
    for (const [row, rowBars] of barRows.entries()) {
      const top = rowY(row, barRows.length, BAR.rowHeight) - BAR.height / 2
      for (const bar of rowBars) drawTag(canvas, { ...bar, top, bottom: top + BAR.height }, bar.tag)
    }
    return middle
  })

  /** A point on a lane or, where a bar covers it, on the bar's upper (-1) or lower (1) edge. */
  function pointOn(lane: number, x: number, edge: number): Point {
    const isCovered = bars.some((bar) => bar.lane === lane && x >= bar.left && x <= bar.right)
    return { x, y: (lanes[lane] as number) + (isCovered ? (edge * BAR.height) / 2 : 0) }
  }
  for (const { start, end, fromLane, toLane, ...look } of messages) {
    const direction = Math.sign(toLane - fromLane)
    drawArrow(canvas, pointOn(fromLane, start, direction), pointOn(toLane, end, -direction), look)
  }
  y += SPACE.text
  if (line)
    drawLine(
      canvas,
      [
        { x: line.x, y: 0 },
        { x: line.x, y },
      ],
      'var(--ink)',
      DASHES,
    )
  for (const { lane, x, isWrong } of points) drawPoint(canvas, pointOn(lane, x, -1), isWrong)
  // The first and last times are left out if the line's label needs their place.
  const rows = packInRows([...(line?.notes ?? []), ...ticks], SPACE.box)
  drawNotes(rows.slice(0, line?.notes.length ?? 1), 'soft')
  return y
}

/** Puts each item in the first row in which it is at least `gap` px from the others. */
function packInRows<Item extends Extent>(items: readonly Item[], gap: number): Item[][] {
  const rows: Item[][] = []
  for (const item of items) {
    const row = rows.find((others) =>
      others.every(({ left, right }) => item.left >= right + gap || item.right + gap <= left),
    )
    if (row) row.push(item)
    else rows.push([item])
  }
  return rows
}

interface ArrowLook {
  readonly isWrong: boolean | undefined
  readonly isDelivered: boolean
}

function drawArrow(canvas: Canvas, from: Point, to: Point, { isWrong, isDelivered }: ArrowLook): void {
  const colour = isWrong ? WRONG_COLOUR : 'var(--accent)'
  const tip = isDelivered ? to : pointBetween(from, to, UNDELIVERED_SHARE)
  const strokeWidth = isWrong ? OUTLINE.strong : OUTLINE.normal
  const dashes = isDelivered ? undefined : DASHES
  canvas.add('arrow', { layer: 'box', x: 0, y: 0, path: pathThrough([from, tip]), stroke: colour, strokeWidth, dashes })
  const length = distanceBetween(from, tip) || 1
  const base = pointBetween(tip, from, HEAD.length / length)
  const dx = ((tip.y - from.y) * HEAD.halfWidth) / length
  const dy = ((from.x - tip.x) * HEAD.halfWidth) / length
  const path = `${pathThrough([tip, { x: base.x + dx, y: base.y + dy }, { x: base.x - dx, y: base.y - dy }])}Z`
  const fill = isDelivered ? colour : 'var(--paper)'
  canvas.add('head', { layer: 'box', x: 0, y: 0, path, fill, stroke: colour, strokeWidth: OUTLINE.normal })
}
