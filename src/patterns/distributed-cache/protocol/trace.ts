// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

export type Values = Readonly<Record<string, Json>>

type Key = { readonly key: string }
type Entry = Key & { readonly value: Json }

export type ClientRequest = Call<'read' | 'invalidate', Key> | Call<'change', Entry>
/** The response to a write has no value. */
export type ClientReply = Call<'response', { readonly value?: Json }> | Call<'error'>

export type CacheGet = Call<'get', Key>
/** A `set` or a `delete` without `call` gets no reply. `token` is that of a lease. */
export type CacheSet = { readonly type: 'set'; readonly call?: number; readonly token?: number } & Entry
export type CacheDelete = { readonly type: 'delete'; readonly call?: number } & Key
export type CacheReply =
  | Call<'hit', Entry>
  | Call<'miss', { readonly token?: number }>
  | Call<'wait', Key & { readonly value?: Json }>
  | Call<'done'>

/** The database adds `value` to a query when it arrives. */
export type Query = Call<'query', Key & { readonly value?: Json }>
export type DatabaseReply = Call<'row' | 'updated', Entry> | Call<'failed'>

/** `from` and `to` are sequence numbers of the database's changes. */
export type Since = { readonly type: 'since'; readonly from: number }
export type Changes = { readonly type: 'changes'; readonly from: number; readonly to: number; readonly rows: Values }

export type Message =
  | ClientRequest
  | ClientReply
  | CacheGet
  | CacheSet
  | CacheDelete
  | CacheReply
  | Query
  | Call<'update', Entry>
  | DatabaseReply
  | Since
  | Changes

export type AppTimer = TimerFired<'again'> | TimerFired<'silent'>
/** `expires` is about a key. */
export type CacheTimer = Signal<'expires', { readonly about: string }> | Signal<'check'>
type Timer = AppTimer | CacheTimer | ClientTimer | ServerTimer

export interface CacheTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  /** In `put price=12`, the argument's name is a key that the user chooses. */
  readonly operation: { readonly type: 'get' | 'put' | 'invalidate'; readonly [argument: string]: Json }
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()

const EXPIRY_PREFIX: CacheTrace['timer'] = 'expires '

/** The key whose expiry timer has this name, or null for any other timer. */
export function expiringKeyOf(timer: CacheTrace['timer']): string | null {
  return timer.startsWith(EXPIRY_PREFIX) ? timer.slice(EXPIRY_PREFIX.length) : null
}
