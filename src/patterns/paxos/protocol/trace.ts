// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { timerReader } from '../../../pattern-parts/node/timers.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { PaxosMessage, Propose, Value } from './messages.ts'

/** The names of the proposer's delays. */
export type Delay = 'timeout' | 'backoff'

export interface PaxosTrace extends TraceTypes {
  readonly message: PaxosMessage
  readonly timer: Delay
  readonly operation: Propose
  /** The chosen value, or null if the operation did not succeed. */
  readonly result: Value | null
}

export const { send, complete } = typedEffects<PaxosMessage, never, Value>()
export const timers = timerReader<{ readonly type: Delay }>()
