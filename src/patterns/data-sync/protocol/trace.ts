// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { SyncRequest, SyncResponse } from './messages.ts'

/** A user can type any key and value, or leave them out. */
export type ListOperation = {
  readonly type: 'put' | 'delete' | 'get' | 'list'
  readonly key?: Json
  readonly value?: Json
}

/** The time for the next sync. While a request is unanswered, this timer is also its timeout. */
export type SyncTimer = Signal<'compare'>
export type PurgeTimer = Signal<'newDay'>

export interface SyncTrace extends TraceTypes {
  readonly message: SyncRequest | SyncResponse
  readonly timer: TimerName<SyncTimer | PurgeTimer>
  readonly operation: ListOperation
}

export const { send, startTimer } = typedEffects<SyncTrace['message'], SyncTimer | PurgeTimer>()
