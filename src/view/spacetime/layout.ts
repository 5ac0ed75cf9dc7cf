// The layout of the space-time diagram: node names on the left, flags for interventions and violations above, lanes in
// the middle, and the time axis and legend below.
import type { Intervention } from '../../sim/intervention.ts'
import { endTime } from '../../sim/interventions/activeFaults.ts'
import { flightProgress } from '../../sim/replay/runSnapshot.ts'
import { textWidth } from '../statechart/measureText.ts'
import type { LaneRow } from '../timeline/lanes/lanePaths.ts'
import { type TimeScale, xOf } from '../timeline/timeScale.ts'
import type { TraceIndex } from './data/traceIndex.ts'

/** All lengths are in CSS pixels. */
export interface DiagramLayout {
  readonly width: number
  readonly height: number
  /** The top left corner of the plot, right of the names and below the flags. */
  readonly left: number
  readonly top: number
  /** The size of the visible part of the lanes. */
  readonly plotWidth: number
  readonly plotHeight: number
  /** The height of one lane. Together, the lanes may be taller than the plot. */
  readonly laneHeight: number
  readonly rows: readonly LaneRow[]
  readonly partitions: readonly PartitionSpan[]
  /** How many lines of state text fit below a node's name: 0, 1 or 2. */
  readonly stateLines: number
}

/**
 * A period (µs) during which the network is partitioned. `sides` gives the index of each lane's partition group, or -1
 * for a node that is in no group and can reach all others.
 */
export interface PartitionSpan {
  readonly from: number
  readonly to: number
  readonly sides: readonly number[]
}

/** Returns the periods during which the network is partitioned. */
export function partitionsOf(
  interventions: readonly Intervention[],
  rows: readonly LaneRow[],
  untilUs: number,
): readonly PartitionSpan[] {
  return interventions
    .filter((line) => line.kind === 'partition')
    .sort((a, b) => a.at - b.at)
    .map((partition) => ({
      from: partition.at,
      to: Math.min(endTime(partition, interventions), untilUs),
      sides: rows.map(({ id }) => partition.groups.findIndex((group) => group.includes(id))),
    }))
    .filter(({ from, to }) => from < to)
}

export const FLAGS_PX = 28
const REQUESTS_PX = 22
const AXIS_PX = 26
const LEGEND_PX = 24
/** The space for the buttons, right of the plot. */
const BUTTONS_PX = 48
const LANE_HEIGHT_PX = { min: 34, max: 132, oneStateLine: 44, twoStateLines: 66 }
/** The width of the column of node names. */
const GUTTER_PX = { padding: 20, min: 44, minWithState: 136, max: 190 }
/** The minimum width at which node states are shown below the names. */
const MIN_WIDTH_FOR_STATES_PX = 640

export function computeLayout(
  rows: readonly LaneRow[],
  partitions: readonly PartitionSpan[],
  width: number,
  height: number,
  hasRequestRow = false,
): DiagramLayout {
  const top = FLAGS_PX + (hasRequestRow ? REQUESTS_PX : 0)
  const plotHeight = Math.max(0, height - top - AXIS_PX - LEGEND_PX)
  const laneHeight = Math.min(
    Math.max(Math.floor(plotHeight / Math.max(rows.length, 1)), LANE_HEIGHT_PX.min),
    LANE_HEIGHT_PX.max,
  )
  const stateLines =
    width < MIN_WIDTH_FOR_STATES_PX || laneHeight < LANE_HEIGHT_PX.oneStateLine
      ? 0
      : laneHeight < LANE_HEIGHT_PX.twoStateLines
        ? 1
        : 2
  const nameWidth = Math.max(0, ...rows.map(({ name }) => textWidth(name) + GUTTER_PX.padding))
  const left = Math.min(Math.max(nameWidth, stateLines > 0 ? GUTTER_PX.minWithState : GUTTER_PX.min), GUTTER_PX.max)
  const plotWidth = Math.max(1, width - left - BUTTONS_PX)
  return { width, height, left, top, plotWidth, plotHeight, laneHeight, rows, partitions, stateLines }
}

