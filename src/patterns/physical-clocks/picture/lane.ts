// One clock's lane. The line down its middle is true time, and the clock is a bead beside that line, inside its error bar.
// The bead stays at the end of the lane, and the past flows away from it.
import {
  axesOf,
  boxAround,
  type Canvas,
  circlePath,
  clamp,
  DASHES,
  distanceBetween,
  drawText,
  EMPTY_COLOUR,
  lengthIn,
  messageColour,
  ORIGIN,
  OUTLINE,
  type Paint,
  type Part,
  type Point,
  pathThrough,
  RADIUS,
  roundedPath,
  sizeOf,
  stretch,
  toneColour,
} from '../../../drawing/kit.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { formatShortDuration } from '../../../text/durations.ts'
import { exceeds, type Reading } from '../claims/readings.ts'
import { type Position, type Props, positionOf, spanOf, trailOf } from './trails.ts'

/** The error at the edge of a lane. Anything larger stays on the edge. */
const RANGE_MS = 400
const BEAD_RADIUS = 10
/** The room for the names before a lane, and for the bead's number after it. */
const ROOM = { wide: { names: 88, number: 84 }, tall: { names: 20, number: 40 } }
const CLOCK_COLOUR = 'var(--accent)'
const WRONG_COLOUR = toneColour('bad')

const TEXTS = {
  trueTime: { en: 'true time', fr: 'heure exacte' },
  ahead: { en: 'ahead', fr: 'en avance' },
  behind: { en: 'behind', fr: 'en retard' },
  bound: { en: 'error bound', fr: 'borne d’erreur' },
  target: { en: 'target', fr: 'objectif' },
}

const beadOf = (node: string): string => `clock-${node}`

interface Plot {
  readonly canvas: Canvas
  readonly isTall: boolean
  readonly lang: Props['lang']
  /** Returns the point for a time (µs) and an error (ms). */
  pointOf(t: number, error: number): Point
}

export function lane(props: Props, node: string, hasNames: boolean): Part {
  return (context) => {
    const { isTall } = context
    const axes = axesOf(context)
    const length = isTall
      ? stretch(110, 420, axes.spread.along)
      : stretch(lengthIn(context, 300), 1100, axes.spread.along)
    const width = stretch(isTall ? 104 : lengthIn(context, 120), 130 + 330 / props.settings.clients, axes.spread.across)
    const room = ROOM[isTall ? 'tall' : 'wide']
    const span = spanOf(props.settings)
    // Ahead is up, or to the right in a tall picture.
    const unitsPerMs = ((isTall ? 1 : -1) * (width / 2 - 2)) / RANGE_MS
    return {
      extent: axes.extent(room.names + length + room.number, width),
      draw(at, parent) {
        const canvas = parent.identified(`lane ${node}`)
        const end = axes.point(at, (room.names + length - room.number) / 2)
        const pointOf = (t: number, error: number) =>
          axes.point(end, ((t - props.t) / span) * length, unitsPerMs * clamp(error, -RANGE_MS, RANGE_MS))
        const plot = { canvas, isTall, lang: props.lang, pointOf }
        const path = roundedPath(sizeOf(axes.extent(length, width)), RADIUS.cell)
        canvas.add('lane', { layer: 'link', ...axes.point(end, -length / 2), path, fill: EMPTY_COLOUR, opacity: 0.45 })
        const position = positionOf(props, node)
        const readings = trailOf(props.folded, node).readings.filter(({ t }) => t >= props.t - span)
        drawTrail(plot, readings, position)
        drawGuides(plot, props, node)
        if (hasNames) drawNames(plot, props, position)
        if (!position) return
        const bead = drawBead(plot, props, node, position)
        canvas.place(beadOf(node), {
          box: boxAround(bead, { width: 2 * BEAD_RADIUS, height: 2 * BEAD_RADIUS }),
          isRound: true,
          clock: { node, axis: isTall ? 'x' : 'y', usPerUnit: US_PER_MS / unitsPerMs },
        })
        const number = `${position.error <= -0.5 ? '−' : '+'}${formatShortDuration(Math.abs(position.error) * US_PER_MS, props.lang)}`
        const textAt = isTall ? axes.point(end, room.number - 12) : { x: end.x + BEAD_RADIUS + 8, y: bead.y }
        drawText(canvas, 'error', textAt, number, {
          style: 'label',
          hue: isWrong(props, position) ? 'bad' : 'ink',
          anchor: isTall ? 'middle' : 'start',
          track: node,
        })
      },
    }
  }
}

const isWrong = ({ settings }: Props, position: Position) =>
  exceeds(position, position.bound) || exceeds(position, settings.target)

/** Draws several lines as one shape. */
function drawLines({ canvas }: Plot, name: string, lines: readonly (readonly Point[])[], paint: Paint): void {
  if (lines.length > 0) canvas.add(name, { layer: 'box', ...ORIGIN, path: lines.map(pathThrough).join(''), ...paint })
}

