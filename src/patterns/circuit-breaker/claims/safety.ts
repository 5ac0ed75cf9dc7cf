// The safety monitors. They apply a breaker's rules to the trace instead of trusting its counters: calls and failures
// are read from the messages, and operator actions from the interventions.
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { isSending, type TraceEvent, type TraceTypes } from '../../../sim/trace.ts'
import type { BreakerSettings } from '../parameters.ts'
import type { BreakerTrace } from '../protocol/trace.ts'
import { breakerState } from './history.ts'

/** The id of a call that is sent to the service, or duplicated on its way there; null for other events. */
function callSent(event: TraceEvent<BreakerTrace>): number | null {
  if (!isSending(event)) return null
  return event.to === 'service' ? event.message.call : null
}

const isRejection = (event: TraceEvent<BreakerTrace>) =>
  event.type === 'message.sent' && event.message.type === 'rejected'

export function isOperatorAction(event: TraceEvent<TraceTypes>): boolean {
  return event.type === 'intervention' && event.text.startsWith('do breaker ')
}

interface OpenState {
  /** The current wait: the id of the event that began it, and its end in µs. */
  readonly wait: { readonly opening: number; readonly until: number } | null
  /** The event id of the latest operator action, until a paused or slow breaker has handled it. */
  readonly operator: number | null
}

/** Checks that no call reaches the service during the wait or, if forced open, before the next operator action. */
export function noCallsWhileOpen(settings: BreakerSettings): Monitor<unknown> {
  const waitUs = settings.waitDurationInOpenState * US_PER_MS
  const monitor = safetyMonitor<OpenState, BreakerTrace>(
    { wait: null, operator: null },
    (state, event, id, reportViolation) => {
      if (state.wait && callSent(event) !== null && event.t < state.wait.until) reportViolation(state.wait.opening, id)
      if (isOperatorAction(event)) return { ...state, operator: id, wait: null }
      // A breaker that resumes may be handling an earlier action, with the latest one still queued.
      const operator = state.operator !== null && (event.cause ?? id) < state.operator ? state.operator : null
      switch (breakerState(event)) {
        case 'open':
          return { ...state, wait: { opening: id, until: event.t + waitUs } }
        case 'forcedOpen':
          return { ...state, operator, wait: { opening: id, until: Number.POSITIVE_INFINITY } }
        case 'forcedClosed':
          return { ...state, operator, wait: null }
        case 'closed':
          return state.operator !== null ? { ...state, operator, wait: null } : state
        default:
          return state
      }
    },
  )
  return exercisedBy(
    (event, { state: { wait } }) => wait !== null && event.t < wait.until && isRejection(event),
    monitor,
  )
}

/** The state is the event ids of the calls sent in the current half-open state, or null in any other state. */
export function probeLimit({ permittedNumberOfCallsInHalfOpenState: permitted }: BreakerSettings): Monitor<unknown> {
  const monitor = safetyMonitor<readonly number[] | null, BreakerTrace>(null, (sent, event, id, reportViolation) => {
    const entered = breakerState(event)
    if (entered) return entered === 'halfOpen' ? [] : null
    if (!sent || callSent(event) === null) return sent
    if (sent.length === permitted) reportViolation(...sent, id)
    return [...sent, id]
  })
  return exercisedBy((_, { state: sent }) => sent?.length === permitted, monitor)
}

/** The number of consecutive failures that must open a closed breaker, whatever came before them. */
function failuresThatTrip(variant: string, settings: BreakerSettings): number {
  const { failureThreshold, slidingWindowSize } = settings
  // A window full of failures is a rate of 100%.
  return variant === 'rate' || variant === 'adaptive' ? slidingWindowSize : failureThreshold
}

interface ProtectionState {
  /** The unanswered calls whose results count: those sent since the breaker last closed or an operator acted. */
  readonly counted: SortedMap<true>
  /** The latest consecutive failures. */
  readonly failures: readonly { readonly id: number; readonly t: number }[]
  /** The period in which the service must be protected: its cause, its end in µs, and the calls sent during it. */
  readonly protection: {
    readonly failures: readonly number[]
    readonly until: number
    readonly calls: readonly number[]
  } | null
}

const NO_FAILURES: ProtectionState = { counted: SortedMap.EMPTY, failures: [], protection: null }

/**
 * After enough consecutive failures, no more calls than the permitted probes reach the service during one wait. Tested once
 * the breaker rejects a call after a failure, since most breakers open before the failures are beyond doubt.
 */
export function protectsFailingService(settings: BreakerSettings, variant: string): Monitor<unknown> {
  const { permittedNumberOfCallsInHalfOpenState, waitDurationInOpenState, rollingWindow } = settings
  const failuresNeeded = failuresThatTrip(variant, settings)
  const permitted = variant === 'timed' ? 0 : permittedNumberOfCallsInHalfOpenState

  function afterFailure(state: ProtectionState, id: number, t: number): ProtectionState {
    if (state.protection) return state
    const failures = [...state.failures, { id, t }].slice(-failuresNeeded)
    const areTooFarApart = variant === 'count' && t - (failures[0]?.t ?? t) >= rollingWindow * US_PER_MS
    if (failures.length < failuresNeeded || areTooFarApart) return { ...state, failures }
    const until = t + waitDurationInOpenState * US_PER_MS
    return { ...state, failures: [], protection: { failures: failures.map((one) => one.id), until, calls: [] } }
  }

  function afterCall(state: ProtectionState, call: number, t: number, id: number): ProtectionState {
    const { protection } = state
    const counted = state.counted.set(call, true)
    return {
      ...state,
      counted,
      protection: protection && t < protection.until ? { ...protection, calls: [...protection.calls, id] } : null,
    }
  }

  function next(state: ProtectionState, event: TraceEvent<BreakerTrace>, id: number): ProtectionState {
    const call = callSent(event)
    if (call !== null) return afterCall(state, call, event.t, id)
    if (isOperatorAction(event)) return NO_FAILURES
    if (event.type === 'node.state' && breakerState(event) === 'closed') {
      // Only successful probes end the protection early. A restart or a fast clock says nothing about the service.
      if (event.previous === 'halfOpen') return NO_FAILURES
      return event.previous === 'crashed' ? state : { ...NO_FAILURES, protection: state.protection }
    }
    if (event.type !== 'message.sent' || event.to !== 'client' || isRejection(event)) return state
    const counted = state.counted.delete(event.message.call)
    if (counted === state.counted) return state
    if (event.message.type === 'error') return afterFailure({ ...state, counted }, id, event.t)
    return { ...state, counted, failures: [] }
  }

  const monitor = safetyMonitor<ProtectionState, BreakerTrace>(NO_FAILURES, (before, event, id, reportViolation) => {
    const state = next(before, event, id)
    const { failures = [], calls = [] } = state.protection ?? {}
    if (calls.length > permitted) reportViolation(...failures, ...calls)
    return state
  })
  return exercisedBy(
    (event, { state }) => isRejection(event) && (state.failures.length > 0 || !!state.protection),
    monitor,
  )
}
