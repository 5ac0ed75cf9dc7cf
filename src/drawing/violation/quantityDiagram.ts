// Draws a quantity over time, its limit, and the value at which it ends.
import { extent, pairs } from 'd3-array'
import type { QuantityDiagram } from '../../sim/violation.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import { formatNumber } from '../../text/numbers.ts'
import type { Canvas } from '../canvas/canvas.ts'
import { drawText, pathThrough, textWidthOf } from '../canvas/primitives.ts'
import { DASHES, OUTLINE, SPACE } from '../canvas/style.ts'
import { type DiagramOptions, drawLine, drawPoint, LINE_HEIGHT, wrapNote } from './diagramParts.ts'

const PLOT_HEIGHT = 72
const POINT_ROOM = 12

/** Returns the height of the diagram. */
export function drawQuantityDiagram(canvas: Canvas, diagram: QuantityDiagram, { width, lang }: DiagramOptions): number {
  const { title, values, limit } = diagram
  const [firstT, firstValue] = values[0] ?? [0, 0]
  const [lastT, lastValue] = values.at(-1) ?? [0, 0]
  const [low = 0, high = 0] = extent([0, limit.value, ...values.map(([, value]) => value)])
  const [limitText, lastText] = [formatNumber(limit.value, lang), formatNumber(lastValue, lang)]
  const left = textWidthOf(limitText, 'note') + SPACE.box
  const right = width - textWidthOf(lastText, 'label') - POINT_ROOM
  const titleLines = wrapNote(title[lang], width)
  const limitLines = wrapNote(limit.label[lang], right - left - POINT_ROOM)
  const limitHeight = limitLines.length * LINE_HEIGHT + SPACE.text
  const heightOf = (value: number) => ((value - low) / (high - low || 1)) * PLOT_HEIGHT
  // The limit's label is on the side that the quantity does not start on, if there is room for it.
  const isLabelAbove = firstValue <= limit.value || heightOf(limit.value) < limitHeight
  const headroom = isLabelAbove ? heightOf(limit.value) + limitHeight - PLOT_HEIGHT : 0
  const bottom = titleLines.length * LINE_HEIGHT + Math.max(POINT_ROOM, headroom + SPACE.text) + PLOT_HEIGHT
  const xOf = (t: number) => (lastT === firstT ? right : left + ((t - firstT) / (lastT - firstT)) * (right - left))
  const yOf = (value: number) => bottom - heightOf(value)

  const drawLines = (lines: readonly string[], x: number, top: number, hue: 'ink' | 'soft') => {
    for (const [row, text] of lines.entries())
      drawText(canvas, 'text', { x, y: top + (row + 0.5) * LINE_HEIGHT }, text, {
        style: 'note',
        hue,
        anchor: 'start',
        hasHalo: true,
      })
  }
  const limitY = yOf(limit.value)
  drawLines(titleLines, 0, 0, 'ink')
  drawLines([limitText], 0, limitY - LINE_HEIGHT / 2, 'soft')
  drawLines(limitLines, left, isLabelAbove ? limitY - limitHeight : limitY + SPACE.text, 'soft')
  drawLine(
    canvas,
    [
      { x: left, y: bottom },
      { x: right, y: bottom },
    ],
    'var(--link)',
  )
  drawLine(
    canvas,
    [
      { x: left, y: limitY },
      { x: right, y: limitY },
    ],
    'var(--ink-soft)',
    DASHES,
  )

  const corners = pairs(values).flatMap(([[, before], [t, value]]) =>
    [before, value].map((level) => ({ x: xOf(t), y: yOf(level) })),
  )
  const end = { x: right, y: yOf(lastValue) }
  const path = pathThrough([{ x: xOf(firstT), y: yOf(firstValue) }, ...corners])
  canvas.add('values', { layer: 'box', x: 0, y: 0, path, stroke: 'var(--accent)', strokeWidth: OUTLINE.strong })
  drawPoint(canvas, end, true)
  drawText(canvas, 'last', { ...end, x: right + POINT_ROOM }, lastText, { style: 'label', hue: 'bad', anchor: 'start' })

  const y = bottom + SPACE.box + LINE_HEIGHT / 2
  if (lastT > firstT) drawLines([formatClockSeconds(firstT)[lang]], left, bottom + SPACE.box, 'soft')
  drawText(canvas, 'end', { x: right, y }, formatClockSeconds(lastT)[lang], {
    style: 'note',
    hue: 'soft',
    anchor: 'end',
  })
  return y + LINE_HEIGHT / 2
}
