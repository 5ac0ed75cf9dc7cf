// What the nodes put in the trace. Senders and readers share these types.
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** `key` is the idempotency key, if the client sends one. */
type Request = Call<'request', { readonly key?: string }>
/** Order numbers start again after a crash of the service. */
type Response = Call<'response', { readonly order: number }>
/** `permanent` marks an error that a retry would get too. */
type ServiceError = Call<'error', { readonly permanent: boolean }>
export type Message = Request | Response | ServiceError

/** A learner's client has its own names for the timeout and the backoff. */
type LearnerTimer = TimerFired<'attemptTimeout' | 'backoff'>
export type CallTimer = ClientTimer | LearnerTimer
type Timer = CallTimer | ServerTimer

export interface RetryTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
}

export const timers = timerReader<Timer>()

export const isPermanentError = (message: Message) => message.type === 'error' && message.permanent
