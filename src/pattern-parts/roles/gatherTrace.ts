// What a gatherer (scatterGather.ts), its sources and its client put in the trace. `Value` is the data of one part, and
// `Combined` holds the fields that the gatherer builds from the parts.
import type { Json } from '../../sim/json.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import type { TimerFired } from '../node/effects.ts'
import { timerReader } from '../node/timers.ts'
import type { Call } from './messages.ts'

type PartName = { readonly part: string }

export type PartRequest = Call<'part', PartName & { readonly attempt: number }>
export type PartResult<Value = Json> = Call<'result', PartName & { readonly value?: Value }>

/** A source's error names its part. The gatherer's error to the client has none. */
export type Failure = Call<'error', Partial<PartName>>

/** `parts` is the number of parts that the response includes. */
export type Gathered<Combined = unknown> = Combined & { readonly parts: number; readonly missing?: readonly string[] }

export type GathererReply<Combined = unknown> = Call<'response', { readonly value: Gathered<Combined> }> | Failure

export type GatherMessage<Value = Json, Combined = unknown> =
  Call<'request'> | PartRequest | PartResult<Value> | GathererReply<Combined>

/** `deadline` is about a call. `patience` is the hedge timer, and is about a round. */
export type GathererTimer = TimerFired<'deadline'> | TimerFired<'patience'>

/** A pattern may have other messages too. Readers of this trace must ignore them. */
export interface GatherTrace<Value = Json, Combined = unknown> extends TraceTypes {
  readonly message: GatherMessage<Value, Combined>
  readonly result: Gathered<Combined> | null
}

export const gathererTimers = timerReader<GathererTimer>()
