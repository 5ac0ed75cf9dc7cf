// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { AbortReason, Message } from './messages.ts'
import type { TimeoutName } from './timers.ts'

/** A user can type any value for these arguments. */
export type TransferOperation = {
  readonly type: 'transfer'
  readonly from?: Json
  readonly to?: Json
  readonly amount?: Json
}

export type ClientTimeout = TimerFired<'clientTimeout'>

/** Why a transfer has failed. `nonsense` means that the client rejected its arguments. */
type Result = AbortReason | 'nonsense' | null

export interface TwoPhaseTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimeoutName | TimerName<ClientTimeout>
  readonly operation: TransferOperation
  readonly result: Result
}

export const { send, complete } = typedEffects<Message, ClientTimeout, Result>()
