// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** `token` is the caller's credential. Any value other than `valid` stands for a forged token. */
type RequestFields = { readonly method: string; readonly path: string; readonly user: string; readonly token: string }

/** `request` uses HTTP, and `rpc` the order service's protocol. Only a gateway numbers its attempts. */
export type Request = Call<'request' | 'rpc', RequestFields>

/** `retryAfter` is in ms. */
type Status = { readonly status: number; readonly retryAfter?: number; readonly cached?: true }

/** The response of a filter chain or a gateway. */
export type StatusReply = Call<'response' | 'rejected' | 'error', Status>

/** A service's reply to a request that has passed the filters. The gateway gives it a status. */
export type ServiceReply = Call<'response' | 'rpcResult' | 'garbled' | 'busy', Partial<Status>>

export type Message = Request | ServiceReply | StatusReply

export type GatewayTimer = TimerFired<'callTimeout'> | TimerFired<'wait'>
type Timer = GatewayTimer | ClientTimer | ServerTimer

export interface GatewayTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  /** A user can type any value for a field, or omit it. */
  readonly operation: { readonly type: 'request' } & { readonly [Field in keyof RequestFields]?: Json }
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()

export const isRequest = (message: Message): message is Request => message.type === 'request' || message.type === 'rpc'
export const isSuccess = ({ type }: Message) => type === 'response' || type === 'rpcResult'

export const statusOf = (message: Message) => (isRequest(message) ? undefined : message.status)
export const isCacheHit = (message: Message) => !isRequest(message) && message.cached === true
