// The reference model of a retrying client: the state of each pending request, and of the retry budget.
import { backoffMs } from '../../pattern-parts/algorithms/retryPolicy.ts'
import type { RetrySettings } from '../../patterns/retry/parameters.ts'
import { isPermanentError, type Message, type RetryTrace } from '../../patterns/retry/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent } from '../../sim/trace.ts'
import { TOLERANCE_US } from '../common/ruleMonitor.ts'
import { sendingTests } from '../common/sentBy.ts'

export interface PendingRequest {
  /** The number of attempts sent so far. */
  readonly attempts: number
  /** The number that the latest attempt carried, right or wrong. */
  readonly label: number | undefined
  /** When the latest attempt ended, or else when it will time out. Before the first attempt, the invocation. */
  readonly end: EventRef
  /** How the latest attempt ends. `permanent` may also be the late error of an earlier attempt. */
  readonly ending: 'timeout' | 'error' | 'response' | 'permanent'
  /** True if a timer fired as the latest attempt timed out. It tells a wrong backoff from a wrong timeout. */
  readonly hasTimerFired: boolean
  /** True if any attempt has received a response, even a late one. */
  readonly hasResponse: boolean
  /** True if an attempt before the latest one timed out. */
  readonly hadTimeout: boolean
}

export interface ClientModel {
  readonly pending: SortedMap<PendingRequest>
  /** The retries that the budget has allowed so far, minus those sent, in hundredths of a retry. */
  readonly budget: number
  /** The most that the client can have spent on retries that a late reply then made unnecessary, in the same unit. */
  readonly forfeited: number
  readonly retries: number
  /** The highest number of attempts that a request has had. */
  readonly mostAttempts: number
}

/** The cost of one retry, in the unit of `budget`. */
export const RETRY_COST = 100

export const isAttempt = sendingTests<RetryTrace>().sentBy('client', 'request')

/** For a request whose latest attempt has ended: true if that attempt or an earlier one timed out. */
export const hasTimedOut = ({ hadTimeout, ending }: PendingRequest) => hadTimeout || ending === 'timeout'

/** True if the request has had a reply that rules out any retry. */
export const isSettled = ({ ending }: PendingRequest) => ending === 'response' || ending === 'permanent'

/** The longest delay, in ms, between the failure of a request's latest attempt and its retry. */
export function fullBackoffMs({ backoffBase, backoffCap }: RetrySettings, { attempts }: PendingRequest): number {
  return backoffMs({ baseMs: backoffBase, capMs: backoffCap, jitter: 'none' }, attempts, 0, 0)
}

/** Returns the request that an attempt retries, or undefined for a first attempt. */
export function retriedBy({ message }: MessageSent<RetryTrace>, { pending }: ClientModel): PendingRequest | undefined {
  const request = pending.get(message.call)
  return request && request.attempts > 0 ? request : undefined
}

function afterReply(request: PendingRequest, message: Message, now: EventRef): PendingRequest {
  const { type, attempt } = message
  if (isSettled(request)) return request
  const isAwaited = request.ending === 'timeout' && now.t < request.end.t
  if (isPermanentError(message)) {
    const hadTimeout = request.hadTimeout || (request.ending === 'timeout' && !isAwaited)
    return { ...request, hadTimeout, end: now, ending: 'permanent' }
  }
  const hasResponse = request.hasResponse || type === 'response'
  if (!isAwaited || attempt !== request.label) return { ...request, hasResponse }
  return { ...request, hasResponse, end: now, ending: type === 'response' ? 'response' : 'error' }
}

function afterTimer(model: ClientModel, t: number): ClientModel {
  let { pending } = model
  for (const [call, request] of model.pending)
    if (Math.abs(t - request.end.t) <= TOLERANCE_US) pending = pending.set(call, { ...request, hasTimerFired: true })
  return pending === model.pending ? model : { ...model, pending }
}

export function clientFold({
  callTimeout,
  retryReserve,
  retryPercent,
}: RetrySettings): TraceFold<ClientModel, RetryTrace> {
  return {
    start: { pending: SortedMap.EMPTY, budget: retryReserve * RETRY_COST, forfeited: 0, retries: 0, mostAttempts: 0 },
    next: (model, event, id) => {
      const { pending, budget, forfeited } = model
      const now = { id, t: event.t }
      if (event.type === 'operation.invoked') {
        const request = { attempts: 0, label: 0, end: now, hasTimerFired: false, hasResponse: false, hadTimeout: false }
        return {
          ...model,
          pending: pending.set(event.id, { ...request, ending: 'error' }),
          budget: budget + retryPercent,
        }
      }
      if (event.type === 'operation.completed') {
        const request = pending.get(event.id)
        const mayBeCutShort = request && hasTimedOut(request) && (request.hasResponse || isSettled(request))
        return { ...model, pending: pending.delete(event.id), forfeited: forfeited + (mayBeCutShort ? RETRY_COST : 0) }
      }
      if (event.type === 'timer.fired' && event.node === 'client') return afterTimer(model, event.t)
      if (!('message' in event)) return model
      const { call } = event.message
      const request = pending.get(call)
      if (request && event.type === 'message.delivered' && event.to === 'client')
        return { ...model, pending: pending.set(call, afterReply(request, event.message, now)) }
      if (!request || !isAttempt(event)) return model
      const attempted: PendingRequest = {
        ...request,
        attempts: request.attempts + 1,
        label: event.message.attempt,
        end: { id, t: event.t + callTimeout * US_PER_MS },
        ending: 'timeout',
        hasTimerFired: false,
        hadTimeout: hasTimedOut(request),
      }
      const retries = request.attempts > 0 ? 1 : 0
      return {
        forfeited,
        retries: model.retries + retries,
        mostAttempts: Math.max(model.mostAttempts, attempted.attempts),
        pending: pending.set(call, attempted),
        budget: budget - retries * RETRY_COST,
      }
    },
  }
}
