// Computes the SVG paths of the lanes: one path per kind of band, however many bands there are. Bands narrower than a
// pixel are widened and merged with their neighbours. Notable states are painted over ordinary ones, so that a brief
// election stays visible in a long run.
import type { StateStyle, Tone } from '../../../pattern-api/role.ts'
import type { Recording } from '../../../sim/replay/recording.ts'
import { isSending } from '../../../sim/trace.ts'
import { textWidth } from '../../statechart/measureText.ts'
import { type TimeScale, xOf } from '../timeScale.ts'
import type { Band, Lanes, OperationBar } from './lanes.ts'
import { lastIndexAt } from './lanes.ts'

/** Determines a band's colour and texture. */
export type BandKind = Tone | 'paused' | 'crashed'

/** All band kinds, in painting order: later kinds are drawn over earlier ones. */
export const BAND_KINDS: readonly BandKind[] = [
  'neutral',
  'calm',
  'good',
  'waiting',
  'leading',
  'warning',
  'trying',
  'bad',
  'paused',
  'crashed',
]

/** The outcome of an operation, or 'open' while it is pending. */
export type OperationStatus = 'ok' | 'open' | 'unknown' | 'fail'

export const OPERATION_STATUSES: readonly OperationStatus[] = ['ok', 'open', 'unknown', 'fail']

/** A node's lane. A client's lane shows operations instead of states. */
export interface LaneRow {
  readonly id: string
  /** The node's display name. */
  readonly name: string
  readonly isClient: boolean
  readonly stateStyles: Readonly<Record<string, StateStyle>>
}

/** Lane `i` starts at y = `i * laneHeight` px. */
export interface LaneLayout {
  readonly rows: readonly LaneRow[]
  readonly laneHeight: number
  /** The band heights for notable and ordinary states. By default they are derived from `laneHeight`. */
  readonly heights?: { readonly thick: number; readonly thin: number }
}

/**
 * The ordinary kinds of band, which are drawn thin. All others are drawn thick, so that colour is never the only cue.
 */
export const THIN_KINDS: ReadonlySet<BandKind> = new Set<BandKind>(['neutral', 'calm', 'good', 'waiting'])

export function bandKindOf(row: LaneRow, band: Band): BandKind {
  // An 'away' band is never drawn (see `forEachVisibleBand`), so it has no kind of its own.
  const usesStateTone = band.status === 'up' || band.status === 'away'
  return usesStateTone ? (row.stateStyles[band.state]?.tone ?? 'neutral') : band.status
}

interface Interval {
  readonly from: number
  readonly to: number
}

/**
 * Merges touching intervals, widens each to at least one pixel, and drops those outside the plot. `list` is in px,
 * sorted by `from`.
 */
export function mergeIntervals(list: readonly Interval[], width: number): readonly Interval[] {
  const result: { from: number; to: number }[] = []
  for (const { from, to } of list) {
    const left = Math.max(from, -1)
    const right = Math.min(Math.max(to, from + 1), width + 1)
    if (right < 0 || left > width) continue
    const last = result.at(-1)
    if (last && left <= last.to + 0.25) last.to = Math.max(last.to, right)
    else result.push({ from: left, to: right })
  }
  return result
}

const round = (px: number) => Math.round(px * 10) / 10

function rectanglesPath(intervals: readonly Interval[], y: number, height: number): string {
  return intervals
    .map(({ from, to }) => `M${round(from)} ${round(y)}h${round(to - from)}v${round(height)}h${-round(to - from)}z`)
    .join('')
}

/** Returns one path per kind of band. The last band of each lane ends at `frontierUs`. */
export function bandPaths(
  lanes: Lanes,
  layout: LaneLayout,
  scale: TimeScale,
  frontierUs: number,
): Record<BandKind, string> {
  const { rows, laneHeight } = layout
  const { thick, thin } = layout.heights ?? { thick: thickBandHeight(laneHeight), thin: thinBandHeight(laneHeight) }
  const paths = Object.fromEntries(BAND_KINDS.map((kind) => [kind, ''])) as Record<BandKind, string>
  rows.forEach((row, index) => {
    const intervals = Object.fromEntries(BAND_KINDS.map((kind) => [kind, []])) as unknown as Record<
      BandKind,
      Interval[]
    >
    forEachVisibleBand(lanes, row, scale, frontierUs, (band, from, to) =>
      intervals[bandKindOf(row, band)].push({ from, to }),
    )
    for (const kind of BAND_KINDS) {
      const height = THIN_KINDS.has(kind) ? thin : thick
      paths[kind] += rectanglesPath(
        mergeIntervals(intervals[kind], scale.width),
        index * laneHeight + (laneHeight - height) / 2,
        height,
      )
    }
  })
  return paths
}

export interface BandTitle {
  readonly x: number
  readonly y: number
  readonly text: string
}

