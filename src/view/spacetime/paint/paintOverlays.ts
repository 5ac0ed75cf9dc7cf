// Paints everything that is redrawn over the cached layers on every frame: state titles, evidence, the
// playhead with the messages in flight, and the time axis. The origin is the top left corner
// of the canvas.

import { formatTime } from '../../../text/axisTime.ts'
import type { Frame } from '../../frame.ts'
import { createSprites, type Sprites } from '../../stage/messages/shapes.ts'
import { bandKindOf, forEachVisibleBand, THIN_KINDS } from '../../timeline/lanes/lanePaths.ts'
import { stateTitle } from '../../timeline/lanes/laneTooltip.ts'
import { type TimeScale, ticksOf, xOf } from '../../timeline/timeScale.ts'
import type { MessageList } from '../data/messageList.ts'
import type { DiagramConfig, DiagramData } from '../diagramModel.ts'
import { bandHeights, type Line, laneCentreY, writeMessageLine } from '../layout.ts'
import type { Palette } from './palette.ts'

export interface OverlayInput {
  readonly config: DiagramConfig
  readonly data: DiagramData
  readonly palette: Palette
  /** CSS font shorthands. */
  readonly font: string
  readonly boldFont: string
  /** The vertical scroll offset of the lanes, in px. */
  readonly scroll: number
}

type Context = CanvasRenderingContext2D

/** Runs `paint` clipped to the plot, with the origin at the left edge of the plot and the top of the first lane. */
export function withPlotClip(
  context: Context,
  { config, scroll }: Pick<OverlayInput, 'config' | 'scroll'>,
  paint: () => void,
): void {
  const { layout } = config
  context.save()
  context.beginPath()
  context.rect(layout.left, layout.top, layout.plotWidth, layout.plotHeight)
  context.clip()
  context.translate(layout.left, layout.top - scroll)
  paint()
  context.restore()
}

/** The minimum lane height that leaves space for state titles above the bands. */
const MIN_TITLED_LANE_PX = 40

/** Paints each state's title above its band. The title sticks to the left edge while the band is partly visible. */
export function paintStateTitles(context: Context, input: OverlayInput, scale: TimeScale): void {
  const { config, data, palette } = input
  const { layout, lang, timelineTexts } = config
  if (layout.laneHeight < MIN_TITLED_LANE_PX) return
  const { thick, thin } = bandHeights(layout)
  context.textAlign = 'left'
  context.textBaseline = 'alphabetic'
  context.lineJoin = 'round'
  layout.rows.forEach((row, lane) => {
    forEachVisibleBand(data.lanes, row, scale, data.frontierUs, (band, from, to) => {
      const kind = bandKindOf(row, band)
      const x = Math.max(from, 0) + 5
      const maxWidth = Math.min(to, scale.width) - x
      if (maxWidth < 26) return
      const text = stateTitle(row, band, lang, timelineTexts)
      context.font = THIN_KINDS.has(kind) ? input.font : input.boldFont
      if (text === '' || context.measureText(text).width > maxWidth) return
      const y = laneCentreY(layout, lane) - (THIN_KINDS.has(kind) ? thin : thick) / 2 - 5
      paintTextWithHalo(context, text, x, y, palette.paper, palette.texts[kind])
    })
  })
}

function paintTextWithHalo(context: Context, text: string, x: number, y: number, halo: string, colour: string): void {
  context.strokeStyle = halo
  context.lineWidth = 4
  context.strokeText(text, x, y)
  context.fillStyle = colour
  context.fillText(text, x, y)
}

/** Marks each event that is evidence for a violation on its lane. */
export function paintEvidence(context: Context, { config, data, palette }: OverlayInput, scale: TimeScale): void {
  const { index, violations } = data
  for (const { evidence } of violations) {
    for (const eventId of evidence) {
      const event = index.events.at(eventId)
      const node = event && 'node' in event ? event.node : event && 'to' in event ? event.to : undefined
      const lane = config.layout.rows.findIndex(({ id }) => id === node)
      const x = event ? xOf(scale, event.t) : -1
      if (lane < 0 || x < -10 || x > scale.width + 10) continue
      paintViolationIcon(context, x, laneCentreY(config.layout, lane), palette)
    }
  }
}

