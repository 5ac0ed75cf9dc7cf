// What the nodes put in the trace. Senders and readers share these types.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Granted, Lead, Read, ReadResult, Refused, SaleResult, Sell, Write, Written } from './messages.ts'

export type StorageReply = ReadResult | Written | Refused
export type Message = Sell | SaleResult | Lead | Granted | Read | Write | StorageReply

export type Printed = Signal<'printed', { readonly call: number; readonly token: number }>

/** `look` is the election timeout of a follower, and the renewal timer of a leader. */
export type Timer = Signal<'look'> | Signal<'takeOver'> | Printed

export interface SplitBrainTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer | ClientTimer>
  readonly operation: { readonly type: 'sell'; readonly to?: string }
}

export const { send, startTimer, cancelTimer, work } = typedEffects<Message, Timer>()

export const TOKEN_KEY = 'token'

/** The last token that a server knows, or that the lock service has issued. */
export const tokenRecords = diskRecords<number>((key) => key === TOKEN_KEY)
