// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** `path` and `user` are set only in the variants that hash them. A user can type any value for them. */
type RoutingKey = { readonly path?: Json; readonly user?: Json }

export type Request = Call<'request', RoutingKey>
export type Reply = Call<'response' | 'error'>
export type Check = Call<'check'>
export type CheckReply = Call<'healthy' | 'unhealthy'>
export type QueryReply = Call<'rows' | 'noRows'>
export type Advert = { readonly type: 'advert' }
type Message = Request | Reply | Check | CheckReply | Call<'query'> | QueryReply | Advert

/** `silence` is the standby's failover timer. */
export type BalancerTimer =
  TimerFired<'callTimeout'> | Signal<'checkInterval' | 'checkTimeout' | 'advertise' | 'silence'>
export type QueryTimer = TimerFired<'queryTimeout'>
type Timer = BalancerTimer | QueryTimer | ClientTimer | ServerTimer

export interface LoadBalancingTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: 'request' } & RoutingKey
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()
