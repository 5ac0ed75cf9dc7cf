// Draws operations, messages and instants on one lane per node. A label that does not fit in its bar goes in the gap
// above a lane, and a gap gets as many rows as its labels need, so that none overlap.
import { max } from 'd3-array'
import type { Labelled, LanesDiagram } from '../../sim/violation.ts'
import type { Canvas } from '../canvas/canvas.ts'
import { distanceBetween, type Point, pointBetween } from '../canvas/geometry.ts'
import { drawText, pathThrough, textWidthOf } from '../canvas/primitives.ts'
import { DASHES, OUTLINE, SPACE } from '../canvas/style.ts'
import { type DiagramOptions, drawLine, drawPoint, LINE_HEIGHT, wrapText } from './diagramParts.ts'
import { drawTag, labelIn, tagWidthOf, WRONG_COLOUR } from './label.ts'
import { createTimeScale } from './timeScale.ts'

const BAR = { height: 24, rowHeight: 28, minWidth: 6 }
const HEAD = { length: 8, halfWidth: 3.5 }
const NAME_WIDTH = 84
/** The least room between two lanes, if a message crosses it. */
const ARROW_GAP = 22
/** The share of its way that a message covers if it never arrives. */
const UNDELIVERED_SHARE = 0.7
const NEVER = Number.POSITIVE_INFINITY

interface Extent {
  readonly left: number
  readonly right: number
}

/** A label in the gap above a lane. */
interface Note extends Extent {
  readonly lane: number
  readonly text: string
  readonly isWrong: boolean | undefined
}

