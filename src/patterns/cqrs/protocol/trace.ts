// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Event, State } from './stream.ts'

/** A negative number of pieces is a return. */
export type Order = Call<'order', { readonly pieces: number }>
/** `seen` is the latest version that the client has written or read, and `upTo` asks for a past version. */
export type Get = Call<'get', { readonly seen?: number | null; readonly upTo?: number }>
type Page = Call<'page', { readonly seen?: number | null; readonly value: State }>
export type ClientReply = Page | Call<'done', { readonly value: Pick<State, 'at'> }> | Call<'refused' | 'failed'>

/** Without event sourcing, `row` replaces the stored one. */
export type StoreRequest =
  Call<'load', { readonly upTo?: number }> | Call<'append', { readonly event: Event; readonly row?: State }>
export type StoreReply =
  | Call<'stream', { readonly base: State; readonly events: readonly Event[] }>
  | Call<'appended', { readonly at: number }>
  | Call<'conflict' | 'failed'>

/** In a subscription's messages, `whose` is its key, `call` its position at the time of the request, and `at` the sender's version. */
type Subscription = { readonly whose: string }
type Progress = Subscription & { readonly at: number }

/** The events that follow version `call`. Without event sourcing, a copy of the row instead. */
type Batch = Progress & { readonly events?: readonly Event[]; readonly row?: State }

export type Events = Call<'events', Batch>
export type Apply = Call<'apply', Batch & { readonly build: number }>
export type Applied = Call<'applied', Progress>
export type Replaced = Call<'replaced', Subscription>
export type News = { readonly type: 'news'; readonly at: number }
type FeedMessage = Call<'read', Subscription> | Events | Apply | Applied | Replaced | News

export type Message = Order | Get | ClientReply | StoreRequest | StoreReply | FeedMessage

/** It is about a subscription's key. The write model's timer of the same type is about a call. */
export type SubscriptionTimeout = Signal<'again', { readonly about: string }>

/** A query that waits for the client's own order comes back as work. `since` is when it first arrived, in ms. */
export type WaitingQuery = Received<Get> & { readonly since?: number }

type Timer = TimerFired<'again'> | SubscriptionTimeout | WaitingQuery | ClientTimer | ServerTimer

export interface CqrsTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: 'order' | 'return' | 'get'; readonly pieces?: number; readonly upTo?: number }
  readonly result: Pick<State, 'at'> | null
}

export const { send, startTimer, cancelTimer, work } = typedEffects<Message, Timer>()

/** True if the result lacks the client's own latest order. */
export const missesOwnWrite = (message: Message) => message.type === 'page' && (message.seen ?? 0) > message.value.at
