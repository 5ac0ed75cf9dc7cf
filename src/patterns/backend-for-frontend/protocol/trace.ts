// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { PriceReply, PriceRequest, ScreenReply, ScreenRequest } from './messages.ts'

export type DeviceTimer = TimerFired<'patience'>
export type BackendTimer = TimerFired<'ready'> | TimerFired<'priceTimeout'>
export type LookupDone = Signal<'found', { readonly to: string; readonly call: number; readonly fails: boolean }>
type Timer = DeviceTimer | BackendTimer | LookupDone

export interface BffTrace extends TraceTypes {
  readonly message: ScreenRequest | ScreenReply | PriceRequest | PriceReply
  readonly timer: TimerName<Timer>
  /** A user can type any value for `app`. */
  readonly operation: { readonly type: 'request'; readonly app?: Json }
  /** The price on the screen, if there is one. */
  readonly result: number | null
}

export const { send, complete, work, startTimer, cancelTimer } = typedEffects<
  BffTrace['message'],
  Timer,
  BffTrace['result']
>()
