// Draws a message as the values that it carries, so that a large message looks large. They travel one behind the
// other, or side by side if their link is too short for that.
import { pairs, range } from 'd3-array'
import { clamp } from '../../sim/clamp.ts'
import type { Canvas } from '../canvas/canvas.ts'
import type { Point } from '../canvas/geometry.ts'
import { roundedPath } from '../canvas/primitives.ts'
import { OUTLINE, RADIUS, SPACE } from '../canvas/style.ts'
import { drawToken, type Token } from '../canvas/token.ts'
import type { Route } from './route.ts'

/** The tokens take no more than this share of the link, so that they are still seen to travel. */
const MAX_SHARE = 0.6
/** The longest line that may lie across a link, in px. A longer one shrinks instead. */
const MAX_ACROSS = 140
/** Tokens shrink no further than this. They then travel several abreast. */
const MAX_SMALL_SIZE = 10
const SMALL_GAP = 2
const MAX_ABREAST = 8
const MAX_SLACK = 1.6

interface Options {
  readonly route: Route
  /** How far the message has travelled, from 0 to 1. */
  readonly fraction: number
  readonly track: string
  readonly size: number
  readonly isTall: boolean
  /** The message's own canvas, if its tokens travel side by side in one outline. */
  readonly envelope?: Canvas | undefined
}

/** Returns the position of the message. The tokens are in reading order whichever way they travel. */
export function drawCargo(canvas: Canvas, tokens: readonly Token[], options: Options): Point {
  const { route, size, isTall, envelope } = options
  const start = route.pointAt(0)
  const next = route.pointAt(0.01)
  const isVertical = Math.abs(next.y - start.y) > Math.abs(next.x - start.x)
  const length = tokens.length * (size + SMALL_GAP)
  const canTurn = tokens.length > 1 && size > MAX_SMALL_SIZE && length <= MAX_ACROSS
  // The links of a tall picture are short and winding, so that a train would pile up in their bends.
  const turns = canTurn && ((isTall && isVertical) || length > MAX_SHARE * route.length)
  return turns || envelope ? drawAcross(canvas, tokens, options, isVertical) : drawTrain(canvas, tokens, options)
}

function drawAcross(canvas: Canvas, tokens: readonly Token[], options: Options, isRow: boolean): Point {
  const { route, fraction, track, size, envelope } = options
  const { x, y } = route.pointAt((size / 2 + fraction * (route.length - size)) / route.length)
  if (envelope) {
    const thickness = size + 2 * SPACE.text
    const length = thickness + (tokens.length - 1) * (size + SMALL_GAP)
    const outline = isRow ? { width: length, height: thickness } : { width: thickness, height: length }
    const paint = { fill: 'var(--surface)', stroke: 'var(--node-outline)', strokeWidth: OUTLINE.normal }
    envelope.add('envelope', {
      layer: 'box',
      x,
      y,
      path: roundedPath(outline, RADIUS.cell + SPACE.text),
      track,
      ...paint,
    })
  }
  for (const [index, token] of tokens.entries()) {
    const offset = (index - (tokens.length - 1) / 2) * (size + SMALL_GAP)
    drawToken(canvas, isRow ? { x: x + offset, y } : { x, y: y + offset }, token, { size, track })
  }
  return { x, y }
}

/** A train stays on one side of the link, so that two can cross. */
function drawTrain(canvas: Canvas, tokens: readonly Token[], options: Options): Point {
  const { route, fraction, track } = options
  const room = MAX_SHARE * route.length
  const sizeThatFits = Math.max(MAX_SMALL_SIZE, Math.floor(room / tokens.length) - SMALL_GAP)
  const size = tokens.length > 1 ? Math.min(options.size, sizeThatFits) : options.size
  const isSmall = size <= MAX_SMALL_SIZE
  const fullPitch = size + (isSmall ? SMALL_GAP : SPACE.text)
  const abreast = isSmall ? Math.min(MAX_ABREAST, Math.ceil((tokens.length * fullPitch) / room)) : 1
  const gaps = Math.max(0, Math.ceil(tokens.length / abreast) - 1)
  const pitch = Math.min(fullPitch, Math.max(0, room - size) / Math.max(1, gaps))
  const trainWith = (step: number) => {
    const length = gaps * step + size
    const front = length - size / 2 + fraction * Math.max(0, route.length - length)
    return (place: number, file = 0) =>
      route.pointAt((front - place * step) / route.length, (size + SPACE.text) / 2 + file * fullPitch)
  }
  const pointOf = trainWith(isSmall || gaps === 0 ? pitch : pitch * slackOf(trainWith(pitch), gaps, pitch))
  const start = route.pointAt(0, 0)
  const end = route.pointAt(1, 0)
  const isLastLeading = end.x - start.x + (end.y - start.y) > 0
  for (const [index, token] of tokens.entries()) {
    const rank = Math.floor(index / abreast)
    drawToken(canvas, pointOf(isLastLeading ? gaps - rank : rank, index % abreast), token, { size, track })
  }
  return pointOf(0)
}

/** Squares that follow a slope or the inside of a bend would overlap. Returns how many times further apart they must be. */
function slackOf(pointOf: (place: number) => Point, gaps: number, pitch: number): number {
  const distances = pairs(
    range(gaps + 1).map((place) => pointOf(place)),
    (a, b) => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y)),
  )
  return clamp(pitch / Math.max(1, Math.min(...distances)), 1, MAX_SLACK)
}
