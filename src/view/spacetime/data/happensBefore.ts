// Lamport's happens-before relation (1978) on the trace: each node's events in their own order, and each send before
// its delivery.

import { isSending } from '../../../sim/trace.ts'
import { firstAbove } from './columns.ts'
import { nodeOf, rowOf, type TraceIndex } from './traceIndex.ts'

/**
 * For each lane, the id of the last event in a causal past (-1 if none), or of the first event in a causal future
 * (Infinity if none).
 */
export type ConeBoundary = Float64Array

const NO_PAST = -1
const NO_FUTURE = Number.POSITIVE_INFINITY

/** The causal past and future of an event. Both include the event itself. */
export interface CausalCones {
  readonly past: ConeBoundary
  readonly future: ConeBoundary
}

/** Returns the boundary of an event's causal past, looking back no further than `fromUs`. */
export function pastOf(index: TraceIndex, startId: number, fromUs: number): ConeBoundary {
  const { events, messages, lanes } = index
  const boundary = new Float64Array(lanes.length).fill(NO_PAST)
  const stack: number[] = [startId]
  while (stack.length > 0) {
    const eventId = stack.pop() as number
    const lane = laneOf(index, eventId)
    if (lane < 0 || eventId <= (boundary[lane] as number)) continue
    const previousBoundary = boundary[lane] as number
    boundary[lane] = eventId
    const laneEvents = lanes[lane] as (typeof lanes)[number]
    for (let i = positionInLane(laneEvents, eventId); i >= 0; i--) {
      const earlierId = laneEvents.eventIds[i] as number
      const event = events.at(earlierId)
      if (!event || earlierId <= previousBoundary || event.t < fromUs) break
      if (event.type === 'message.delivered') stack.push(messages.sentBy[rowOf(index, event.id)] ?? -1)
    }
  }
  return boundary
}

/** Returns the boundary of an event's causal future, looking ahead no further than `toUs`. */
export function futureOf(index: TraceIndex, startId: number, toUs: number): ConeBoundary {
  const { events, messages, lanes } = index
  const boundary = new Float64Array(lanes.length).fill(NO_FUTURE)
  const stack: number[] = [startId]
  while (stack.length > 0) {
    const eventId = stack.pop() as number
    const lane = laneOf(index, eventId)
    if (lane < 0 || eventId >= (boundary[lane] as number)) continue
    const previousBoundary = boundary[lane] as number
    boundary[lane] = eventId
    const laneEvents = lanes[lane] as (typeof lanes)[number]
    for (let i = positionInLane(laneEvents, eventId); i < laneEvents.count; i++) {
      const laterId = laneEvents.eventIds[i] as number
      const event = events.at(laterId)
      if (!event || laterId >= previousBoundary || event.t > toUs) break
      const isSent = isSending(event)
      const row = isSent ? rowOf(index, event.id) : -1
      // A message still in flight pushes -1, which has no lane and is skipped.
      if (isSent && messages.lost[row] === 0) stack.push(messages.endedBy[row] ?? -1)
    }
  }
  return boundary
}

function laneOf(index: TraceIndex, eventId: number): number {
  const event = index.events.at(eventId)
  const node = event ? nodeOf(event) : null
  return node === null ? -1 : index.laneOf(node)
}

function positionInLane(laneEvents: TraceIndex['lanes'][number], eventId: number): number {
  return firstAbove(laneEvents.eventIds, laneEvents.count, eventId) - 1
}

/**
 * A message is in an event's past if it was delivered in that event's causal past, and in its future if it was sent in
 * its causal future. Every other message counts as concurrent.
 */
export type CausalRelation = 'past' | 'future' | 'concurrent'

export function relationOf({ messages }: TraceIndex, { past, future }: CausalCones, row: number): CausalRelation {
  const sendId = messages.sentBy[row] as number
  const endId = messages.endedBy[row] as number
  const arrived = endId >= 0 && messages.lost[row] === 0
  if (arrived && endId <= (past[messages.to[row] as number] as number)) return 'past'
  return sendId >= (future[messages.from[row] as number] as number) ? 'future' : 'concurrent'
}

/**
 * Returns the id of an event's direct cause: the send for a delivery or loss, and otherwise the cause recorded in the
 * trace.
 */
export function causeOf(index: TraceIndex, eventId: number): number | null {
  const { events, messages } = index
  const event = events.at(eventId)
  if (event?.type === 'message.delivered' || event?.type === 'message.dropped')
    return messages.sentBy[rowOf(index, event.id)] ?? null
  return event?.cause ?? null
}

/**
 * Returns the ids of an event's direct effects: the delivery or loss for a send, and otherwise the events up to `toUs`
 * that name it as their cause.
 */
export function effectsOf(index: TraceIndex, eventId: number, toUs: number): readonly number[] {
  const { events, messages } = index
  const event = events.at(eventId)
  if (event && isSending(event)) {
    const endId = messages.endedBy[rowOf(index, event.id)] ?? -1
    return endId < 0 ? [] : [endId]
  }
  const effects: number[] = []
  for (let laterId = eventId + 1; laterId < events.length && laterId <= eventId + MAX_EFFECT_DISTANCE; laterId++) {
    const laterEvent = events.at(laterId)
    if (!laterEvent || laterEvent.t > toUs) break
    if (laterEvent.cause === eventId) effects.push(laterId)
  }
  return effects
}

/**
 * The search for an event's effects stops after this many trace events. Effects follow their cause either immediately
 * or after a disk delay, so they are expected to be close to it.
 */
const MAX_EFFECT_DISTANCE = 20_000
