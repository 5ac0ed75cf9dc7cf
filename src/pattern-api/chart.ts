// Charts: values measured over virtual time.

import type { TraceEvent, TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { MessageTone, Tone } from './role.ts'

/** One line or stacked layer of a chart. `title` is its legend entry. */
export interface Series {
  readonly id: string
  readonly title: LocalizedText
  readonly tone: Tone | MessageTone
}

/** A horizontal line that the values are compared with, such as a threshold or a capacity. */
export interface ReferenceLine {
  readonly title: LocalizedText
  readonly value: number
}

/**
 * Records a value at the time of the current trace event. The meaning depends on the chart's `kind`. For `level`, the
 * series takes `value` from now on (null for no value) and changes at the rate `perSecond`. For `count`, `value`
 * occurrences are added (1 by default). For `spread`, `value` is added as one sample.
 */
export type RecordValue = (series: string, value?: number | null, perSecond?: number) => void

/**
 * A pure fold over the trace, which must be cheap per event. A `level` chart is drawn as a line, a `count` chart as
 * stacked totals per time bucket, and a `spread` chart as the p50, p95 and p99 of its one series per bucket. The zoom
 * sets the bucket width.
 */
export interface Chart<State = unknown, T extends TraceTypes = TraceTypes> {
  readonly id: string
  readonly title: LocalizedText
  readonly kind: 'level' | 'count' | 'spread'
  /** Omit the unit for plain counts. */
  readonly unit?: 'ms' | '%'
  readonly series: readonly Series[]
  readonly bounds?: readonly ReferenceLine[]
  /** The page leaves the chart out of a run in which it records fewer values than this. */
  readonly minValues?: number
  readonly start: State
  /** Returns the next state without mutating the given one. `id` is the trace event's id. */
  next(state: State, event: TraceEvent<T>, record: RecordValue, id: number): State
}
