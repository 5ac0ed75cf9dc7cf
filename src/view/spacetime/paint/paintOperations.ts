// Paints each client operation as a bar from invocation to completion, with end caps, in the colour of its outcome.

import { clamp } from '../../../sim/clamp.ts'
import { lastIndexAt, type OperationBar } from '../../timeline/lanes/lanes.ts'
import { stackRows } from '../../timeline/overlap.ts'
import { type TimeScale, xOf } from '../../timeline/timeScale.ts'
import type { BackgroundInput } from '../diagramModel.ts'
import { bandHeights, laneCentreY } from '../layout.ts'

/** Concurrent operations are stacked in up to this many rows. Further ones are painted over them. */
const MAX_ROWS = 4
/** With more visible operations than this, end caps and crosses are left out. */
const MAX_DETAILED = 300

export function paintOperations(context: CanvasRenderingContext2D, input: BackgroundInput, scale: TimeScale): void {
  const { config, data } = input
  config.layout.rows.forEach((row, lane) => {
    const bars = row.isClient ? visibleBars(data.lanes.operations[row.id] ?? [], scale) : []
    if (bars.length > 0) paintBars(context, input, scale, bars, lane)
  })
}

function visibleBars(bars: readonly OperationBar[], { from, span }: TimeScale): readonly OperationBar[] {
  const last = lastIndexAt(bars, from + span) + 1
  return bars.slice(0, last).filter(({ end }) => end === null || end.t >= from)
}

function paintBars(
  context: CanvasRenderingContext2D,
  { config, data, palette }: BackgroundInput,
  scale: TimeScale,
  bars: readonly OperationBar[],
  lane: number,
): void {
  const { layout } = config
  const { thick } = bandHeights(layout)
  const spans = bars.map(({ t, end }) => ({ from: t, to: end?.t ?? data.frontierUs }))
  const rows = stackRows(spans)
  const rowCount = Math.min(MAX_ROWS, 1 + rows.reduce((max, row) => Math.max(max, row), 0))
  const height = clamp((thick + 8) / rowCount - 1.5, 3, 7)
  const top = laneCentreY(layout, lane) - ((height + 1.5) * rowCount - 1.5) / 2
  bars.forEach((bar, k) => {
    const { from, to } = spans[k] as (typeof spans)[number]
    const x1 = xOf(scale, from)
    const x2 = Math.max(xOf(scale, to), xOf(scale, from) + 1.5)
    const y = top + ((rows[k] as number) % MAX_ROWS) * (height + 1.5)
    const outcome = bar.end?.outcome ?? 'open'
    context.fillStyle = {
      ok: palette.client,
      open: palette.client,
      unknown: palette.strokes.waiting,
      fail: palette.bands.bad,
    }[outcome]
    context.globalAlpha = outcome === 'open' ? 0.3 : outcome === 'ok' ? 0.7 : 1
    context.fillRect(x1, y, x2 - x1, height)
    context.globalAlpha = 1
    if (bars.length > MAX_DETAILED) return
    context.fillRect(x1 - 0.75, y - 1.5, 1.5, height + 3)
    if (bar.end) context.fillRect(x2 - 0.75, y - 1.5, 1.5, height + 3)
    if (outcome === 'fail' && x2 - x1 > 8) paintCross(context, palette.ink, (x1 + x2) / 2, y + height / 2, height / 3)
  })
}

function paintCross(context: CanvasRenderingContext2D, colour: string, x: number, y: number, r: number): void {
  context.strokeStyle = colour
  context.lineWidth = 1.25
  context.beginPath()
  context.moveTo(x - r, y - r)
  context.lineTo(x + r, y + r)
  context.moveTo(x + r, y - r)
  context.lineTo(x - r, y + r)
  context.stroke()
}
