// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Message } from './messages.ts'

export type Retry = Signal<'retry'>
export type PollTimer = Signal<'pollTimer'>
export type TransactionEnd = TimerFired<'endTransaction'>
type Timer = Retry | PollTimer | TransactionEnd | ClientTimer

export interface OutboxTrace extends TraceTypes {
  readonly message: Message
  /** `retryTimeout` is the delay in the relays' statecharts. */
  readonly timer: TimerName<Timer> | 'retryTimeout'
  /** A user can type any value for `id`. */
  readonly operation: {
    readonly type: 'createOrder'
    readonly id?: Json
    readonly hold?: number
    readonly rollback?: boolean
  }
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()
