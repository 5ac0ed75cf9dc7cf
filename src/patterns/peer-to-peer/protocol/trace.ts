// What the peers put in the trace. Senders and readers share these types.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Update } from './update.ts'

type MessageType = 'news' | 'ask' | 'exchange' | 'answer' | 'known'

/** Every message carries an update. */
export type Message = { [Type in MessageType]: Update & { readonly type: Type } }[MessageType]
export type Timer = Signal<'first'> | Signal<'round'>

export interface GossipTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
}

export const { send, startTimer } = typedEffects<Message, Timer>()

export const UPDATE_KEY = 'news'
export const updateRecords = diskRecords<Update>((key) => key === UPDATE_KEY)
