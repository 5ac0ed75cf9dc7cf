// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** The type of the client's operation. */
export type Kind = 'order' | 'payment' | 'report' | 'page' | 'buy'

/** A `query` goes to a database, and a `part` to another service. */
export type Query = Call<'query', { readonly kind: Kind }>
export type PartRequest = Call<'part', { readonly kind: Kind }>

/** A database echoes the `kind` of each query that it has run. */
export type Reply = Call<'rows' | 'answer' | 'error', { readonly kind?: Kind }>

/** The timer's name appears in released traces. */
export type Timeout = TimerFired<'patience'>

export interface DatabaseTrace extends TraceTypes {
  readonly message: Query | PartRequest | Reply
  readonly timer: TimerName<Timeout | ServerTimer>
  readonly operation: { readonly type: Kind }
  readonly result: null
}

export const { send, complete } = typedEffects<DatabaseTrace['message'], Timeout>()
