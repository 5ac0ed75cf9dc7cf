// Paints the canvas that covers the stage: messages in flight, lost messages, and labels where they can be read. For
// speed, messages are drawn from sprites.
import { HALO, MESSAGE_SIZE, OUTLINE } from '../../../drawing/canvas/style.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { Colours } from '../../colours.ts'
import type { Frame } from '../../frame.ts'
import type { Point } from '../../geometry/boxes.ts'
import { createBlitter } from './blit.ts'
import { fadeOpacity, writePointAt } from './flightPath.ts'
import type { MessagePositions } from './messagePositions.ts'
import { createLabelPainter } from './paintLabels.ts'
import type { MessagePaintOptions, ShapeContext, VectorContext } from './paintOptions.ts'
import { paintTails, paintTrails } from './paintTails.ts'
import { createSprites, type Sprites, shapeOfMessage } from './shapes.ts'

/** Sets the canvas's resolution to match the screen. `width` and `height` are in CSS pixels. */
export function fitCanvas(canvas: HTMLCanvasElement, width: number, height: number, scale = 1): void {
  const ratio = (window.devicePixelRatio || 1) * scale
  const pixelWidth = Math.round(width * ratio)
  const pixelHeight = Math.round(height * ratio)
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth
    canvas.height = pixelHeight
  }
}

/** Returns a function that paints the messages on `canvas`. The font is read once, from the canvas element's style. */
export function createMessagePainter(canvas: HTMLCanvasElement) {
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const paintLabels = createLabelPainter(canvas)
  let sprites: Sprites | null = null
  let blitMessages: ReturnType<typeof createBlitter> | null = null

  return (positions: MessagePositions, frame: Frame, options: MessagePaintOptions, scale = 1): void => {
    const ratio = (window.devicePixelRatio || 1) * scale
    const { isCrowded } = positions
    const radius = radiusOf(positions, options)
    if (sprites?.colours !== options.colours || sprites.radius !== radius || sprites.ratio !== ratio) {
      sprites = createSprites(options.colours, radius, ratio)
      blitMessages = createBlitter(sprites)
    }
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    if (isCrowded) blitMessages?.(context, positions)
    else {
      context.clearRect(0, 0, canvas.width / ratio, canvas.height / ratio)
      if (positions.count === 0 && positions.lossCount === 0 && positions.trails.length === 0) return
      paintTrails(context, positions, sprites, frame.playing)
      if (!options.reducedMotion) paintTails(context, positions, options, radius)
      paintDots(context, positions, sprites)
    }
    paintHalos(context, positions, options, radius, frame.playing)
    paintHighlightRings(context, positions, options, radius)
    paintLosses(context, positions, options)
    if (!options.hideLabels) paintLabels(context, positions, frame, options)
  }
}

/** Draws the messages with vector shapes instead of sprites, for export. */
export function drawMessagesAsVectors(
  context: VectorContext,
  positions: MessagePositions,
  frame: Frame,
  options: MessagePaintOptions,
): void {
  const radius = radiusOf(positions, options)
  if (!positions.isCrowded && !options.reducedMotion) paintTails(context, positions, options, radius)
  for (let k = 0; k < positions.count; k++) {
    const { copyOf } = positions.flights[k] as Flight
    const shape = shapeOfMessage(positions.tone[k] as number, copyOf !== undefined, radius, options.colours)
    context.drawShape(shape, { x: positions.x[k] as number, y: positions.y[k] as number }, radius)
  }
  paintHighlightRings(context, positions, options, radius)
  paintLosses(context, positions, options)
  if (!options.hideLabels) createLabelPainter(context.canvas)(context, positions, frame, options)
}

const CROWDED_RADIUS = 4
/** On a stage narrower than this many px, messages have their compact size. */
const COMPACT_WIDTH = 600

function radiusOf({ isCrowded }: MessagePositions, { bounds }: MessagePaintOptions): number {
  return isCrowded ? CROWDED_RADIUS : MESSAGE_SIZE[bounds.width < COMPACT_WIDTH ? 'compact' : 'normal'] / 2
}

function paintDots(context: CanvasRenderingContext2D, positions: MessagePositions, sprites: Sprites): void {
  const half = sprites.size / 2
  for (let k = 0; k < positions.count; k++) {
    const { copyOf } = positions.flights[k] as Flight
    const sprite = (copyOf === undefined ? sprites.dots : sprites.copies)[
      positions.tone[k] as number
    ] as HTMLCanvasElement
    context.drawImage(
      sprite,
      (positions.x[k] as number) - half,
      (positions.y[k] as number) - half,
      sprites.size,
      sprites.size,
    )
  }
}

/** Surrounds the messages of the user's request, and the heads of their trails. */
function paintHalos(
  context: ShapeContext,
  { count, flights, x, y, trails }: MessagePositions,
  { ownMessages, colours }: MessagePaintOptions,
  radius: number,
  isPlaying: boolean,
): void {
  if (!ownMessages) return
  const centres: Point[] = []
  for (let k = 0; k < count; k++)
    if (ownMessages.has((flights[k] as Flight).id)) centres.push({ x: x[k] as number, y: y[k] as number })
  for (const { id, path, age } of isPlaying ? trails : []) {
    if (!ownMessages.has(id)) continue
    const head = { x: 0, y: 0 }
    writePointAt(path, age, head)
    centres.push(head)
  }
  context.strokeStyle = colours.accent
  context.lineWidth = HALO.width
  context.globalAlpha = HALO.messageOpacity
  for (const centre of centres) {
    context.beginPath()
    context.arc(centre.x, centre.y, radius + HALO.width / 2, 0, 2 * Math.PI)
    context.stroke()
  }
  context.globalAlpha = 1
}

function paintHighlightRings(
  context: ShapeContext,
  positions: MessagePositions,
  options: MessagePaintOptions,
  radius: number,
): void {
  if (options.hovered === null && options.selected === null) return
  context.strokeStyle = options.colours.accent
  for (let k = 0; k < positions.count; k++) {
    const { id } = positions.flights[k] as Flight
    if (id !== options.hovered && id !== options.selected) continue
    context.lineWidth = id === options.selected ? OUTLINE.strong : OUTLINE.normal
    context.beginPath()
    context.arc(positions.x[k] as number, positions.y[k] as number, radius + 6, 0, 2 * Math.PI)
    context.stroke()
  }
}

/** Losses closer together than this many px share the cross of the latest one. */
const MIN_CROSS_DISTANCE = 26

function paintLosses(
  context: ShapeContext,
  positions: MessagePositions,
  { colours, reducedMotion }: MessagePaintOptions,
): void {
  const crosses: Point[] = []
  for (let k = positions.lossCount - 1; k >= 0; k--) {
    const { x, y, progress } = positions.losses[k] as MessagePositions['losses'][number]
    if (crosses.some((cross) => Math.hypot(cross.x - x, cross.y - y) < MIN_CROSS_DISTANCE)) continue
    crosses.push({ x, y })
    context.globalAlpha = reducedMotion ? 1 : fadeOpacity(progress)
    paintCross(context, x, y, colours)
  }
  context.globalAlpha = 1
}

function paintCross(context: ShapeContext, x: number, y: number, colours: Colours): void {
  context.lineCap = 'round'
  context.strokeStyle = colours.danger
  context.lineWidth = OUTLINE.strong
  context.beginPath()
  context.moveTo(x - 5, y - 5)
  context.lineTo(x + 5, y + 5)
  context.moveTo(x + 5, y - 5)
  context.lineTo(x - 5, y + 5)
  context.stroke()
}
