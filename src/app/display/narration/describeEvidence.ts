// Describes the trace events that a claim gives as the evidence for its violation.

import type { EventLookup } from '../../../sim/replay/traceBuffer.ts'
import { startSentence } from '../../../text/grammar.ts'
import { fieldTitle, formatField } from '../../../view/patternStyles.ts'
import { describeEvent, type NarrationContext, namerOf, roleOf, stateTitle, wordingOf } from './describeEvent.ts'
import { describeRecords } from './describeRecords.ts'
import { narrationTexts } from './texts.ts'

/**
 * Describes the event with this id. Unlike `describeEvent`, it says what a disk record means, omits the previous state
 * from a state change, and describes changes to a node's fields.
 */
export function describeEvidence(events: EventLookup, id: number, context: NarrationContext): string | null {
  const event = events.at(id)
  if (!event) return null
  const { format, language } = context.m
  const texts = narrationTexts[language]
  const nameOf = namerOf(context)
  if (event.type === 'node.state')
    return texts.nodeValues(nameOf(event.node), stateTitle(context, event.node, event.state))
  if (event.type !== 'node.context') return describeRecords(events, id, context) ?? describeEvent(event, context)
  const phrase = context.pattern.describeChange?.(event.changes, context.topology)
  if (phrase) return startSentence(`${wordingOf(context).sentenceNameOf(event.node)} ${phrase[language]}`)
  const role = roleOf(context, event.node)
  const values = Object.entries(event.changes).map(
    ([field, value]) =>
      `${fieldTitle(context.pattern, role, field, language)} ${formatField(context.pattern.roles[role], field, value, language)}`,
  )
  return texts.nodeValues(nameOf(event.node), format.list(values))
}
