// Rings that count: a timer is a ring that shrinks until it fires, and a tally is a ring of beads that fill up.

import { clamp } from '../../sim/clamp.ts'
import type { Canvas } from '../canvas/canvas.ts'
import { addPoints, boxAround, ORIGIN, type Point } from '../canvas/geometry.ts'
import { arcPath, circlePath, pointOnCircle } from '../canvas/primitives.ts'
import { EMPTY_COLOUR, OUTLINE, toneColour } from '../canvas/style.ts'
import { drawToken, type Token } from '../canvas/token.ts'
import type { Part } from '../layout/part.ts'

/** When a timer was set and when it is due, in µs, as in a node's snapshot. */
export interface Countdown {
  readonly set: number
  readonly due: number
}

/** The id by which a story highlights all the timers. */
const TIMERS = 'timers'

interface Options {
  /** The time shown, in µs. */
  readonly t: number
  readonly radius: number
  readonly colour: string
}

/** Returns the share of a timer, from 1 to 0, that is left at `t` (µs). */
export function timeLeftOf({ set, due }: Countdown, t: number): number {
  return clamp((due - t) / (due - set || 1), 0, 1)
}

export function drawCountdown(canvas: Canvas, at: Point, countdown: Countdown, { t, radius, colour }: Options): void {
  if (t >= countdown.due) return
  const path = arcPath(radius, timeLeftOf(countdown, t))
  canvas.within(TIMERS).add('countdown', { layer: 'box', ...at, path, stroke: colour, strokeWidth: OUTLINE.strong })
}

interface TimedSlotOptions {
  readonly token: Token | undefined
  /** Without one, the token waits for as long as it takes. */
  readonly countdown: Countdown | undefined
  /** The width of the slot, in px. Its token is a little over half as wide. */
  readonly size: number
}

const TIMED_TOKEN_SHARE = 0.6

/** A place for one token, around which its timeout runs down. */
export function timedSlot({ token, countdown, size }: TimedSlotOptions): Part {
  const radius = size / 2
  return ({ moment: { t } }) => ({
    extent: boxAround(ORIGIN, { width: size, height: size }),
    draw(at, canvas) {
      canvas.add('slot', { layer: 'box', ...at, path: circlePath(radius), fill: EMPTY_COLOUR })
      if (countdown && t < countdown.due) {
        const path = `${arcPath(radius, timeLeftOf(countdown, t))}L0 0Z`
        canvas
          .within(TIMERS)
          .add('time left', { layer: 'box', ...at, path, fill: 'var(--tone-trying-band)', opacity: 0.6 })
        drawCountdown(canvas, at, countdown, { t, radius, colour: toneColour('trying') })
      }
      if (token) drawToken(canvas, at, token, { size: Math.round(TIMED_TOKEN_SHARE * size) })
    },
  })
}

/** How many of a group have agreed, as with a candidate's votes. */
export interface Tally {
  readonly count: number
  readonly of: number
}

/** A bead's radius, as a share of the ring's. */
const BEAD_SIZE = 0.21

/** The beads leave the top free for a crown. */
export function drawTally(canvas: Canvas, at: Point, { count, of }: Tally, radius: number): void {
  const path = circlePath(BEAD_SIZE * radius)
  for (let bead = 0; bead < of; bead++) {
    const centre = addPoints(at, pointOnCircle((bead + 0.5) / of, radius))
    const paint =
      bead < count
        ? { fill: toneColour('good'), stroke: toneColour('good') }
        : { fill: 'var(--surface)', stroke: 'var(--node-outline)' }
    canvas.add(`tally ${bead}`, { layer: 'box', ...centre, path, ...paint, strokeWidth: OUTLINE.normal })
  }
}
