// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** Each server fills in its own part: the user's number of orders, or the product's price. A cache adds the page's age. */
export type Page = { readonly orders?: number; readonly price?: number; readonly ageMs?: number }

/** `request` asks for a page. */
export type Request = Call<'request' | 'order', { readonly user: string }>
/** A server's response to an order has no page. */
export type Reply = Call<'response', { readonly value?: Page }> | Call<'error'>

export type ProxyTimer = TimerFired<'timeout'>

export interface ShopTrace extends TraceTypes {
  readonly message: Request | Reply
  readonly timer: TimerName<ProxyTimer | ClientTimer | ServerTimer>
  /** Any value can be typed for `user`. */
  readonly operation: { readonly type: Request['type']; readonly user?: Json }
  readonly result: Page | null
}

export const { send, startTimer, cancelTimer } = typedEffects<Request | Reply, ProxyTimer>()
export const timers = timerReader<ServerTimer>()
