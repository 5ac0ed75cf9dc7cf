// Places the contents of a diagram of lanes along its time axis, and the labels that do not fit in a bar.
import { extent, max } from 'd3-array'
import type { Labelled, LanesDiagram } from '../../sim/violation.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import { textWidthOf } from '../canvas/primitives.ts'
import { SPACE } from '../canvas/style.ts'
import { type DiagramOptions, wrapNote } from './diagramParts.ts'
import { labelIn, tagWidthOf } from './label.ts'
import { createTimeScale } from './timeScale.ts'

const NAME_WIDTH = 84
const BAR_MIN_WIDTH = 6
/** A message that is no wider than this (px) has its label beside it, and any other on top of it. */
const STEEP_WIDTH = 56
const NEVER = Number.POSITIVE_INFINITY

export interface Extent {
  readonly left: number
  readonly right: number
}

/** One line of a label. It goes in the gap above its `lane`, or below the last lane if it has none. */
export interface Note extends Extent {
  readonly lane: number | null
  readonly text: string
  readonly isWrong: boolean | undefined
}

export function layOutLanes(diagram: LanesDiagram, { width, lang, nameOf }: DiagramOptions) {
  const { bars: allBars = [], arrows = [], line } = diagram
  const ends = arrows.flatMap(({ from, to }) => [from, to])
  const instantBars = allBars.flatMap((bar) => (bar.from === bar.to ? { ...bar, t: bar.from } : []))
  const instants = [...instantBars, ...(diagram.points ?? [])]
  const nodes = [...new Set([...allBars.map(({ node }) => node), ...ends, ...instants.map(({ node }) => node)])]
  const names = nodes.map((node) => wrapNote(nameOf(node), NAME_WIDTH))
  const left = (max(names.flat(), (name) => textWidthOf(name, 'note')) ?? 0) + SPACE.box
  const periods = allBars
    .filter(({ from, to }) => from !== to)
    .map((bar) => {
      const tag = { text: labelIn(lang, bar), isWrong: bar.isWrong, style: 'note' } as const
      // A tight label in its bar reads better than one above it.
      return { ...bar, tag, to: bar.to ?? NEVER, width: tagWidthOf(tag) - SPACE.box }
    })
  const times = [
    ...periods.flatMap(({ from, to }) => [from, to]),
    ...arrows.flatMap(({ sentAt, arrivedAt }) => [sentAt, arrivedAt ?? NEVER]),
    ...[...instants, ...(line ? [line] : [])].map(({ t }) => t),
  ]
  const xOf = createTimeScale(times, periods, left + SPACE.box, width - SPACE.box)

  /** The label is centred on `x`, or stands `beside` it by that many px, on the right if there is room. */
  function createNotes(item: Labelled, lane: Note['lane'], x: number, beside?: number): Note[] {
    return wrapNote(labelIn(lang, item), width - left).map((text) => {
      const textWidth = textWidthOf(text, 'note')
      const shift = beside === undefined ? 0 : beside + textWidth / 2
      const centre = x + shift + textWidth / 2 <= width ? x + shift : x - shift
      const start = Math.max(left, Math.min(centre - textWidth / 2, width - textWidth))
      return { lane, text, isWrong: item.isWrong, left: start, right: start + textWidth }
    })
  }

  const bars = periods.map((bar) => {
    const start = xOf(bar.from)
    const end = Math.max(xOf(bar.to), start + BAR_MIN_WIDTH)
    const lane = nodes.indexOf(bar.node)
    const notes = end - start >= bar.width ? [] : createNotes(bar, lane, (start + end) / 2)
    return { lane, left: start, right: end, notes, tag: notes.length > 0 ? { ...bar.tag, text: '' } : bar.tag }
  })
  const points = instants.map((point) => {
    const lane = nodes.indexOf(point.node)
    return { lane, x: xOf(point.t), isWrong: point.isWrong, notes: createNotes(point, lane, xOf(point.t)) }
  })
  const messages = arrows.map((arrow) => {
    const start = xOf(arrow.sentAt)
    const end = arrow.arrivedAt === null ? Math.min(start + SPACE.group, xOf(NEVER)) : xOf(arrow.arrivedAt)
    const [fromLane, toLane] = [nodes.indexOf(arrow.from), nodes.indexOf(arrow.to)]
    // The label is where the message crosses the first gap on its way.
    const widthInGap = (end - start) / (Math.abs(toLane - fromLane) || 1)
    const beside = widthInGap <= STEEP_WIDTH ? widthInGap / 4 + SPACE.box : undefined
    const notes = createNotes(arrow, toLane > fromLane ? fromLane + 1 : fromLane, start + widthInGap / 2, beside)
    return { start, end, fromLane, toLane, notes, isWrong: arrow.isWrong, isDelivered: arrow.arrivedAt !== null }
  })
  const limits = new Set(extent(times.filter(Number.isFinite)) as [number, number])
  return {
    left,
    names,
    bars,
    points,
    messages,
    line: line && { x: xOf(line.t), notes: createNotes(line, null, xOf(line.t)) },
    ticks: [...limits].flatMap((t) => createNotes({ label: formatClockSeconds(t) }, null, xOf(t))),
  }
}
