// Follows the request of one `ask` line through a trace, by way of causes, deliveries and timers. A message is the
// request's if it leads to its response. So is one that it causes while it is open, unless that one leads to the response
// of another request, or may be a node's own business.
import type { Intervention } from '../../../sim/intervention.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import { createForkDetector } from '../../../sim/replay/forkDetector.ts'
import { partitionPoint } from '../../../sim/replay/partitionPoint.ts'
import type { OperationSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { type EventLookup, eventAt, type Trace } from '../../../sim/replay/traceBuffer.ts'
import {
  isSending,
  type MessageDuplicated,
  type MessageSent,
  type TimerEnd,
  type TimerSet,
  type TraceEvent,
  type TransitEvent,
} from '../../../sim/trace.ts'

export type Ask = Extract<Intervention, { kind: 'ask' }>

/** It covers all that has been simulated, which is usually far beyond the playhead. */
export interface FollowedRequest {
  /** Set once its client has sent it. */
  readonly operation: OperationSnapshot | undefined
  /** True if its instant has been simulated, and its client was down. */
  readonly isRefused: boolean
  readonly isEndedByTimer: boolean
  /** The departure of each of its messages, then any delay or loss, by message id. */
  readonly messages: ReadonlyMap<number, readonly TransitEvent[]>
  /** The departures of the messages that have led to its response, latest first. */
  readonly way: readonly TransitEvent[]
}

/** A message that follows from the request. */
interface Hop {
  readonly id: number
  readonly previous: Hop | undefined
  readonly transits: [TransitEvent, ...TransitEvent[]]
  /** Whose response it has led to. */
  leadsTo?: 'own' | 'other'
}

/** How an event follows from the request: its latest message, and whether it is still surely about that request. */
interface Source {
  readonly hop: Hop | undefined
  readonly isCertain: boolean
}

interface Search {
  operation: OperationSnapshot | undefined
  isRefused: boolean
  isEndedByTimer: boolean
  readonly messages: Map<number, readonly TransitEvent[]>
  readonly way: TransitEvent[]
  /** By event id: the request's start, and the deliveries and fired timers that follow from it. */
  readonly causes: Map<number, Source>
  /** By message id. */
  readonly flights: Map<number, Source>
  /** By node and name, which several jobs can share. */
  readonly timers: Map<string, readonly { readonly source: Source; readonly due: number }[]>
  hopCount: number
  /** True if its first message has the request's id as its `call`, like those of the shared client. */
  isNamedByCall?: boolean
}

/** The halo of a request that is retried forever ends after this many messages. */
const MAX_HOPS = 500

const START: Source = { hop: undefined, isCertain: true }

function startSearch(): Search {
  const maps = { messages: new Map(), causes: new Map(), flights: new Map(), timers: new Map() }
  return { operation: undefined, isRefused: false, isEndedByTimer: false, way: [], hopCount: 0, ...maps }
}

/** Returns a function that reads each event of a trace once, unless a fork replaces it. */
export function createRequestFollower(line: Ask): (trace: Trace) => FollowedRequest {
  const text = printIntervention(line)
  const detectFork = createForkDetector()
  let search = startSearch()
  let nextId = 0

  return (trace) => {
    if (detectFork(trace) < nextId || !(search.operation || search.isRefused)) {
      search = startSearch()
      const hasBegun = (offset: number) => (trace.at(trace.start + offset) as TraceEvent).t >= line.at
      nextId = trace.start + partitionPoint(trace.length - trace.start, hasBegun)
    }
    for (; nextId >= trace.start && nextId < trace.length; nextId++) {
      const event = trace.at(nextId) as TraceEvent
      if (search.operation) read(search, search.operation, nextId, trace)
      else if (event.t > line.at) break
      else findStart(search, text, nextId, trace)
    }
    return search
  }
}

function findStart(search: Search, text: string, id: number, events: EventLookup): void {
  const event = events.at(id) as TraceEvent
  const isLine = (other: TraceEvent | undefined) => other?.type === 'intervention' && other.text === text
  // The line is refused, unless an operation follows from it.
  if (isLine(event)) search.isRefused = true
  if (event.type !== 'operation.invoked' || !isLine(eventAt(events, event.cause))) return
  search.operation = { id: event.id, client: event.client, operation: event.operation, invoked: event.t }
  search.isRefused = false
  search.causes.set(id, START)
}

function read(search: Search, operation: OperationSnapshot, id: number, events: EventLookup): void {
  const { causes, flights } = search
  const event = events.at(id) as TraceEvent
  const source = event.cause === undefined ? undefined : causes.get(event.cause)
  switch (event.type) {
    case 'message.sent':
      return recordSending(search, operation, event, source)
    case 'message.duplicated': {
      const original = flights.get(event.of)
      const hop = original?.hop?.id === event.of ? original.hop.previous : original?.hop
      return recordSending(search, operation, event, original && { ...original, hop })
    }
    case 'message.delayed':
    case 'message.dropped': {
      const hop = flights.get(event.id)?.hop
      if (hop?.id === event.id) hop.transits.push(event)
      return
    }
    case 'message.delivered': {
      const flight = flights.get(event.id)
      // Once the request has ended, a branch matters only until it has led to a response.
      if (flight && !(operation.completed && flight.hop?.leadsTo)) causes.set(id, flight)
      flights.delete(event.id)
      return
    }
    case 'timer.set':
    case 'timer.cancelled':
    case 'timer.fired':
      return recordTimer(search, operation, id, events, source)
    case 'operation.completed':
      if (event.id !== operation.id) return disown(search, source)
      search.operation = { ...operation, completed: { t: event.t, outcome: event.outcome, value: event.value } }
      search.isEndedByTimer = eventAt(events, event.cause)?.type === 'timer.fired'
      return source ? claim(search, source) : claimResponse(search, event.cause, events)
  }
}

function recordSending(
  search: Search,
  operation: OperationSnapshot,
  event: MessageSent | MessageDuplicated,
  cause: Source | undefined,
): void {
  const { call } = event.message
  if (cause) search.isNamedByCall ??= call === operation.id
  const isNamed = search.isNamedByCall && call !== undefined ? call === operation.id : undefined
  // The trace does not say what set the timers of a busy client, such as the one before a retry.
  const source = cause ?? (isNamed && event.from === operation.client ? START : undefined)
  if (!source) return
  const isOver = event.t > (operation.completed?.t ?? event.t) || search.hopCount >= MAX_HOPS
  const hop: Hop | undefined = isOver ? source.hop : { id: event.id, previous: source.hop, transits: [event] }
  const isCertain = !isOver && (isNamed ?? source.isCertain)
  if (!isOver) search.hopCount += 1
  search.flights.set(event.id, { hop, isCertain })
  if (hop && isCertain) search.messages.set(event.id, hop.transits)
}

function recordTimer(
  { timers, causes }: Search,
  { client }: OperationSnapshot,
  id: number,
  events: EventLookup,
  source: Source | undefined,
): void {
  const event = events.at(id) as TimerSet | TimerEnd
  if (!source && timers.size === 0) return
  const key = `${event.node} ${event.timer}`
  let running = timers.get(key) ?? []
  if (event.type === 'timer.set') running = source ? [...running, { source, due: event.due }] : running
  else if (event.type === 'timer.cancelled') running = []
  else {
    // One that fires late may have been set again for another reason.
    const fired = running.findLast(({ due }) => due <= event.t)
    running = running.filter(({ due }) => due > event.t)
    // A timer that starts again is a node's own rhythm, such as a heartbeat, or a worker that takes its next job.
    const isUncertain = fired && (fired.due < event.t || (event.node !== client && restartsItself(id, events)))
    if (fired) causes.set(id, isUncertain ? { ...fired.source, isCertain: false } : fired.source)
  }
  if (running.length > 0) timers.set(key, running)
  else timers.delete(key)
}

function restartsItself(firedId: number, events: EventLookup): boolean {
  const { t, timer } = events.at(firedId) as TimerEnd
  for (let id = firedId + 1; events.at(id)?.t === t; id++) {
    const event = events.at(id) as TraceEvent
    if (event.type === 'timer.set' && event.cause === firedId && event.timer === timer) return true
  }
  return false
}

function claim({ messages, way }: Search, source: Source): void {
  for (let hop = source.hop; hop; hop = hop.previous) {
    hop.leadsTo = 'own'
    messages.set(hop.id, hop.transits)
    way.push(hop.transits[0])
  }
}

function disown({ messages }: Search, source: Source | undefined): void {
  for (let hop = source?.hop; hop && !hop.leadsTo; hop = hop.previous) {
    hop.leadsTo = 'other'
    messages.delete(hop.id)
  }
}

/** A request that has waited in a queue is answered because another has ended. This walks back along its response. */
function claimResponse({ messages, way }: Search, deliveryId: number | undefined, events: EventLookup): void {
  const last = eventAt(events, deliveryId)
  if (last?.type !== 'message.delivered') return
  let wanted = last
  for (let id = deliveryId as number; id >= 0 && events.at(id); id--) {
    const event = events.at(id) as TraceEvent
    if (!isSending(event) || event.id !== wanted.id) continue
    messages.set(event.id, [event])
    way.push(event)
    const cause = eventAt(events, event.cause)
    const { call } = last.message
    if (cause?.type !== 'message.delivered' || call === undefined || cause.message.call !== call) return
    wanted = cause
  }
}
