// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** A request keeps its `call` and its `attempt` on every link that it crosses. */
type Attempt = { readonly attempt: number }

export type Browse = Call<'browse', Attempt>
export type Buy = Call<'buy', Attempt>
export type Request = Browse | Buy

/** How many tickets are left, and which one a purchase got, if any. */
export type Stock = { readonly left: number; readonly ticket?: number }

export type Reply = Call<'response', Attempt & { readonly value?: Stock }> | Call<'error', Attempt>

export type Update = { readonly type: 'update'; readonly sold: number }
export type Updated = { readonly type: 'updated'; readonly sold: number }
type Message = Request | Reply | Update | Updated

/** `restore` is about a server that the load balancer has removed. */
export type BalancerTimer = TimerFired<'serverTimeout'> | Signal<'restore', { readonly about: string }>
export type ResendTimer = Signal<'resend'>
type Timer = BalancerTimer | ResendTimer | ClientTimer | ServerTimer

export interface PrimerTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: Request['type'] }
  readonly result: Stock | null
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()

/** The stock that a message reports. Only a response that comes from the database or its replica has one. */
export const stockIn = (message: Message): Partial<Stock> => (message.type === 'response' && message.value) || {}
