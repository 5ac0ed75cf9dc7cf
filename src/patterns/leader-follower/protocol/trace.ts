// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Announcement, PositionRequest, Put, ServerMessage, ServerTimer, Tick } from './messages.ts'

type Message = ServerMessage | Put | Announcement | PositionRequest
type Timer = ServerTimer | Tick | ClientTimer

/** A user can leave out the key of a read, or type any value for it. `by` names the server to read from. */
export type Operation = { readonly type: 'put' | 'get'; readonly key?: Json; readonly value?: Json; readonly by?: Json }

export interface ReplicationTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: Operation
}

export const { send, startTimer, cancelTimer, work } = typedEffects<Message, Timer>()