/** Returns the y coordinate of a lane's centre, measured from the top of the first lane. */
export function laneCentreY({ laneHeight }: DiagramLayout, lane: number): number {
  return (lane + 0.5) * laneHeight
}

export function lanesHeight({ laneHeight, rows }: DiagramLayout): number {
  return laneHeight * rows.length
}

export function maxScroll(layout: DiagramLayout): number {
  return Math.max(0, lanesHeight(layout) - layout.plotHeight)
}

/** Returns the lane at `y`, measured from the top of the first lane, or -1. */
export function laneAt({ laneHeight, rows }: DiagramLayout, y: number): number {
  const lane = Math.floor(y / laneHeight)
  return lane >= 0 && lane < rows.length ? lane : -1
}

/**
 * Returns the heights in px of state bands, the coloured bars that show a node's state along its lane. Ordinary states
 * get thin bands and notable states thick bands, so that colour is never the only cue.
 */
export function bandHeights({ laneHeight }: DiagramLayout): { readonly thick: number; readonly thin: number } {
  return laneHeight < 40 ? { thick: 12, thin: 4 } : { thick: 14, thin: 5 }
}

/** Message lines start and end this far from a lane's centre, just outside a thin state band. */
const BAND_OFFSET_PX = 4

/** A line segment in px. It is mutable, so that one object can be reused for thousands of lines. */
export interface Line {
  x1: number
  y1: number
  x2: number
  y2: number
}

/**
 * Writes the coordinates of a message's line into `line`. A lost message ends where it was lost. Simplified: a message
 * that was delayed in flight is still drawn as a straight line.
 */
export function writeMessageLine(
  index: TraceIndex,
  row: number,
  layout: DiagramLayout,
  scale: TimeScale,
  line: Line,
): void {
  const { messages } = index
  const from = messages.from[row] as number
  const to = messages.to[row] as number
  const direction = Math.sign(to - from)
  line.x1 = xOf(scale, messages.sent[row] as number)
  line.y1 = laneCentreY(layout, from) + direction * BAND_OFFSET_PX
  line.x2 = xOf(scale, messages.end[row] as number)
  line.y2 = laneCentreY(layout, to) - direction * BAND_OFFSET_PX
  if (messages.lost[row] === 1) line.y2 = lossY(index, row, layout, line)
}

// Returns the y coordinate at which a lost message ends. A message that a partition drops halfway (see
// sim/kernel/network.ts) ends at the partition line, as it does on the stage.
function lossY({ events, messages }: TraceIndex, row: number, layout: DiagramLayout, { y1, y2 }: Line): number {
  const endEvent = events.at(messages.endedBy[row] as number)
  const end = messages.end[row] as number
  const progress = flightProgress({ sent: messages.sent[row] as number, due: messages.due[row] as number }, end)
  const isPartitioned = endEvent?.type === 'message.dropped' && endEvent.reason === 'partition'
  if (isPartitioned && Math.abs(progress - 0.5) < 0.001) {
    const boundary = findPartitionBoundary(layout, messages.from[row] as number, messages.to[row] as number, end)
    if (boundary !== null) return boundary * layout.laneHeight
  }
  return y1 + (y2 - y1) * progress
}

/** Returns the first partition line between two lanes at `t` µs, as the index of the lane below it, or null. */
function findPartitionBoundary({ partitions }: DiagramLayout, from: number, to: number, t: number): number | null {
  const sides = partitions.find((span) => t >= span.from && t < span.to)?.sides ?? []
  const direction = Math.sign(to - from)
  for (let lane = from; lane !== to; lane += direction) {
    if (areSeparated(sides, lane, lane + direction)) return direction === 1 ? lane + 1 : lane
  }
  return null
}

/** Returns true if the partition puts the two lanes on different sides. */
export function areSeparated(sides: readonly number[], laneA: number, laneB: number): boolean {
  const a = sides[laneA] ?? -1
  const b = sides[laneB] ?? -1
  return a >= 0 && b >= 0 && a !== b
}
