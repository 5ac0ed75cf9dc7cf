// The rules of a breaker within one state: what it does with a request, and when its results call for the next state.
import type { BreakerSettings } from '../../patterns/circuit-breaker/parameters.ts'
import type { Message } from '../../patterns/circuit-breaker/protocol/messages.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { TOLERANCE_US } from '../common/ruleMonitor.ts'

export type BreakerState = 'closed' | 'open' | 'halfOpen'

export interface Tally {
  /** The consecutive failures while closed, or the successful probes while half-open. */
  readonly streak: number
  /** The state that has to come next, once it is known, and when (µs). */
  readonly next: { readonly state: BreakerState; readonly at: number } | null
}

/** One stay in a state. */
export interface Phase {
  readonly state: BreakerState
  /** The calls sent in this phase that have no result yet. Only their results count. */
  readonly inFlight: readonly number[]
  readonly callsSent: number
  readonly tally: Tally
  /** What the tally would be if the calls of earlier phases counted too. It serves to recognize that mistake. */
  readonly naiveTally: Tally
}

export function startPhase(state: BreakerState, t: number, settings: BreakerSettings): Phase {
  const at = t + settings.waitDurationInOpenState * US_PER_MS
  const tally: Tally = { streak: 0, next: state === 'open' ? { state: 'halfOpen', at } : null }
  return { state, inFlight: [], callsSent: 0, tally, naiveTally: tally }
}

/** The phase that a correct breaker has reached at time `t` (µs). */
export function phaseDueAt(phase: Phase, t: number, settings: BreakerSettings): Phase {
  const { next } = phase.tally
  return next && t >= next.at ? phaseDueAt(startPhase(next.state, next.at, settings), t, settings) : phase
}

/** The type of the message that a correct breaker sends for a new request. */
export function expectedDecision({ state, callsSent }: Phase, settings: BreakerSettings): Message['type'] {
  if (state === 'closed') return 'request'
  return state === 'halfOpen' && callsSent < settings.permittedNumberOfCallsInHalfOpenState ? 'probe' : 'rejected'
}

export function addCall(phase: Phase, call: number): Phase {
  if (phase.state === 'open') return phase
  return { ...phase, inFlight: [...phase.inFlight, call], callsSent: phase.callsSent + 1 }
}

export function addResult(phase: Phase, call: number, hasFailed: boolean, t: number, settings: BreakerSettings): Phase {
  const count = (tally: Tally) => countResult(phase.state, tally, hasFailed, t, settings)
  return {
    ...phase,
    inFlight: phase.inFlight.filter((other) => other !== call),
    tally: phase.inFlight.includes(call) ? count(phase.tally) : phase.tally,
    naiveTally: count(phase.naiveTally),
  }
}

function countResult(
  state: BreakerState,
  tally: Tally,
  hasFailed: boolean,
  t: number,
  settings: BreakerSettings,
): Tally {
  // Only the naive tally counts results while open, where a failure restarts the open period.
  if (state === 'open') return hasFailed ? startPhase('open', t, settings).tally : tally
  if (tally.next) return tally
  const streak = tally.streak + 1
  if (state === 'closed') {
    if (!hasFailed) return { streak: 0, next: null }
    return { streak, next: streak >= settings.failureThreshold ? { state: 'open', at: t } : null }
  }
  if (hasFailed) return { streak, next: { state: 'open', at: t } }
  return { streak, next: streak >= settings.permittedNumberOfCallsInHalfOpenState ? { state: 'closed', at: t } : null }
}

/** Opening starts the open period, so it cannot wait. The other changes may wait for the next request. */
export function allowsChange({ next }: Tally, state: BreakerState, t: number): boolean {
  if (next?.state !== state || t < next.at - TOLERANCE_US) return false
  return state !== 'open' || t <= next.at + TOLERANCE_US
}

/** True if a request may still be handled in the current state at time `t` (µs). */
export function allowsStaying({ next }: Tally, t: number): boolean {
  return !next || t < next.at + (next.state === 'halfOpen' ? TOLERANCE_US : 0)
}
