// The liveness monitor: once all faults are over, every accepted saga ends in time or is handed to an operator.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Monitor } from '../../../sim/claim.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Violation } from '../../../sim/violation.ts'
import type { SagaSettings } from '../parameters.ts'
import { stepsOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import { isStatusMessage, newlyStuck, type StuckSagas, trackStuckSagas } from './history.ts'

interface State {
  /** When the wait for each outstanding saga began, oldest first. */
  readonly waits: SortedMap<EventRef>
  /** By saga: its key in `waits`, or why it has none. An ended saga stays ended even if its first step is repeated. */
  readonly sagas: SortedMap<number | 'ended' | 'stuck'>
  readonly stuck: StuckSagas
}

/** The time allowed for the work that piled up during the faults (ms). */
const BACKLOG_MS = 1500

/** An upper bound on the duration of a saga without faults (ms): every step, every compensation and two retries. */
function maxDurationMs(settings: SagaSettings, variant: string): number {
  const { retryDelay, attempts, serviceTime, errorRate } = settings
  const roundTripMs = 2 * maxLatencyMs(settings)
  const replyMs = roundTripMs + serviceTime + 5
  const publishMs = variant === 'choreography' ? roundTripMs + 30 : 0
  const errorsMs = errorRate > 0 ? attempts * Math.max(retryDelay, replyMs) : 0
  return 2 * retryDelay + (2 * stepsOf(settings).length + 1) * (replyMs + publishMs + errorsMs) + BACKLOG_MS
}

const waitsFold: TraceFold<State, SagaTrace> = {
  start: { waits: SortedMap.EMPTY, sagas: SortedMap.EMPTY, stuck: {} },
  next,
}

/** The saga that has been outstanding for the longest. */
export function findOldestSaga({ fold }: Violation): number | undefined {
  const { waits, sagas } = fold(waitsFold)
  const oldest = waits.first()?.key
  return [...sagas].find(([, key]) => key === oldest)?.[0]
}

export function sagaEnds(settings: SagaSettings, variant: string): Monitor<unknown> {
  return finishesInTime<State>({
    ...waitsFold,
    outstanding: ({ waits }) => waits,
    withinMs: maxDurationMs(settings, variant),
    // Operator actions are part of the saga, no node reads the time of day, and duplicates delay nothing.
    ignoredFaults: { harmless: ['do', 'skew', 'duplicate'], observers: ['client', 'reader'] },
  })
}

function next(state: State, event: TraceEvent<SagaTrace>, id: number): State {
  if (isStatusMessage(event)) {
    const { type, saga } = event.message
    if (type === 'result') return stopWaiting(state, saga, 'ended')
    return state.sagas.has(saga) ? state : startWaiting(state, saga, { t: event.t, id })
  }
  const stuck = trackStuckSagas(state.stuck, event)
  if (stuck === state.stuck) return state
  let after = { ...state, stuck }
  for (const saga of newlyStuck(state.stuck, stuck)) after = stopWaiting(after, saga, 'stuck')
  // The time limit restarts when an operator resumes a saga.
  const resumed = newlyStuck(stuck, state.stuck).filter((saga) => state.sagas.get(saga) === 'stuck')
  for (const saga of resumed) after = startWaiting(after, saga, { t: event.t, id })
  return after
}

function stopWaiting(state: State, saga: number, reason: 'ended' | 'stuck'): State {
  const key = state.sagas.get(saga)
  if (key === 'ended') return state
  const waits = typeof key === 'number' ? state.waits.delete(key) : state.waits
  return { ...state, waits, sagas: state.sagas.set(saga, reason) }
}

function startWaiting(state: State, saga: number, since: EventRef): State {
  const waits = state.waits.push(since)
  return { ...state, waits, sagas: state.sagas.set(saga, waits.last()?.key ?? 0) }
}
