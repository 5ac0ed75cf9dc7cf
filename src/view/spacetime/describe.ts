// Text descriptions of the diagram, for tooltips and screen readers.
import { plainValue } from '../../sim/plainValue.ts'
import type { Message, TraceEvent } from '../../sim/trace.ts'
import { formatExactTime, formatInstant } from '../../text/axisTime.ts'
import { messageLabel } from '../../text/messageNames.ts'
import { lastIndexAt } from '../timeline/lanes/lanes.ts'
import { stateTitle } from '../timeline/lanes/laneTooltip.ts'
import type { TimeRange } from '../timeline/timeScale.ts'
import type { HighlightTarget } from './data/highlights.ts'
import { collectMessages, createMessageList } from './data/messageList.ts'
import type { DiagramConfig, DiagramData } from './diagramModel.ts'
import { laneOf } from './interaction/navigation.ts'

export interface DescribeContext {
  readonly config: DiagramConfig
  readonly data: DiagramData
  /** Returns a sentence about the event, without a full stop, or null if it is not worth describing. */
  describeEvent(event: TraceEvent): string | null
}

/** Returns the tooltip lines for a message, for the events of one instant on a lane, or for a lane's state at `t`. */
export function describeTarget(target: HighlightTarget, t: number, context: DescribeContext): readonly string[] {
  const { config, data } = context
  if (target.kind === 'message') return describeMessage(target.row, context)
  if (target.kind === 'event') return describeInstant(target.eventId, context)
  if (target.kind === 'link') return []
  const row = config.layout.rows[target.lane]
  const bands = row ? (data.lanes.bands[row.id] ?? []) : []
  const band = bands[lastIndexAt(bands, t)]
  const state = row && band ? stateTitle(row, band, config.lang, config.timelineTexts) : ''
  return [[row?.name, state].filter(Boolean).join(' · ')]
}

function describeMessage(row: number, { config, data }: DescribeContext): readonly string[] {
  const { index } = data
  const { texts, lang } = config
  const sendEvent = index.events.at(index.messages.sentBy[row] as number)
  const endEvent = index.events.at(index.messages.endedBy[row] as number)
  if (!sendEvent || !('due' in sendEvent) || !('message' in sendEvent)) return []
  const time = (t: number) => formatExactTime(t, lang)
  const label = messageLabel(config.patternStyles.messages, sendEvent.message.type, lang)
  const route = texts.message(label, nameOf(sendEvent.from, config), nameOf(sendEvent.to, config))
  const outcome =
    endEvent?.type === 'message.dropped'
      ? texts.lostAt(time(endEvent.t), texts.dropReasons[endEvent.reason])
      : endEvent
        ? texts.delivered(time(sendEvent.t), time(endEvent.t), time(endEvent.t - sendEvent.t))
        : texts.inFlight(time(sendEvent.t), time(index.messages.due[row] as number))
  const duplicateNote = index.messages.duplicate[row] === 1 ? [texts.duplicate] : []
  return [[route, ...duplicateNote].join(' · '), outcome, formatFields(sendEvent.message)].filter((line) => line !== '')
}

function nameOf(node: string, { layout }: DiagramConfig): string {
  return layout.rows.find(({ id }) => id === node)?.name ?? node
}

function formatFields({ type: _, ...fields }: Message): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name} ${typeof value === 'object' ? JSON.stringify(plainValue(value)) : value}`)
    .join(' · ')
}

const MAX_EVENT_LINES = 4

/** Describes an event and the later events that happen on the same lane at the same time. */
function describeInstant(eventId: number, context: DescribeContext): readonly string[] {
  const { index } = context.data
  const event = index.events.at(eventId)
  if (!event) return []
  const lines: string[] = []
  for (let nextId = eventId; nextId < index.events.length; nextId++) {
    const nextEvent = index.events.at(nextId) as TraceEvent
    if (nextEvent.t > event.t) break
    const description =
      laneOf(index, nextEvent) === laneOf(index, event) ? describeEventOrTimer(nextEvent, context) : null
    if (description !== null) lines.push(description)
  }
  const [first = '', ...rest] = lines.length > MAX_EVENT_LINES ? [...lines.slice(0, MAX_EVENT_LINES - 1), '…'] : lines
  return [`${formatExactTime(event.t, context.config.lang)} · ${first}`, ...rest]
}

/** Like `context.describeEvent`, but also describes timers that fire. */
export function describeEventOrTimer(event: TraceEvent, { config, describeEvent }: DescribeContext): string | null {
  return event.type === 'timer.fired'
    ? config.texts.timer(nameOf(event.node, config), event.timer)
    : describeEvent(event)
}

/**
 * Summarizes the visible range, one sentence per line: the range, the playhead, each node's states, the messages and
 * the interventions.
 */
export function describeView(view: TimeRange, playheadUs: number, context: DescribeContext): readonly string[] {
  const { config, data } = context
  const { texts, lang, layout } = config
  const to = view.from + view.span
  const nodes = layout.rows.map((row) => {
    const bands = data.lanes.bands[row.id] ?? []
    const visibleBands = bands.slice(
      Math.max(0, lastIndexAt(bands, view.from)),
      lastIndexAt(bands, Math.min(to, data.frontierUs)) + 1,
    )
    const states = visibleBands.slice(-MAX_STATES).map((band) => stateTitle(row, band, lang, config.timelineTexts))
    return states.length === 0
      ? ''
      : texts.states(row.name, (visibleBands.length > MAX_STATES ? ['…', ...states] : states).join(' → '))
  })
  const markers = config.markers.filter(({ from, to: end }) => from <= to && (end ?? from) >= view.from)
  const time = (t: number) => formatInstant(t, lang)
  return [
    texts.range(time(view.from), time(to)),
    texts.playhead(time(playheadUs)),
    ...nodes.filter((line) => line !== ''),
    describeMessageCounts(view, data, config),
    ...markers.map(({ text }) => `${text}.`),
  ]
}

/** The summary lists at most this many states per node, keeping the most recent. */
const MAX_STATES = 6

function describeMessageCounts(
  { from, span }: TimeRange,
  { index }: DiagramData,
  { texts, patternStyles, lang }: DiagramConfig,
): string {
  const { rows, count } = collectMessages(index, from, from + span, createMessageList())
  const counts = new Map<string, number>()
  let lost = 0
  for (let k = 0; k < count; k++) {
    const row = rows[k] as number
    const sendEvent = index.events.at(index.messages.sentBy[row] as number)
    const type = sendEvent && 'message' in sendEvent ? sendEvent.message.type : ''
    const label = messageLabel(patternStyles.messages, type, lang)
    counts.set(label, (counts.get(label) ?? 0) + 1)
    lost += index.messages.lost[row] as number
  }
  return texts.messageCounts([...counts], lost)
}
