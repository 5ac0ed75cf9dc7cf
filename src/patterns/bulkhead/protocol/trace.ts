// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** The service that a client's request needs. A user can type any value for it. */
export type Destination = { readonly to?: Json }

export type Request = Call<'request', Destination>
export type Reply = Call<'response' | 'error'>
/** `value` becomes the result of the client's operation. */
type Rejection = Call<'rejected', { readonly value: 'full' }>
type Message = Request | Reply | Rejection

export type AppTimer = TimerFired<'maxWait'> | TimerFired<'callTimeout'>

export interface BulkheadTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<AppTimer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' } & Destination
  readonly result: Rejection['value'] | null
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, AppTimer>()
