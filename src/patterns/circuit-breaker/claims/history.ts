// The one fold behind the picture, the captions and the metrics. Times are in µs.

import type { FieldsOf } from '../../../pattern-parts/node/shownFields.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { NodeContext, OperationCompleted, Outcome, TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { BreakerSettings } from '../parameters.ts'
import { breakerFields } from '../protocol/breaker.ts'
import { poolFields } from '../protocol/client.ts'
import type { Message } from '../protocol/messages.ts'
import type { BreakerTrace, FallbackCause } from '../protocol/trace.ts'

export interface History {
  /** The breaker's state, 'crashed' included, with the time at which it began and the state before it. */
  readonly state: string
  readonly since: number
  readonly previous: string
  /** The time spent in each state before `since`. */
  readonly timeIn: Counts
  /** The breaker's displayed fields. */
  readonly fields: Partial<FieldsOf<typeof breakerFields>>
  /** The sliding window: true for each success, among the latest calls that ended while the breaker was closed. */
  readonly results: readonly boolean[]
  /** The latest round of probes. `succeeded` is null while a probe is in flight. */
  readonly probes: readonly { readonly call: number; readonly succeeded: boolean | null }[]
  /** The completed calls, by `outcomeOf`. */
  readonly outcomes: Counts<CallOutcome>
  /** The messages that reached the service, by type. */
  readonly received: Counts<Message['type']>
  readonly sentWhileOpen: number
  readonly opens: number
  /** The late responses, including those that the breaker forgot in a crash. */
  readonly late: number
  readonly maxThreadsInUse: number | null
}

type Counts<Key extends string = string> = { readonly [K in Key]?: number }

type CallOutcome = Outcome | FallbackCause

function add<Key extends string>(counts: Counts<Key>, key: Key, amount = 1): Counts<Key> {
  return { ...counts, [key]: (counts[key] ?? 0) + amount }
}

export const isClosed = (state: string) => state === 'closed' || state === 'forcedClosed'
export const isOpen = (state: string) => state === 'open' || state === 'forcedOpen'

/** The breaker's new state, 'crashed' included; null for any other event. */
export function breakerState(event: TraceEvent<TraceTypes>): string | null {
  if (event.type === 'node.state' && event.node === 'breaker') return event.state
  return event.type === 'node.crashed' && event.node === 'breaker' ? 'crashed' : null
}

/** 'ok', 'unknown', or the reason for the fallback. */
export function outcomeOf({ outcome, value }: OperationCompleted<BreakerTrace>): CallOutcome {
  return value?.fallback ? value.why : outcome
}

export const timeInStates = ({ timeIn, state, since }: History, t: number) => add(timeIn, state, t - since)

/** The number of results kept for variants that have no sliding window. */
const DEFAULT_WINDOW_SIZE = 20

export function windowSizeOf(settings: BreakerSettings, variant: string): number {
  return variant === 'rate' || variant === 'adaptive' ? settings.slidingWindowSize : DEFAULT_WINDOW_SIZE
}

export function historyFold(settings: BreakerSettings, variant: string): TraceFold<History, BreakerTrace> {
  const window = windowSizeOf(settings, variant)
  return {
    start: {
      state: '',
      since: 0,
      previous: '',
      timeIn: {},
      fields: {},
      results: [],
      probes: [],
      outcomes: {},
      received: {},
      sentWhileOpen: 0,
      opens: 0,
      late: 0,
      maxThreadsInUse: null,
    },
    next: (history, event) => {
      const entered = breakerState(event)
      if (entered !== null) return afterTransition(history, entered, event.t)
      switch (event.type) {
        case 'node.context':
          return afterFieldChange(history, event)
        case 'message.sent':
          return event.from === 'breaker' ? afterBreakerMessage(history, event.message, event.t, window) : history
        case 'message.delivered':
          return event.to === 'service' ? { ...history, received: add(history.received, event.message.type) } : history
        case 'operation.completed':
          return { ...history, outcomes: add(history.outcomes, outcomeOf(event)) }
        default:
          return history
      }
    },
  }
}

function afterTransition(history: History, state: string, t: number): History {
  const { state: previous, results, probes, fields, opens } = history
  return {
    ...history,
    state,
    previous,
    since: t,
    timeIn: timeInStates(history, t),
    opens: opens + (state === 'open' ? 1 : 0),
    fields: state === 'crashed' ? { ...fields, late: 0 } : fields,
    results: isClosed(state) && !isClosed(previous) ? [] : results,
    probes: previous === 'halfOpen' ? probes : [],
  }
}

function afterFieldChange(history: History, event: NodeContext): History {
  if (event.node === 'client') {
    const { threadsInUse = 0 } = poolFields.changedBy(event)
    return { ...history, maxThreadsInUse: Math.max(history.maxThreadsInUse ?? 0, threadsInUse) }
  }
  if (event.node !== 'breaker') return history
  const fields = { ...history.fields, ...breakerFields.changedBy(event) }
  return { ...history, fields, late: history.late + (fields.late ?? 0) - (history.fields.late ?? 0) }
}

function afterBreakerMessage(history: History, { type, call }: Message, t: number, window: number): History {
  const { state, probes, results } = history
  if (type === 'rejected') return history
  if (type === 'request' || type === 'probe') {
    const sentWhileOpen = history.sentWhileOpen + (isOpen(state) ? 1 : 0)
    return { ...history, sentWhileOpen, probes: type === 'probe' ? [...probes, { call, succeeded: null }] : probes }
  }
  const succeeded = type === 'response'
  // The result that causes a transition is sent just after it, but belongs to the previous state.
  if (isClosed(t === history.since ? history.previous : state))
    return { ...history, results: [...results, succeeded].slice(-window) }
  return { ...history, probes: probes.map((probe) => (probe.call === call ? { call, succeeded } : probe)) }
}
