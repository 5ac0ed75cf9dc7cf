// The geometry of a message's flight, and the fading of a lost message. Each path curves
// to the left of its direction of travel, so that requests and responses on the same link do not overlap.
import { distanceBetween } from '../../../drawing/canvas/geometry.ts'
import { clamp } from '../../../sim/clamp.ts'
import { type Flight, flightProgress } from '../../../sim/replay/runSnapshot.ts'
import { curveBetween, leftOfMiddle } from '../../geometry/curves.ts'
import type { NodeOutline } from '../../geometry/targets.ts'

type FlightTimes = Pick<Flight, 'sent' | 'due' | 'held'>

/** A quadratic Bézier curve between the edges of two nodes, in px. `length` is the length of its chord. */
export interface FlightPath {
  readonly x0: number
  readonly y0: number
  readonly cx: number
  readonly cy: number
  readonly x1: number
  readonly y1: number
  readonly length: number
}

/** A reusable output point, so that positioning thousands of messages per frame allocates nothing. */
export interface MutablePoint {
  x: number
  y: number
}

/** The maximum distance between a path and its link, in px. */
const MAX_BEND = 12

/**
 * Returns the path of messages from one node to another, along a link that bends by `linkBend` px. Its length is zero
 * if the nodes are at the same position.
 */
export function pathBetween(from: NodeOutline, to: NodeOutline, linkBend = 0): FlightPath {
  const { start, control, end } = curveBetween(from, to, linkBend)
  // The offset is twice the desired bend, because the apex of the curve is halfway between the chord and the control
  // point.
  const offset = 2 * Math.min(MAX_BEND, distanceBetween(from, to) * 0.05)
  const middle = leftOfMiddle(start, end, 0)
  const left = leftOfMiddle(start, end, offset)
  const cx = control.x + left.x - middle.x
  const cy = control.y + left.y - middle.y
  return { x0: start.x, y0: start.y, cx, cy, x1: end.x, y1: end.y, length: distanceBetween(start, end) }
}

/** Writes the point at `fraction` (0 to 1) of the path to `out`, moved `offset` px to the left. */
export function writePointAt(path: FlightPath, fraction: number, out: MutablePoint, offset = 0): void {
  const rest = 1 - fraction
  const a = rest * rest
  const b = 2 * rest * fraction
  const c = fraction * fraction
  out.x = a * path.x0 + b * path.cx + c * path.x1
  out.y = a * path.y0 + b * path.cy + c * path.y1
  if (offset === 0) return
  const dx = rest * (path.cx - path.x0) + fraction * (path.x1 - path.cx)
  const dy = rest * (path.cy - path.y0) + fraction * (path.y1 - path.cy)
  const ratio = offset / (Math.hypot(dx, dy) || 1)
  out.x += dy * ratio
  out.y -= dx * ratio
}

/**
 * Returns the fraction of its path that a lost message covers. The simulator drops a message that is blocked by a cut
 * or partition exactly halfway through its flight. For such a message, this returns `barrier`, the fraction at which
 * the obstacle is drawn.
 */
export function dropFraction(times: FlightTimes, lostAtUs: number, barrier: number): number {
  const fraction = flightProgress(times, lostAtUs)
  return Math.abs(fraction - 0.5) < 0.001 ? barrier : fraction
}

/**
 * Returns the fraction of its path that a message has covered at `t` (µs). Its progress is rescaled so that it reaches
 * the fraction `dropPoint` at `lostAtUs`.
 */
export function fractionBeforeDrop(dropPoint: number, times: FlightTimes, lostAtUs: number, t: number): number {
  return dropPoint * Math.min(1, flightProgress(times, t) / (flightProgress(times, lostAtUs) || 1))
}

/** How long the cross of a lost message stays, in wall-clock seconds. */
const FADE_DURATION_S = 1.4

/** Returns how far a loss has faded after `seconds` of wall-clock time. It is gone at 1. */
export function fadeProgress(seconds: number): number {
  return seconds / FADE_DURATION_S
}

export function fadeOpacity(progress: number): number {
  return clamp(2 * (1 - progress), 0, 1)
}
