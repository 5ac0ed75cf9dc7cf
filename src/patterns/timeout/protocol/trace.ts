// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** `timeout` is the time that the caller will still wait, in ms. */
export type Request = Call<'request', { readonly timeout?: number }>
export type Reply = Call<'response' | 'error'>
type Message = Request | Reply

export type ChainTimer = TimerFired<'worked'> | TimerFired<'callTimeout'> | TimerFired<'deadline'>
type Timer = ChainTimer | ClientTimer

export interface TimeoutTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
}

export const { send, startTimer, cancelTimer, work } = typedEffects<Message, ChainTimer>()
export const timers = timerReader<Timer>()
