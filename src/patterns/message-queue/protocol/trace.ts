// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { ConsumerMessage, QueueMessage, SendRequest } from './messages.ts'

export type QueueTimer = TimerFired<'lease'> | Signal<'wait', { readonly about: string }>
/** `done` ends the processing of a message. */
export type ConsumerTimer = TimerFired<'done'> | Signal<'patience'> | Signal<'renewal'>
type Timer = QueueTimer | ConsumerTimer

export interface QueueTrace extends TraceTypes {
  readonly message: SendRequest | QueueMessage | ConsumerMessage
  readonly timer: TimerName<Timer | ClientTimer>
  readonly operation: { readonly type: 'send'; readonly poison?: Json }
}

export const { send, startTimer, cancelTimer, work } = typedEffects<QueueTrace['message'], Timer>()
export const timers = timerReader<Timer>()
