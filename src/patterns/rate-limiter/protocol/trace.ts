// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

export type Request = Call<'request'>
export type Reply = Call<'response' | 'error'>
/** `retryAfter` is in ms. */
type Rejection = Call<'rejected', { readonly retryAfter: number }>
type Message = Request | Reply | Rejection

/** The end of the wait of a request that the limiter has delayed. */
export type LimiterTimer = TimerFired<'wait'>
type Timer = LimiterTimer | ClientTimer | ServerTimer

export interface RateLimiterTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
}

export const { send, startTimer } = typedEffects<Message, LimiterTimer>()
export const timers = timerReader<LimiterTimer>()
