// The picture of the clock variants. Each event shows its timestamp, which rides on the message that the event sends.
// The causal past and future of one event are shaded: the one that is selected, or else the latest.
// A note on that event shows the rule that gave it its Lamport timestamp, or the rule's limit.

import {
  type Form,
  type LaneArrow,
  type LaneEvent,
  type LaneRegion,
  label,
  lanes,
  linksBetweenLanes,
  messageColour,
  named,
  node,
  optional,
  type Part,
  type Picture,
  row,
  type Scene,
  type SceneProps,
  type SelectablePart,
  seriesColour,
  shownIf,
  toneColour,
} from '../../../drawing/kit.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { type ClockEvent, eventName, findEarlier, happenedBefore, seemOrdered } from '../claims/history.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { formatTimestamp, increment, merge, zeroVector } from '../protocol/timestamps.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { axisOf } from './axis.ts'
import { type Arrival, type RecentEvents, recentEventsFold, type ShownEvent } from './recentEvents.ts'

type Props = SceneProps<RecentEvents, ClockSettings, ClockTrace>

type Relation = 'reference' | 'past' | 'future' | 'concurrent'

const COLOURS: Readonly<Record<Relation, string>> = {
  reference: toneColour('trying'),
  past: toneColour('trying'),
  future: toneColour('good'),
  concurrent: seriesColour(0),
}

const TEXTS = {
  pastOf: (name: string): LocalizedText => ({ en: `Causal past of ${name}`, fr: `Passé causal de ${name}` }),
  future: { en: 'Causal future', fr: 'Futur causal' },
  noEvents: { en: 'No events yet', fr: 'Aucun événement pour l’instant' },
}

const DESCRIBED_EVENTS = 12

const partOf = (event: ClockEvent) => `event-${eventName(event)}`

const laneOf = ({ settings }: Props, { lane }: ClockEvent) => nodesOf(settings)[lane] as string

function referenceOf({ folded: { events }, selectedPart }: Props): ShownEvent | undefined {
  return events.find((event) => partOf(event) === selectedPart) ?? events.at(-1)
}

function relationOf(event: ClockEvent, reference: ClockEvent): Relation {
  if (event.position === reference.position) return 'reference'
  if (happenedBefore(event, reference)) return 'past'
  return happenedBefore(reference, event) ? 'future' : 'concurrent'
}

/** Shows how a receive event got its timestamp, unless the node has lost its disk. */
function explainReceipt({ folded, settings, variant }: Props, event: ClockEvent): LocalizedText | undefined {
  const { send, lane, timestamp, past } = event
  if (!send || variant === 'wallClock') return undefined
  const initial = variant === 'vector' ? zeroVector(past.length) : 0
  const own = folded.history.lanes[lane]?.get((past[lane] ?? 0) - 2)?.timestamp ?? initial
  const { mergeOnReceive } = settings
  if (String(increment(mergeOnReceive ? merge(own, send.timestamp) : own, lane)) !== String(timestamp)) return undefined
  const before = formatTimestamp(own, variant)
  const base = mergeOnReceive ? `max(${before}, ${formatTimestamp(send.timestamp, variant)})` : before
  if (variant !== 'vector') return { en: `${base} + 1`, fr: `${base} + 1` }
  return { en: `${base}, then +1 in position ${lane + 1}`, fr: `${base}, puis +1 en position ${lane + 1}` }
}

function describeViolation({ variant }: Props, event: ShownEvent): LocalizedText | undefined {
  if (!event.laterCause) return undefined
  const cause = eventName(event.laterCause)
  const timestamp = formatTimestamp(event.laterCause.timestamp, variant)
  return {
    en: `${cause} happened before ${eventName(event)}, but has the timestamp ${timestamp}`,
    fr: `${cause} précède ${eventName(event)}, mais porte l’estampille ${timestamp}`,
  }
}

const detailOf = (props: Props, event: ShownEvent) =>
  (describeViolation(props, event) ?? explainReceipt(props, event))?.[props.lang]

function describeConcurrency({ folded }: Props, event: ClockEvent): LocalizedText | undefined {
  const other = findEarlier(folded.history, event, seemOrdered)
  if (!other) return undefined
  const order = [Number(event.timestamp), Number(other.timestamp)].toSorted((a, b) => a - b).join(' < ')
  const name = eventName(other)
  return { en: `concurrent with ${name}, yet ${order}`, fr: `concurrent de ${name}, malgré ${order}` }
}

/** The note keeps away from the message that the event received, or else from the other lanes. */
function noteOf(props: Props, event: ClockEvent): LaneEvent['note'] {
  if (props.variant !== 'lamport') return undefined
  const { send, lane } = event
  const text = (send ? explainReceipt(props, event) : describeConcurrency(props, event))?.[props.lang]
  const isAbove = send ? send.lane > lane : lane === 0
  return text ? { text, side: isAbove ? 'above' : 'below' } : undefined
}

/** A send keeps its note while its receipt is the reference, if it is on an outer lane, where the note has room. */
function keepsNote(props: Props, { position, lane }: ClockEvent): boolean {
  return (lane === 0 || lane === nodesOf(props.settings).length - 1) && referenceOf(props)?.send?.position === position
}

