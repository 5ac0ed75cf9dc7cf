// Draws the messages between lanes. Each is a slanting line, which grows behind its token until it arrives or is lost.
import { range } from 'd3-array'
import { clamp } from '../../../sim/clamp.ts'
import { type Flight, flightProgress } from '../../../sim/replay/runSnapshot.ts'
import type { Canvas } from '../../canvas/canvas.ts'
import { type Box, boxAround, contains, ORIGIN, type Point, padBox, pointBetween } from '../../canvas/geometry.ts'
import { circlePath, drawText, pathThrough } from '../../canvas/primitives.ts'
import { FADED, OUTLINE, SPACE } from '../../canvas/style.ts'
import { colourOf, drawToken, legibleColour } from '../../canvas/token.ts'
import { createRoute } from '../../links/route.ts'
import { chipTextStyleOf, drawChip, LANE_TRACK, measureChip } from './chip.ts'
import type { LaneArrow, LaneMessage } from './contents.ts'
import type { Plot } from './drawMarks.ts'

/** A message that has not arrived. */
export interface Transit {
  readonly flight: Flight
  readonly look: LaneMessage
  readonly lostAt?: number
}

const HEAD = { length: 9, halfWidth: 4.5 }
const MINOR_SIZE = 13
/** A loss is marked this many px early, so that it does not seem to happen on a lane that the message only crosses. */
const LOSS_CLEARANCE = 26
const CURVE_SEGMENTS = 16

export function traceArrow(plot: Plot, { from, to, sent, arrived }: LaneArrow): Point[] {
  return trace(plot, from, sent, arrived, { x: plot.xOf(arrived), y: plot.yOf(to) })
}

export function drawArrow(parent: Canvas, plot: Plot, arrow: LaneArrow): void {
  const { key, from, to, arrived, colour = 'var(--link-hover)', label, isMinor, parts = [] } = arrow
  const line = traceArrow(plot, arrow)
  const points = leave(line.toReversed(), padBox(plot.obstacleAt(to, arrived), SPACE.text)).toReversed()
  if (points.length < 2) return
  const route = createRoute(points)
  if (route.length < HEAD.length) return
  const base = 1 - HEAD.length / route.length
  const head = [route.pointAt(base, HEAD.halfWidth), route.pointAt(1), route.pointAt(base, -HEAD.halfWidth)]
  const path = pathThrough(points) + pathThrough(head)
  const canvas = parent.within(...parts).identified(key)
  const paint = { stroke: colour, strokeWidth: OUTLINE.normal, opacity: isMinor ? FADED : 1 }
  canvas.add('arrow', { layer: 'link', ...ORIGIN, path, ...paint })
  if (label === undefined) return
  // The middle of an arrow may be on a lane that it crosses, so its label is halfway to the first one.
  const at = route.pointAt(0.5 / Math.max(1, Math.abs(plot.lanes.indexOf(to) - plot.lanes.indexOf(from))))
  drawText(canvas, 'label', at, label, {
    style: chipTextStyleOf(plot.context),
    colour: legibleColour(colour),
    hasHalo: true,
    track: LANE_TRACK,
  })
}

export function drawTransit(parent: Canvas, plot: Plot, { flight, look, lostAt }: Transit): void {
  const { context, now, xOf, yOf } = plot
  const progress = flightProgress(flight, lostAt ?? context.moment.t)
  const at = { x: xOf(lostAt ?? now), y: yOf(flight.from) + progress * (yOf(flight.to) - yOf(flight.from)) }
  const whole = trace(plot, flight.from, flight.sent, lostAt ?? now, at)
  const clearance = boxAround(at, { width: 2 * LOSS_CLEARANCE, height: 2 * LOSS_CLEARANCE })
  const points = lostAt === undefined ? whole : leave(whole.toReversed(), clearance).toReversed()
  const canvas = parent.within(...(look.parts ?? [])).identified(`message ${flight.id}`)
  canvas.add('line', {
    layer: 'link',
    ...ORIGIN,
    path: pathThrough(points),
    stroke: colourOf(look),
    strokeWidth: look.isMinor || lostAt !== undefined ? OUTLINE.normal : OUTLINE.strong,
    opacity: look.isMinor ? FADED : 1,
  })
  const hasHalo = context.moment.ownMessages?.has(flight.id)
  if (lostAt === undefined) return drawTraveller(canvas, plot, at, flight.id, { ...look, hasHalo })
  const end = points.at(-1) ?? at
  if (end.x > plot.left) drawChip(canvas, context, end, { key: `lost ${flight.id}`, shape: 'cross' })
}

function drawTraveller(canvas: Canvas, { context }: Plot, at: Point, message: number, look: LaneMessage): void {
  const track = `flight ${message}`
  if (look.isMinor) drawToken(canvas, at, look, { size: MINOR_SIZE, track })
  else drawChip(canvas, context, at, look, { track })
  canvas.add('selection', {
    layer: 'mark',
    ...at,
    path: circlePath(measureChip(context, look).width / 2 + SPACE.box),
    track: LANE_TRACK,
    message,
    ...(message === context.moment.selectedMessage && { stroke: 'var(--accent)', strokeWidth: OUTLINE.strong }),
  })
}

/**
 * Returns the visible part of a message's line, from the edge of the event that sent it. The line of a slow message
 * bends where an elastic axis has shortened time, so that it is halfway across when half of its time has passed.
 */
function trace(plot: Plot, lane: string, sent: number, t: number, end: Point): Point[] {
  const { left, unit, xOf, yOf, obstacleAt } = plot
  const start = { x: xOf(sent), y: yOf(lane) }
  const middle = pointBetween(start, end, 0.5)
  const bend = clamp((t - sent) / unit - 2, 0, 1)
  const pull = 2 * bend * (xOf((sent + t) / 2) - middle.x)
  const control = { x: Math.max(start.x, Math.min(end.x, middle.x + pull)), y: middle.y }
  const segments = bend > 0 ? CURVE_SEGMENTS : 1
  const points = range(segments + 1).map((step) => {
    const u = step / segments
    return pointBetween(pointBetween(start, control, u), pointBetween(control, end, u), u)
  })
  const scrolledAway = { left: -Number.MAX_VALUE, right: left, top: -Number.MAX_VALUE, bottom: Number.MAX_VALUE }
  return leave(leave(points, obstacleAt(lane, sent)), scrolledAway)
}

/** Returns the rest of a line, from the point where it leaves the box in which it starts. */
function leave(points: readonly Point[], box: Box): Point[] {
  const index = points.findIndex((point) => !contains(box, point))
  const inside = points[index - 1]
  const outside = points[index]
  if (!inside || !outside) return outside ? [...points] : []
  const across = ((outside.x > inside.x ? box.right : box.left) - inside.x) / (outside.x - inside.x)
  const down = ((outside.y > inside.y ? box.bottom : box.top) - inside.y) / (outside.y - inside.y)
  const fraction = Math.min(...[across, down].filter(Number.isFinite).map(Math.abs), 1)
  return [pointBetween(inside, outside, fraction), ...points.slice(index)]
}
