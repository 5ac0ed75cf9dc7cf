// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Order, Stage } from './stages.ts'

export type Put = Call<'put', Order>
export type Stored = Call<'stored'>
export type Delivery = Call<'order', Order>
/** A worker's request for an order. `done` acknowledges its previous order. */
export type Next = { readonly type: 'next'; readonly done: number | null }
export type Bye = { readonly type: 'bye' }

export type Open = Call<'open', { readonly stage: Stage; readonly by: string }>
/** The response to `open`. If the worker may not start, `by` is the lock's holder, or null if an earlier field is missing. */
export type OrderState = Call<'state', Order & { readonly isFree: boolean; readonly by?: string | null }>
export type Save = Call<'save', Order>
export type Saved = Call<'saved'>
export type Unlock = Call<'unlock', { readonly by: string }>
/** `isFree` is false if another worker holds the lock. */
type Unlocked = Call<'unlocked', { readonly isFree: boolean }>

type Message =
  Put | Stored | Delivery | Next | Bye | Open | OrderState | Save | Saved | Unlock | Unlocked | Call<'error'>

export type QueueTimer = TimerFired<'visibility'>
export type WorkerTimer = Signal<'worked'> | Signal<'again'>
type Timer = QueueTimer | WorkerTimer

export interface PipelineTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' }
}

export const { send, startTimer, cancelTimer, work } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()
