// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Message, ServiceError } from './messages.ts'

export type CallTimer = TimerFired<'callTimeout'>
/** The `after` delay of the open state. */
export type OpenTimer = Signal<'waitDurationInOpenState'>
/** A learner's breaker may start that timer with an `about`. */
type NumberedOpenTimer = TimerFired<OpenTimer['type']>
type Timer = CallTimer | OpenTimer | NumberedOpenTimer | ClientTimer<'deadline'> | ServerTimer

/** Why the client used its fallback: the call failed, the breaker rejected it, or no thread was free. */
export type FallbackCause = ServiceError['why'] | 'open' | 'pool'

/** Null if the client crashed. */
type CallResult = { readonly fallback: false } | { readonly fallback: true; readonly why: FallbackCause } | null

export interface BreakerTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly result: CallResult
}

export const { send, complete } = typedEffects<Message, Timer, CallResult>()
export const timers = timerReader<Timer>()