const DIAMOND = new Path2D('M0 -8.5L8.5 0L0 8.5L-8.5 0z')
const EXCLAMATION_MARK = new Path2D('M0 -4.4v5M0 3.4v1.2')

export function paintViolationIcon(context: Context, x: number, y: number, palette: Palette): void {
  context.save()
  context.translate(x, y)
  context.lineWidth = 3
  context.strokeStyle = palette.paper
  context.stroke(DIAMOND)
  context.fillStyle = palette.danger
  context.fill(DIAMOND)
  context.lineWidth = 1.9
  context.lineCap = 'round'
  context.strokeStyle = palette.dangerInk
  context.stroke(EXCLAMATION_MARK)
  context.restore()
}

/** Dims everything after `t` (µs). */
export function dimFuture(context: Context, input: OverlayInput, scale: TimeScale, t: number): void {
  const x = Math.max(0, xOf(scale, t))
  if (x >= scale.width) return
  withPlotClip(context, input, () => {
    context.fillStyle = input.palette.paper
    context.globalAlpha = 0.52
    context.fillRect(x, input.scroll, scale.width - x, input.config.layout.plotHeight)
  })
}

/** Returns a function that paints the playhead, and a dot for each message in flight. */
export function createPlayheadPainter() {
  let sprites: Sprites | null = null
  const line: Line = { x1: 0, y1: 0, x2: 0, y2: 0 }
  // With more messages in flight than this, no dots are drawn at all.
  const MAX_IN_FLIGHT_DOTS = 200

  return (context: Context, input: OverlayInput, scale: TimeScale, frame: Frame, inFlight: MessageList): void => {
    const { config, palette, data } = input
    const { layout } = config
    const x = xOf(scale, frame.t)
    // Read from the transform, because an image export may use a different ratio from the screen.
    const pixelRatio = context.getTransform().a
    if (sprites?.colours !== palette || sprites.ratio !== pixelRatio) sprites = createSprites(palette, 5, pixelRatio)
    const { size, dots, copies: duplicateDots } = sprites
    withPlotClip(context, input, () => {
      if (x < 0 || x > scale.width) return
      context.fillStyle = palette.ink
      context.fillRect(x - 0.75, input.scroll, 1.5, layout.plotHeight)
      for (let k = 0; k < inFlight.count && inFlight.count <= MAX_IN_FLIGHT_DOTS; k++) {
        const row = inFlight.rows[k] as number
        writeMessageLine(data.index, row, layout, scale, line)
        const y = line.y1 + ((line.y2 - line.y1) * (x - line.x1)) / (line.x2 - line.x1 || 1)
        const isDuplicate = data.index.messages.duplicate[row] === 1
        const dot = (isDuplicate ? duplicateDots : dots)[data.index.messages.tone[row] as number] as HTMLCanvasElement
        context.drawImage(dot, x - size / 2, y - size / 2, size, size)
      }
    })
    if (x < -6 || x > scale.width + 6) return
    context.fillStyle = palette.ink
    context.beginPath()
    context.arc(layout.left + x, layout.top + layout.plotHeight + 5, 5, 0, 2 * Math.PI)
    context.fill()
  }
}

export function paintAxis(context: Context, { config, palette, font }: OverlayInput, scale: TimeScale): void {
  const { layout, lang } = config
  const { step, times } = ticksOf(scale)
  context.font = font
  context.fillStyle = palette.inkSoft
  context.textAlign = 'center'
  context.textBaseline = 'alphabetic'
  for (const t of times) {
    const x = layout.left + xOf(scale, t)
    if (x < layout.left - 1 || x > layout.left + layout.plotWidth + 1) continue
    context.fillText(formatTime(t, step, lang), x, layout.top + layout.plotHeight + 22)
  }
}