function toLaneEvent(props: Props, event: ShownEvent, relation: Relation): LaneEvent {
  return {
    lane: laneOf(props, event),
    t: event.t,
    token: {
      key: partOf(event),
      shape: 'cell',
      text: formatTimestamp(event.timestamp, props.variant),
      // The claim does not check receive events.
      colour: event.laterCause && !event.send ? toneColour('bad') : COLOURS[relation],
      isHollow: relation === 'concurrent',
      detail: detailOf(props, event),
    },
    label: eventName(event),
    note: relation === 'reference' || keepsNote(props, event) ? noteOf(props, event) : undefined,
    isRinged: relation === 'reference',
    parts: [partOf(event)],
  }
}

function toArrow(props: Props, { id, t, to, send }: Arrival): LaneArrow {
  const receipt = props.folded.events.findLast((event) => event.id === id)
  const parts = receipt ? [partOf(send), partOf(receipt)] : [partOf(send)]
  return { key: `arrow ${id}`, from: laneOf(props, send), to, sent: send.t, arrived: receipt?.t ?? t, parts }
}

/** On each lane, the past ends at the last event that the reference knows of, and the future starts at the first that knows of it. */
function regionsAround(props: Props, reference: ClockEvent): LaneRegion[] {
  const { history, events } = props.folded
  const nodes = nodesOf(props.settings)
  const lastKnown = (lane: number) => history.lanes[lane]?.get((reference.past[lane] ?? 0) - 1)
  const firstToKnow = (lane: number) => events.find((event) => event.lane === lane && happenedBefore(reference, event))
  const past: LaneRegion = {
    id: 'past',
    tone: 'trying',
    to: (id) => lastKnown(nodes.indexOf(id))?.t ?? Number.NEGATIVE_INFINITY,
  }
  const future: LaneRegion = {
    id: 'future',
    tone: 'good',
    from: (id) => firstToKnow(nodes.indexOf(id))?.t ?? Number.POSITIVE_INFINITY,
  }
  return hasFuture(props, reference) ? [past, future] : [past]
}

const hasFuture = ({ folded }: Props, reference: ClockEvent) =>
  folded.events.some((event) => happenedBefore(reference, event))

function heading(props: Props, reference: ClockEvent | undefined): Part {
  const { lang } = props
  const past = reference ? TEXTS.pastOf(eventName(reference))[lang] : ''
  const future = named('future', label(TEXTS.future[lang], { hue: 'good' }))
  return row(
    [
      named('past', label(past, { hue: 'trying', longest: TEXTS.pastOf('W99')[lang], align: 'start' })),
      optional(shownIf(reference !== undefined && hasFuture(props, reference), future)),
    ],
    { gap: 'group' },
  )
}

function scene(props: Props & Form): Scene {
  const { folded, settings, variant, topology, isLow } = props
  const reference = referenceOf(props)
  const diagram = lanes({
    lanes: nodesOf(settings).map((id) => ({ id, header: node(id, { whenLow: { hasNoLabels: settings.nodes > 3 } }) })),
    axis: axisOf(settings),
    events: reference ? folded.events.map((event) => toLaneEvent(props, event, relationOf(event, reference))) : [],
    arrows: folded.arrivals.map((arrival) => toArrow(props, arrival)),
    regions: reference ? regionsAround(props, reference) : [],
    message: ({ id, message }: Flight<ClockTrace>) => ({
      key: `timestamp ${id}`,
      shape: 'cell',
      colour: messageColour('command'),
      text: formatTimestamp(message.timestamp, variant),
    }),
    ...(!isLow && { heading: heading(props, reference) }),
    hasLinks: true,
    hasNotes: variant === 'lamport',
  })
  const content = isLow ? row([heading(props, reference), diagram], { align: 'start' }) : diagram
  return { content, links: linksBetweenLanes(topology) }
}

/** Names an event, with its timestamp and its relation to the reference. */
function describeEvent(props: Props, event: ClockEvent, reference: ClockEvent): string {
  const { variant, nameOf, lang } = props
  const place = nameOf(laneOf(props, event))
  const timestamp = formatTimestamp(event.timestamp, variant)
  const other = eventName(reference)
  const relation = {
    reference: { en: '', fr: '' },
    past: { en: `, happened before ${other}`, fr: `, précède ${other}` },
    future: { en: `, happened after ${other}`, fr: `, suit ${other}` },
    concurrent: { en: `, concurrent with ${other}`, fr: `, concurrent de ${other}` },
  }[relationOf(event, reference)]
  const name = eventName(event)
  return (
    { en: `${name} on ${place}: ${timestamp}`, fr: `${name} sur ${place}\u202f: ${timestamp}` }[lang] + relation[lang]
  )
}

function selectableParts(props: Props): SelectablePart[] {
  const reference = referenceOf(props)
  if (!reference) return []
  return props.folded.events.map((event) => ({ id: partOf(event), label: describeEvent(props, event, reference) }))
}

function describe(props: Props): string {
  const reference = referenceOf(props)
  if (!reference) return TEXTS.noEvents[props.lang]
  return props.folded.events
    .slice(-DESCRIBED_EVENTS)
    .flatMap((event) => [describeEvent(props, event, reference), detailOf(props, event) ?? []].flat())
    .join('. ')
}

export const clockPicture: Picture<RecentEvents, ClockSettings, ClockTrace> = {
  fold: recentEventsFold,
  scene,
  describe,
  selectableParts,
}
