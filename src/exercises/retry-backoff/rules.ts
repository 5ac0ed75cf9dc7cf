// The rules of a retrying client, as monitors of its attempts and of the outcomes that it reports.
import type { RetrySettings } from '../../patterns/retry/parameters.ts'
import type { RetryTrace } from '../../patterns/retry/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { OperationCompleted, Outcome, TraceEvent } from '../../sim/trace.ts'
import { deadlineMonitor, dueAfter, ruleMonitor, TOLERANCE_US } from '../common/ruleMonitor.ts'
import {
  type ClientModel,
  clientFold,
  fullBackoffMs,
  hasTimedOut,
  isAttempt,
  isSettled,
  type PendingRequest,
  RETRY_COST,
} from './clientModel.ts'

/** A retry that comes within this many uncapped backoffs is reported as a wrong delay, rather than as a stuck request. */
const STUCK_AFTER_BACKOFFS = 3

const isCompletion = (event: TraceEvent<RetryTrace>): event is OperationCompleted<RetryTrace> =>
  event.type === 'operation.completed'

const mayRetry = ({ maxAttempts }: RetrySettings, request: PendingRequest) =>
  request.attempts > 0 && request.attempts < maxAttempts && !isSettled(request)

const hasEnded = ({ end }: PendingRequest, t: number) => t >= end.t - TOLERANCE_US

/** What the client does next about a request that it has already sent. */
interface Step {
  readonly t: number
  readonly action: 'retry' | Outcome
  readonly request: PendingRequest
  readonly model: ClientModel
}

function stepRule(isAllowed: (step: Step, settings: RetrySettings) => boolean | null) {
  const isStep = (event: TraceEvent<RetryTrace>) => isAttempt(event) || isCompletion(event)
  return (settings: RetrySettings) =>
    ruleMonitor(clientFold(settings), isStep, (event, model) => {
      const request = model.pending.get(isCompletion(event) ? event.id : event.message.call)
      if (!request || request.attempts === 0) return null
      return isAllowed({ t: event.t, action: isCompletion(event) ? event.outcome : 'retry', request, model }, settings)
    })
}

const givesUp = ({ action }: Step) => action === 'fail' || action === 'unknown'

/** Requires the client to act immediately on the requests that `isDue` selects. */
function actsImmediately(isDue: (request: PendingRequest) => boolean, isMeaningful = (_: ClientModel) => true) {
  return (settings: RetrySettings) =>
    deadlineMonitor(
      clientFold(settings),
      (_, model) => isMeaningful(model) && model.pending.values().some(isDue),
      ({ pending }) =>
        pending
          .values()
          .filter(isDue)
          .map(({ end }) => dueAfter(end)),
    )
}

export const completesOnResponse = actsImmediately(({ ending }) => ending === 'response')

/** A client that never retries shows nothing by giving up. */
export const stopsOnPermanentError = actsImmediately(
  ({ ending }) => ending === 'permanent',
  ({ retries }) => retries > 0,
)

/** A request that is completed without any attempt was not sent either. */
export function sendsImmediately() {
  const fold: TraceFold<readonly (EventRef & { readonly call: number })[], RetryTrace> = {
    start: [],
    next: (unsent, event, id) => {
      if (event.type === 'operation.invoked') return [...unsent, { id, t: event.t, call: event.id }]
      return isAttempt(event) ? unsent.filter(({ call }) => call !== event.message.call) : unsent
    },
  }
  return deadlineMonitor(fold, isAttempt, (unsent) => unsent.map((invocation) => dueAfter(invocation)))
}

export const makesProgress = (settings: RetrySettings) =>
  deadlineMonitor(clientFold(settings), isCompletion, ({ pending }) =>
    pending
      .values()
      .filter((request) => request.attempts > 0 && !isSettled(request))
      .map((request) => {
        const uncappedMs = fullBackoffMs({ ...settings, backoffCap: Number.POSITIVE_INFINITY }, request)
        return dueAfter(request.end, STUCK_AFTER_BACKOFFS * uncappedMs)
      }),
  )

function waitsLongEnough({ t, action, request }: Step, settings: RetrySettings): boolean | null {
  if (action !== 'retry' || isSettled(request) || !hasEnded(request, t)) return null
  return t - request.end.t >= (fullBackoffMs(settings, request) * US_PER_MS) / 2 - TOLERANCE_US
}

