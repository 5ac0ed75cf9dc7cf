// What the nodes put in the trace. Senders and readers share these types. A user can type any value for an operation's
// arguments, and a learner's service can respond with any value.

import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

type SetOperation = { readonly type: 'set'; readonly email?: Json; readonly key?: Json }
export type AddOperation = { readonly type: 'add'; readonly amount?: Json; readonly key?: Json }

export type AddRequest = Call<'add', { readonly amount: Json; readonly key?: string }>
export type Request = Call<'set', { readonly email: Json; readonly key?: string }> | AddRequest

export type Reply =
  /** `replayed` marks a stored response, sent without processing the request again. */
  | Call<'response', { readonly status: 200; readonly value: Json; readonly replayed?: boolean }>
  | Call<'conflict', { readonly status: 409 }>
  | Call<'error', { readonly status: 400 | 422 | 503; readonly permanent?: true; readonly about?: 'amount' }>

type Timer = ClientTimer | ServerTimer

export interface IdempotenceTrace extends TraceTypes {
  readonly message: Request | Reply
  readonly timer: TimerName<Timer>
  readonly operation: SetOperation | AddOperation
}

export const isRequest = (message: Request | Reply): message is Request =>
  message.type === 'set' || message.type === 'add'

export const isReplayed = (reply: Reply) => reply.type === 'response' && reply.replayed === true

export const { send } = typedEffects<Reply, Timer>()
export const timers = timerReader<Timer>()
