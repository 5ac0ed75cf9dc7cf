// What the nodes put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { StoreMessage } from './messages.ts'

/** A user can type any key and value, or leave them out. */
export type StoreOperation = { readonly type: 'put' | 'get'; readonly key?: Json; readonly value?: Json }

export const keyOfOperation = ({ key }: StoreOperation): string => String(key ?? 'x')

/** `patience` fires at half the request timeout. `repaired` fires once the node's own repair is on disk. */
export type Timer =
  | TimerFired<'patience'>
  | TimerFired<'requestTimeout'>
  | TimerFired<'repaired'>
  | Signal<'antiEntropy'>
  | Signal<'heartbeat'>

/** Fires once the coordinator's own copy is on disk. */
export type Stored = Signal<'stored', { readonly id: number; readonly standsFor: string | null }>

export interface QuorumTrace extends TraceTypes {
  readonly message: StoreMessage
  readonly timer: TimerName<Timer> | `${Stored['type']} ${string}` | 'handoffInterval'
  readonly operation: StoreOperation
}

export const { send, startTimer, cancelTimer } = typedEffects<StoreMessage, Timer>()
