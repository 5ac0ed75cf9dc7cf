// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'

/** `purpose` is what the result is for: a user's operation, the refresh of a finger, or the node's own join. */
export type Query = {
  readonly key: number
  /** The nodes that the route must avoid. */
  readonly excluded: readonly string[]
  readonly purpose: { readonly operation: number } | { readonly finger: number } | 'join'
}

/** The key's owner, or the node to ask next. Both are null if the node has no usable successor. */
export type RoutingStep = { readonly owner: string | null; readonly next: string | null }

export type FindSuccessor = Call<'FindSuccessor', Query>
export type FindSuccessorReply = Call<'FindSuccessorReply', RoutingStep>
export type GetNeighbors = Call<'GetNeighbors'>
export type Neighbors = Call<
  'Neighbors',
  { readonly predecessor: string | null; readonly successors: readonly string[] }
>
export type Ping = Call<'Ping'>
export type Pong = Call<'Pong'>
export type Notify = { readonly type: 'Notify' }
export type Message = FindSuccessor | FindSuccessorReply | GetNeighbors | Neighbors | Ping | Pong | Notify

export type Timer = Signal<'tick'> | TimerFired<'timeout'>

export type LookupOperation = { readonly type: 'lookup'; readonly key: number }

/** The value of a successful `lookup` operation. */
type LookupResult = { readonly owner: string; readonly path: readonly string[] }

export interface ChordTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  readonly operation: LookupOperation
  readonly result: LookupResult | null
}

export const { send, startTimer, complete } = typedEffects<Message, Timer, LookupResult>()

export function lookupResultOf(event: TraceEvent<ChordTrace>): LookupResult | null {
  return event.type === 'operation.completed' && event.outcome === 'ok' ? event.value : null
}