/** Returns a label for each thick band that is large enough to hold one. */
export function bandTitles(
  lanes: Lanes,
  { rows, laneHeight }: LaneLayout,
  scale: TimeScale,
  frontierUs: number,
  titleOf: (row: LaneRow, band: Band) => string,
): readonly BandTitle[] {
  if (laneHeight < 18) return []
  return rows.flatMap((row, index) => {
    const titles: BandTitle[] = []
    forEachVisibleBand(lanes, row, scale, frontierUs, (band, from, to) => {
      const kind = bandKindOf(row, band)
      const x = Math.max(from, 0) + 6
      if (THIN_KINDS.has(kind) || Math.min(to, scale.width) - x < 40) return
      const text = titleOf(row, band)
      if (Math.min(to, scale.width) - x > textWidth(text) + 8) titles.push({ x, y: (index + 0.5) * laneHeight, text })
    })
    return titles
  })
}

/**
 * Calls `visit` with each visible band of a lane and its x range in px. Skips periods when the node is away (not
 * part of the system), and periods when a client is up, because a client's lane then shows operations.
 */
export function forEachVisibleBand(
  lanes: Lanes,
  row: LaneRow,
  scale: TimeScale,
  frontierUs: number,
  visit: (band: Band, from: number, to: number) => void,
): void {
  const bands = lanes.bands[row.id] ?? []
  for (let i = Math.max(0, lastIndexAt(bands, scale.from)); i < bands.length; i++) {
    const band = bands[i] as Band
    if (band.t > scale.from + scale.span) break
    const end = bands[i + 1]?.t ?? frontierUs
    if (end <= band.t || band.status === 'away' || (row.isClient && band.status === 'up')) continue
    visit(band, xOf(scale, band.t), xOf(scale, end))
  }
}

export function thickBandHeight(laneHeight: number): number {
  return Math.min(laneHeight - 2, 18)
}

export function thinBandHeight(laneHeight: number): number {
  return Math.max(4, Math.round(thickBandHeight(laneHeight) * 0.5))
}

/** Returns one path per operation status. Pending operations end at `frontierUs`. */
export function operationPaths(
  lanes: Lanes,
  { rows, laneHeight }: LaneLayout,
  scale: TimeScale,
  frontierUs: number,
): Record<OperationStatus, string> {
  const paths: Record<OperationStatus, string> = { ok: '', open: '', unknown: '', fail: '' }
  rows.forEach((row, index) => {
    const intervals: Record<OperationStatus, Interval[]> = { ok: [], open: [], unknown: [], fail: [] }
    for (const bar of lanes.operations[row.id] ?? []) {
      const end = bar.end?.t ?? frontierUs
      if (bar.t > scale.from + scale.span) break
      if (end >= scale.from) intervals[statusOf(bar)].push({ from: xOf(scale, bar.t), to: xOf(scale, end) })
    }
    const height = thinBandHeight(laneHeight)
    for (const status of OPERATION_STATUSES) {
      const barHeight = status === 'fail' ? thickBandHeight(laneHeight) : height
      paths[status] += rectanglesPath(
        mergeIntervals(intervals[status], scale.width),
        index * laneHeight + (laneHeight - barHeight) / 2,
        barHeight,
      )
    }
  })
  return paths
}

function statusOf(bar: OperationBar): OperationStatus {
  return bar.end?.outcome ?? 'open'
}

export interface MessagePaths {
  readonly delivered: string
  readonly dropped: string
  /** From 0 to 1. The more messages there are, the fainter they are drawn. */
  readonly opacity: number
}

const NO_MESSAGE_PATHS: MessagePaths = { delivered: '', dropped: '', opacity: 0 }

/** Returns the messages as lines from lane to lane, or empty paths if there are too many to distinguish. */
export function messagePathsOf(recording: Recording, { rows, laneHeight }: LaneLayout, scale: TimeScale): MessagePaths {
  const maxMessages = scale.width / 3
  const first = recording.countAt(scale.from)
  const last = recording.countAt(scale.from + scale.span)
  // Avoid scanning a range with so many events that it almost certainly has too many messages.
  if (last - first > maxMessages * 12) return NO_MESSAGE_PATHS
  const messages = [...recording.snapshotAt(scale.from).flights.values()]
  for (let index = first; index < last; index++) {
    const event = recording.events.at(index)
    if (!event || !isSending(event)) continue
    const { id, from, to, message, t: sent, due } = event
    messages.push({ id, from, to, message, sent, due })
  }
  if (messages.length > maxMessages) return NO_MESSAGE_PATHS
  const laneCentres = new Map(rows.map((row, index) => [row.id, (index + 0.5) * laneHeight]))
  let delivered = ''
  let dropped = ''
  for (const { id, from, to, sent, due } of messages) {
    const outcome = recording.messageOutcome(id)
    const x1 = xOf(scale, sent)
    const x2 = xOf(scale, outcome?.t ?? due)
    const y1 = laneCentres.get(from)
    const y2 = laneCentres.get(to)
    if (y1 === undefined || y2 === undefined) continue
    if (outcome && outcome.reason !== null) dropped += lostMessagePath(x1, y1, x2, y2)
    else delivered += `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`
  }
  return { delivered, dropped, opacity: Math.min(1, 1.15 - messages.length / maxMessages) }
}

// Returns the path of a lost message, which stops halfway and ends in a small cross.
function lostMessagePath(x1: number, y1: number, x2: number, y2: number): string {
  const x = round((x1 + x2) / 2)
  const y = round((y1 + y2) / 2)
  return `M${round(x1)} ${round(y1)}L${x} ${y}M${x - 2} ${y - 2}l4 4m0 -4l-4 4`
}
