// What the nodes put in the trace. Senders and readers share these types.

import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

type Value = string | number | null

export type WriteRequest = Call<'write', { readonly change: string }>
/** A user can type a number as a key. */
export type ReadRequest = Call<'read', { readonly key: Json }>
type Response = Call<'saved', { readonly record: number }> | Call<'value', { readonly value: Value }> | Call<'error'>
type Message = WriteRequest | ReadRequest | Response

export type StoreTimer = Signal<'flush'> | Signal<'checkpoint'>
type Timer = StoreTimer | ClientTimer

export interface WalTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: 'put' | 'add' | 'get' | 'delete'; readonly key?: Json; readonly value?: Json }
  readonly result: Value
}

export const { send, startTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()
