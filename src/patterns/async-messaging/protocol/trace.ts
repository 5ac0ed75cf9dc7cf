// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** An order's number is its `call`. */
export type OrderRequest = Call<'order'>
export type Stored = Call<'stored'>
type Message = OrderRequest | Stored | Call<'accepted' | 'error'>

/** `again` is the timeout of one order, and `night` starts a batch. */
export type QueueTimer = TimerFired<'again'> | Signal<'night'>

export interface MessagingTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<QueueTimer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' }
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, QueueTimer>()
export const timers = timerReader<QueueTimer>()
