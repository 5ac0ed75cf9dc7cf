// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

export type Request = Call<'request'>
export type Reply = Call<'response' | 'error'>

/** From an instance to the registry, which responds with `unknown` to the renewal of a lease that it does not have. */
export type Registration = { readonly type: 'register' } | { readonly type: 'renew' } | { readonly type: 'cancel' }

/** A lookup either refreshes a cache, and has the number of that `fetch`, or serves one `call`. The list echoes it. */
type LookupId = { readonly fetch?: number; readonly call?: number }
export type Lookup = { readonly type: 'lookup' } & LookupId
export type InstanceList = { readonly type: 'servers'; readonly servers: readonly string[] } & LookupId

type Message = Request | Reply | Registration | { readonly type: 'unknown' } | Lookup | InstanceList

export type CallerTimer = Signal<'fetch'> | TimerFired<'callTimeout'>
export type RegistryTimer = Signal<'sweep'> | Signal<'countRenewals'>
type Timer = CallerTimer | RegistryTimer | ServerTimer | Signal<'renew'>

export interface RegistryTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: { readonly type: 'request' }
  readonly result: null
}

export const { send, complete, startTimer, cancelTimer } = typedEffects<Message, Timer>()
