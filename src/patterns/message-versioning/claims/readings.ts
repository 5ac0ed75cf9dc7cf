// The outcome of each message that a consumer reads, for the claims, captions, chart and metrics.

import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { VersioningSettings } from '../parameters.ts'
import { consumerFields } from '../protocol/consumer.ts'
import { currencyOf, type Reading } from '../protocol/versions.ts'

/** `empty`: the consumer accepted a message that lacks a required field. `wrong`: it misread the currency. */
export type Outcome = 'read' | 'refused' | 'empty' | 'wrong'

/** A consumer that sees no currency assumes euros. */
export function outcomeOf({ taken, by }: Reading, settings: VersioningSettings): Outcome {
  if (taken === null) return 'refused'
  if (Object.values(taken).includes(null)) return 'empty'
  return (taken.currency ?? 'EUR') === currencyOf(by, settings) ? 'read' : 'wrong'
}

/** The reading that the event records, if any. */
export function readingIn(event: TraceEvent<TraceTypes>): Reading | null {
  return consumerFields.changedBy(event).last ?? null
}

export function seriesOf(read: Reading, settings: VersioningSettings): 'read' | 'refused' | 'wrong' {
  const outcome = outcomeOf(read, settings)
  return outcome === 'empty' ? 'wrong' : outcome
}
