// Maps virtual time (µs) to a distance along the lanes (px). The axis fills from the left, and then scrolls.
import { max, sort } from 'd3-array'
import { type ScaleLinear, scaleLinear } from 'd3-scale'
import { clamp } from '../../../sim/clamp.ts'

/** An axis that keeps the order of events, but shortens idle time and separates events that would touch. */
export interface ElasticAxis {
  /** The longest wait that is drawn in proportion, such as the latency of a message. */
  readonly unit: number
}

/** An instant for which an elastic axis makes room. */
export interface Stop {
  readonly t: number
  /** What is drawn there, if it must not touch its neighbours on the lane. */
  readonly mark?: { readonly lane: string; readonly width: number }
  /** Keeps it at least `distance` px after an earlier stop, such as the start of the bar that it ends. */
  readonly after?: { readonly t: number; readonly distance: number }
}

interface ElasticOptions extends ElasticAxis {
  readonly now: number
  readonly length: number
  /** The length of one unit of time, once the axis is full. */
  readonly unitLength: number
}

const MARK_GAP = 10
/** The room before the first mark, until the axis scrolls. */
const LEAD = 20
/** An axis that is not full yet is stretched, by this factor at most. */
const MAX_STRETCH = 4.8

export function createElasticScale(stops: readonly Stop[], options: ElasticOptions): ScaleLinear<number, number> {
  const { unit, now, length } = options
  const sorted = sort([...stops, { t: now } as Stop], (stop) => stop.t)
  const lead = LEAD + (max(stops, ({ mark }) => mark?.width) ?? 0) / 2
  const positions = placeStops(sorted, options)
  const total = max(positions.values()) ?? 0
  const stretch = clamp((length - lead) / Math.max(1, total), 1, MAX_STRETCH)
  const offset = Math.min(lead, length - stretch * total)
  const xs = [...positions.values()].map((x) => offset + stretch * x)
  // Whatever is older than the first stop is off the left end.
  const times = [...positions.keys()]
  return scaleLinear([(times[0] ?? now) - unit, ...times], [offset - 2 * lead, ...xs]).clamp(true)
}

/** Returns the position of each time. */
function placeStops(stops: readonly Stop[], { unit, unitLength }: ElasticOptions): Map<number, number> {
  const positions = new Map<number, number>()
  const laneEnds = new Map<string, number>()
  let latest: { readonly t: number; readonly x: number } | undefined
  for (const { t, mark, after } of stops) {
    const halfWidth = (mark?.width ?? 0) / 2
    const x = Math.max(
      latest ? latest.x + unitLength * shorten((t - latest.t) / unit) : 0,
      mark ? (laneEnds.get(mark.lane) ?? Number.NEGATIVE_INFINITY) + MARK_GAP + halfWidth : 0,
      after ? (positions.get(after.t) ?? 0) + after.distance : 0,
    )
    if (mark) laneEnds.set(mark.lane, x + halfWidth)
    positions.set(t, x)
    latest = { t, x }
  }
  return positions
}

/** A wait of up to one unit keeps its length. A longer one keeps growing, but never reaches one and a half. */
function shorten(units: number): number {
  return units <= 1 ? units : 1.5 - 0.5 / (2 * units - 1)
}
