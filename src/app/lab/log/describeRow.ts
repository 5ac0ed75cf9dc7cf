// Describes a log row in a sentence. Extends the shared event descriptions with broadcasts, timers and context changes.

import { captionAt, type TimedCaption } from '../../../session/playback/captionFold.ts'
import type { Json } from '../../../sim/json.ts'
import type { EventLookup } from '../../../sim/replay/traceBuffer.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { startSentence } from '../../../text/grammar.ts'
import { fieldTitle, formatField } from '../../../view/patternStyles.ts'
import {
  describeEvent,
  describeSending,
  type NarrationContext,
  roleOf,
  wordingOf,
} from '../../display/narration/describeEvent.ts'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import { rowEvents } from './rows.ts'

/** Returns the sentence for the row that starts at event `id`, without a final full stop. */
export function describeRow(events: EventLookup, id: number, narrationContext: NarrationContext): string {
  const event = events.at(id) as TraceEvent
  const texts = narrationTexts[narrationContext.m.language]
  const { nameOf, sentenceNameOf } = wordingOf(narrationContext)
  switch (event.type) {
    case 'message.sent': {
      const recipients = rowEvents(events, id).map((sent) => (sent as typeof event).to)
      return describeSending(event, recipients, narrationContext)
    }
    case 'node.context':
      return texts.nodeValues(nameOf(event.node), describeChanges(events, id, event, narrationContext).join(', '))
    case 'timer.set':
      return startSentence(texts.timerSet(sentenceNameOf(event.node), event.timer, event.due))
    case 'timer.fired':
      return texts.timerFired(sentenceNameOf(event.node), event.timer)
    case 'timer.cancelled':
      return startSentence(texts.timerCancelled(sentenceNameOf(event.node), event.timer))
    default:
      return describeEvent(event, narrationContext) ?? ''
  }
}

/** Returns the caption that explains a row: one of its instant, about the node on which its event happened. */
export function captionOfRow(
  event: TraceEvent,
  captions: readonly TimedCaption[],
  { m }: NarrationContext,
): string | null {
  const caption = captionAt(captions, event.t)
  const actor = event.type === 'message.sent' ? event.from : 'node' in event ? event.node : undefined
  return caption?.t === event.t && caption.node === actor ? formatCaption(caption.says, m.language) : null
}

function describeChanges(
  events: EventLookup,
  id: number,
  event: NodeContext,
  narrationContext: NarrationContext,
): string[] {
  const { m, pattern } = narrationContext
  return Object.entries(event.changes).map(([field, value]) => {
    const role = roleOf(narrationContext, event.node)
    const format = (shown: Json) => formatField(pattern.roles[role], field, shown, m.language)
    const previous = findPreviousValue(events, id, event.node, field)
    const current = `${fieldTitle(pattern, role, field, m.language)} ${format(value)}`
    return previous === undefined ? current : `${current} ← ${format(previous)}`
  })
}

/** Limits the search for a field's previous value. Scanning a whole run for every row would be too slow. */
const MAX_LOOKBACK_EVENTS = 2000

function findPreviousValue(events: EventLookup, id: number, node: string, field: string): Json | undefined {
  for (let eventId = id - 1; eventId >= Math.max(0, id - MAX_LOOKBACK_EVENTS); eventId--) {
    const event = events.at(eventId)
    if (!event) return undefined
    if (!('node' in event) || event.node !== node) continue
    // A node loses its context when it crashes or leaves.
    if (event.type === 'node.crashed' || event.type === 'node.away') return undefined
    if (event.type === 'node.context' && field in event.changes) return event.changes[field]
  }
  return undefined
}

/** Returns the event's raw data fields, which the log searches in addition to the sentence. */
export function payloadOf(event: TraceEvent): { readonly [field: string]: Json } | null {
  if ('message' in event) return event.message
  if ('changes' in event) return event.changes
  if ('operation' in event) return event.operation
  if ('value' in event) return { value: event.value }
  return null
}