/** Names the point that a time and an error give, just before it along the lane. */
function drawName({ canvas, pointOf, isTall, lang }: Plot, name: keyof typeof TEXTS, t: number, error: number): void {
  const { x, y } = pointOf(t, error)
  const at = isTall ? { x, y: y - 11 } : { x: x - 8, y }
  const anchor = isTall ? 'middle' : 'end'
  drawText(canvas, name, at, TEXTS[name][lang], { style: 'note', hue: 'soft', anchor, hasHalo: true, track: name })
}

/** The true-time line, and the accuracy target once this clock has missed it. */
function drawGuides(plot: Plot, { t, settings, folded }: Props, node: string): void {
  const start = t - spanOf(settings)
  const lineAt = (error: number) => [plot.pointOf(start, error), plot.pointOf(t, error)]
  drawLines(plot, 'truth', [lineAt(0)], { stroke: 'var(--ink)', strokeWidth: OUTLINE.normal })
  const { target } = settings
  if (!trailOf(folded, node).hasMissedTarget || target >= RANGE_MS) return
  drawLines(plot, 'limits', [lineAt(target), lineAt(-target)], { stroke: WRONG_COLOUR, strokeWidth: 1, dashes: DASHES })
  drawName(plot, 'target', start + spanOf(settings) / 4, plot.isTall ? Math.min(target, RANGE_MS / 2) : target)
}

/** A tall lane has room for only one name. */
function drawNames(plot: Plot, { t, settings }: Props, position: Position | null): void {
  const start = t - spanOf(settings)
  drawName(plot, 'trueTime', start, 0)
  if (plot.isTall) return
  drawName(plot, 'ahead', start, 0.7 * RANGE_MS)
  drawName(plot, 'behind', start, -0.7 * RANGE_MS)
  if (position?.bound) drawName(plot, 'bound', t, Math.max(-0.85 * RANGE_MS, position.error - position.bound - 60))
}

/** A restart leaves a gap in the trail. */
function splitAtRestarts(readings: readonly Reading[]): Position[][] {
  const lives: Position[][] = []
  for (const reading of readings) {
    if (lives.length === 0 || reading.previousId === undefined) lives.push([])
    lives.at(-1)?.push(reading)
  }
  return lives
}

function drawTrail(plot: Plot, readings: readonly Reading[], position: Position | null): void {
  const { canvas, pointOf } = plot
  const lives = splitAtRestarts(readings)
  if (position) lives.at(-1)?.push(position)
  const edgeOf = (life: readonly Position[], side: number) =>
    life.flatMap(({ t, error, bound }) => (bound === null ? [] : pointOf(t, error + side * bound)))
  const bands = lives.map((life) => [...edgeOf(life, 1), ...edgeOf(life, -1).reverse()])
  drawLines(plot, 'bounds', bands, { fill: CLOCK_COLOUR, opacity: 0.2 })
  const paths = lives.map((life) => life.map(({ t, error }) => pointOf(t, error)))
  drawLines(plot, 'trail', paths, { stroke: CLOCK_COLOUR, strokeWidth: OUTLINE.strong })
  for (const [index, { id, t, error, wentBack, hasNewSample, t1, bestT1 }] of readings.entries()) {
    const at = pointOf(t, error)
    const mark = { layer: 'box', ...at, track: 'trail' } as const
    // A reply is a dot, which is hollow if the filter passed over it.
    const stroke = messageColour('answer')
    const fill = t1 === bestT1 ? stroke : 'var(--paper)'
    if (hasNewSample) canvas.add(`reply ${id}`, { ...mark, path: circlePath(4), fill, stroke, strokeWidth: 2 })
    if (wentBack === 0) continue
    const from = pointOf(t, readings[index - 1]?.error ?? error)
    const path = `M0 ${-distanceBetween(from, at)}V0M-6-7 0 0 6-7`
    canvas.add(`step ${id}`, { ...mark, path, turn: plot.isTall ? 90 : 0, stroke: WRONG_COLOUR, strokeWidth: 3.5 })
  }
}

/** Returns the bead's centre. */
function drawBead(plot: Plot, props: Props, node: string, position: Position): Point {
  const { t, error, bound } = position
  const { pointOf, isTall } = plot
  const colour = isWrong(props, position) ? WRONG_COLOUR : CLOCK_COLOUR
  const at = pointOf(t, error)
  if (bound !== null) {
    const ends = [pointOf(t, error - bound), pointOf(t, error + bound)]
    const capOf = ({ x, y }: Point) => [-7, 7].map((side) => (isTall ? { x, y: y + side } : { x: x + side, y }))
    const stroke = exceeds(position, bound) ? WRONG_COLOUR : CLOCK_COLOUR
    drawLines(plot, 'bar', [ends, ...ends.map(capOf)], { stroke, strokeWidth: 3.5 })
  }
  const canvas = plot.canvas.within(beadOf(node))
  const mark = { layer: 'mark', ...at, track: node } as const
  canvas.add('bead', { ...mark, path: circlePath(BEAD_RADIUS), fill: colour, stroke: 'var(--paper)', strokeWidth: 2 })
  canvas.add('hands', { ...mark, path: 'M0-5.5V0L4 2.5', stroke: 'var(--paper)', strokeWidth: 2 })
  return at
}
