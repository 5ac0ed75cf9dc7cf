// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Broadcast } from './orderings.ts'
import type { Timestamp } from './timestamps.ts'

export type ProcessMessage = { readonly type: 'Message'; readonly timestamp: Timestamp }

/** Names the broadcast that it acknowledges. */
export type Ack = { readonly type: 'Ack'; readonly origin: string; readonly timestamp: Timestamp }

/** A user can type any recipient and any value. */
export type ClockOperation =
  | { readonly type: 'local' }
  | { readonly type: 'send'; readonly to: Json }
  | { readonly type: 'broadcast'; readonly value: Json }

export interface ClockTrace extends TraceTypes {
  readonly message: ProcessMessage | Broadcast | Ack
  readonly operation: ClockOperation
  /** The timestamp of the event, or null if the operation fails. */
  readonly result: Timestamp | null
}

export const { send, complete } = typedEffects<ClockTrace['message'], never, ClockTrace['result']>()