/** Returns the height of the diagram. */
export function drawLanesDiagram(canvas: Canvas, diagram: LanesDiagram, options: DiagramOptions): number {
  const { width, lang, nameOf } = options
  const { arrows = [], line } = diagram
  const bars = diagram.bars?.filter(({ from, to }) => from !== to) ?? []
  const instantBars = diagram.bars?.filter(({ from, to }) => from === to) ?? []
  const points = [...instantBars.map((bar) => ({ ...bar, t: bar.from })), ...(diagram.points ?? [])]
  const nodes = listLanes(diagram)
  const names = nodes.map((node) => wrapText(nameOf(node), NAME_WIDTH))
  const left = (max(names.flat(), (name) => textWidthOf(name, 'note')) ?? 0) + SPACE.box
  const tagOf = (item: Labelled) => ({ text: labelIn(lang, item), isWrong: item.isWrong, style: 'note' }) as const
  const periods = bars.map((bar) => ({ ...bar, to: bar.to ?? NEVER, width: tagWidthOf(tagOf(bar)) }))
  const times = [
    ...periods.flatMap(({ from, to }) => [from, to]),
    ...arrows.flatMap(({ sentAt, arrivedAt }) => [sentAt, arrivedAt ?? NEVER]),
    ...[...points, ...(line ? [line] : [])].map(({ t }) => t),
  ]
  const xOf = createTimeScale(times, periods, left + SPACE.box, width - SPACE.box)

  function createNote(item: Labelled, lane: number, centreOf: (width: number) => number): Note[] {
    return wrapText(labelIn(lang, item), width - left)
      .toReversed()
      .map((text) => {
        const textWidth = textWidthOf(text, 'note')
        const start = Math.max(left, Math.min(centreOf(textWidth) - textWidth / 2, width - textWidth))
        return { lane, text, isWrong: item.isWrong, left: start, right: start + textWidth }
      })
  }

  const boxes = periods.map((bar) => {
    const extent = { left: xOf(bar.from), right: Math.max(xOf(bar.to), xOf(bar.from) + BAR.minWidth) }
    return { ...bar, ...extent, lane: nodes.indexOf(bar.node), holdsLabel: extent.right - extent.left >= bar.width }
  })
  const flights = arrows.map((arrow) => {
    const start = xOf(arrow.sentAt)
    const end = arrow.arrivedAt === null ? Math.min(start + 2 * SPACE.group, xOf(NEVER)) : xOf(arrow.arrivedAt)
    return { ...arrow, start, end, fromLane: nodes.indexOf(arrow.from), toLane: nodes.indexOf(arrow.to) }
  })
  const notes = [
    ...points.flatMap((point) => createNote(point, nodes.indexOf(point.node), () => xOf(point.t))),
    ...boxes.flatMap((box) => (box.holdsLabel ? [] : createNote(box, box.lane, () => (box.left + box.right) / 2))),
    ...flights.flatMap(({ start, end, fromLane, toLane, ...arrow }) => {
      // The label is where the message crosses the first gap on its way.
      const x = start + (end - start) / (2 * Math.abs(toLane - fromLane) || 2)
      return createNote(arrow, toLane > fromLane ? fromLane + 1 : fromLane, () => x)
    }),
  ]

  let bottom = 0
  const laneYs = names.map((name, lane) => {
    const laneCanvas = canvas.child(lane)
    const noteRows = packInRows(
      notes.filter((note) => note.lane === lane),
      SPACE.box,
    )
    const barRows = packInRows(
      boxes.filter((box) => box.lane === lane),
      0,
    )
    const isCrossed = lane > 0 && flights.length > 0
    const top = bottom + noteRows.length * LINE_HEIGHT + (isCrossed ? ARROW_GAP : SPACE.text)
    const height = Math.max(barRows.length * BAR.rowHeight, name.length * LINE_HEIGHT)
    const y = top + height / 2
    bottom = top + height
    drawLine(
      laneCanvas,
      [
        { x: left, y },
        { x: width, y },
      ],
      'var(--link)',
    )
    for (const [index, text] of name.entries())
      drawText(laneCanvas, 'name', { x: 0, y: y + (index - (name.length - 1) / 2) * LINE_HEIGHT }, text, {
        style: 'note',
        anchor: 'start',
      })
    for (const [row, rowNotes] of noteRows.entries())
      for (const note of rowNotes) {
        const at = {
          x: (note.left + note.right) / 2,
          y: top - (row + 0.5) * LINE_HEIGHT - (isCrossed ? SPACE.text : 0),
        }
        drawText(laneCanvas, 'note', at, note.text, {
          style: 'note',
          hue: note.isWrong ? 'bad' : 'soft',
          hasHalo: true,
        })
      }
    for (const [row, rowBoxes] of barRows.entries())
      for (const box of rowBoxes) {
        const boxTop = y + (row - (barRows.length - 1) / 2) * BAR.rowHeight - BAR.height / 2
        const tag = box.holdsLabel ? tagOf(box) : { ...tagOf(box), text: '' }
        drawTag(laneCanvas, { ...box, top: boxTop, bottom: boxTop + BAR.height }, tag)
      }
    return y
  })

  const at = (x: number, node: string) => ({ x, y: laneYs[nodes.indexOf(node)] as number })
  for (const flight of flights) drawArrow(canvas, at(flight.start, flight.from), at(flight.end, flight.to), flight)
  for (const { t, node, isWrong } of points) drawPoint(canvas, at(xOf(t), node), isWrong)
  if (!line) return bottom + SPACE.text
  const x = xOf(line.t)
  drawLine(
    canvas,
    [
      { x, y: 0 },
      { x, y: bottom + SPACE.text },
    ],
    'var(--ink-soft)',
    DASHES,
  )
  const legend = createNote(line, 0, () => x).toReversed()
  for (const [row, note] of legend.entries()) {
    const position = { x: (note.left + note.right) / 2, y: bottom + SPACE.box + (row + 0.5) * LINE_HEIGHT }
    drawText(canvas, 'legend', position, note.text, { style: 'note', hue: 'soft' })
  }
  return bottom + SPACE.box + legend.length * LINE_HEIGHT
}

function listLanes({ bars = [], arrows = [], points = [] }: LanesDiagram): string[] {
  const ends = arrows.flatMap(({ from, to }) => [from, to])
  return [...new Set([...bars.map(({ node }) => node), ...ends, ...points.map(({ node }) => node)])]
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

function drawArrow(
  canvas: Canvas,
  from: Point,
  to: Point,
  arrow: Labelled & { readonly arrivedAt: number | null },
): void {
  const colour = arrow.isWrong ? WRONG_COLOUR : 'var(--accent)'
  const isDelivered = arrow.arrivedAt !== null
  const tip = isDelivered ? to : pointBetween(from, to, UNDELIVERED_SHARE)
  const strokeWidth = arrow.isWrong ? OUTLINE.strong : OUTLINE.normal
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