/** An answer may wait for the backoff before it looks at its limits, and give up only then. */
function actsSoonEnough({ t, request }: Step, settings: RetrySettings): boolean | null {
  return isSettled(request) ? null : t <= dueAfter(request.end, fullBackoffMs(settings, request)).due
}

/** If so, a wrong delay is blamed on the timeout rather than on the backoff. */
const hasMissedTimeout = ({ request }: Step) => request.ending === 'timeout' && !request.hasTimerFired

export const backsOff = stepRule((step, settings) => (hasMissedTimeout(step) ? null : waitsLongEnough(step, settings)))

export const limitsDelay = stepRule((step, settings) =>
  hasMissedTimeout(step) ? null : actsSoonEnough(step, settings),
)

export const waitsForFailure = stepRule((step, settings) => {
  if (step.action === 'ok') return null
  if (!hasEnded(step.request, step.t)) return false
  if (!hasMissedTimeout(step)) return true
  return waitsLongEnough(step, settings) !== false && actsSoonEnough(step, settings)
})

/**
 * For a request that is given up although it has attempts left, returns the least budget that the client can have. It
 * may already have paid for the retries that it is about to send.
 */
function budgetWhenGivingUp(step: Step, settings: RetrySettings): number | null {
  const { t, request, model } = step
  if (!givesUp(step) || !hasEnded(request, t) || !mayRetry(settings, request)) return null
  const backingOff = model.pending
    .values()
    .filter((other) => other !== request && hasEnded(other, t) && !isSettled(other))
  return model.budget - model.forfeited - backingOff.length * RETRY_COST
}

/** An answer that adds up fractions can fall just short of a whole token, unless they are exact in binary. */
const paysForRetry = (budget: number, { retryPercent }: RetrySettings) =>
  retryPercent % 25 === 0 ? budget >= RETRY_COST : budget > RETRY_COST

/** Until the reserve may be spent, giving up too early is a mistake about retries rather than about the budget. */
const hasReserve = ({ retries, pending }: ClientModel, { retryReserve }: RetrySettings) =>
  retries + pending.size < retryReserve

export const retriesWhenAllowed = stepRule((step, settings) => {
  if (step.action === 'retry') return true
  const budget = budgetWhenGivingUp(step, settings)
  return budget !== null && paysForRetry(budget, settings) && hasReserve(step.model, settings) ? false : null
})

/** It judges a client only where it has retried before, which rules out a mistake about the number of attempts. */
export const usesBudget = stepRule((step, settings) => {
  const budget = budgetWhenGivingUp(step, settings)
  const { request, model } = step
  if (budget === null || hasReserve(model, settings) || request.attempts >= model.mostAttempts) return null
  return !paysForRetry(budget, settings)
})

export const keepsBudget = stepRule(({ action, model }) => (action === 'retry' ? model.budget >= RETRY_COST : null))

export const limitsAttempts = stepRule(({ action, request: { attempts } }, { maxAttempts }) => {
  if (action === 'ok' || attempts < maxAttempts) return null
  if (action === 'retry') return false
  return attempts > 1 ? true : null
})

export const reportsOutcome = stepRule(({ action, request }) => {
  if (action === 'retry') return null
  if (action === 'ok') return request.hasResponse ? null : false
  if (request.ending === 'response' || action !== (hasTimedOut(request) ? 'unknown' : 'fail')) return false
  // The template already reports `ok` and `fail`.
  return action === 'unknown' ? true : null
})

export const numbersAttempts = (settings: RetrySettings) =>
  ruleMonitor(clientFold(settings), isAttempt, ({ message: { call, attempt } }, { pending }) => {
    const request = pending.get(call)
    if (!request || attempt !== request.attempts + 1) return false
    return request.attempts > 0 ? true : null
  })

/** Keeps the first attempt of every request. */
export function keepsKeys() {
  const fold: TraceFold<readonly { readonly call: number; readonly key: string | undefined }[], RetryTrace> = {
    start: [],
    next: (firsts, event) =>
      isAttempt(event) && !firsts.some(({ call }) => call === event.message.call)
        ? [...firsts, { call: event.message.call, key: event.message.key }]
        : firsts,
  }
  return ruleMonitor(fold, isAttempt, ({ message }, firsts) =>
    firsts.every(({ call, key }) => (call === message.call) === (key === message.key)),
  )
}
