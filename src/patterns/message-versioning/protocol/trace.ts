// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { StoredMessage } from './versions.ts'

export type Publish = Call<'publish', StoredMessage>
export type Stored = Call<'stored'>
/** `place` is an offset in the topic. */
export type Fetch = { readonly type: 'fetch'; readonly place: number }
export type Delivery = StoredMessage & { readonly type: 'message'; readonly place: number }
type Message = Publish | Stored | Fetch | Delivery

export type ProducerTimer = TimerFired<'patience'>
export type ConsumerTimer = Signal<'again'>
type Timer = ProducerTimer | ConsumerTimer

export interface VersioningTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: 'request' }
}

export const { send, startTimer, complete } = typedEffects<Message, Timer>()
