import type { EventLookup } from '../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { describeEvent, describeSending, type NarrationContext } from './describeEvent.ts'
import { describeRecords } from './describeRecords.ts'
import { categoryOfLine } from './interventions.ts'
import { narrationTexts } from './texts.ts'

/** The maximum number of events to search backwards. */
const MAX_LOOKBACK = 200

/**
 * Describes the last of the first `count` events, skipping internal events such as timers, and those of `hidden` nodes.
 * A broadcast becomes one sentence that lists its recipients.
 */
export function describeLastEvent(
  events: EventLookup,
  count: number,
  context: NarrationContext,
  hidden: readonly string[] = [],
) {
  const end = Math.min(count, events.length)
  const start = Math.max(0, end - MAX_LOOKBACK)
  for (let index = end - 1; index >= start; index--) {
    const event = events.at(index)
    const text = event ? (describeRecords(events, index, context) ?? describeEvent(event, context)) : null
    if (!event || text === null || isInitialState(event) || involvesAny(event, hidden)) continue
    if (isUnsentRequest(events, index)) return { text: narrationTexts[context.m.language].notSent(text), t: event.t }
    if (event.type !== 'message.sent') return { text, t: event.t }
    const recipients: string[] = []
    for (let otherIndex = start; otherIndex < end; otherIndex++) {
      const sibling = events.at(otherIndex)
      const isSameSenderAndTime =
        sibling?.type === 'message.sent' && sibling.t === event.t && sibling.from === event.from
      if (isSameSenderAndTime && sibling.message.type === event.message.type && !hidden.includes(sibling.to))
        recipients.push(sibling.to)
    }
    return { text: describeSending(event, recipients, context), t: event.t }
  }
  return null
}

function involvesAny(event: TraceEvent, nodes: readonly string[]): boolean {
  const { node, client, from, to }: Partial<Record<'type' | 'node' | 'client' | 'from' | 'to', unknown>> = event
  return nodes.some((id) => [node, client, from, to].includes(id))
}

/** Every node reports its state when the run begins, so naming the last of them would say nothing. */
function isInitialState(event: TraceEvent): boolean {
  return event.type === 'node.state' && event.t === 0 && event.previous === null
}

/** True if the event is a user's request that started no operation, because its client was down. */
function isUnsentRequest(events: EventLookup, index: number): boolean {
  const request = events.at(index)
  if (request?.type !== 'intervention' || categoryOfLine(request.text) !== 'request') return false
  for (let later = index + 1; later < events.length; later++) {
    const event = events.at(later)
    if (event?.t !== request.t || event.type === 'intervention') break
    if (event.type === 'operation.invoked') return false
  }
  return true
}
