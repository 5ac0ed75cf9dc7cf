// What the nodes put in the trace. Senders and readers share these types.
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

export type Stored = {
  readonly names: readonly string[]
  /** Counts the changes, so that the filter can tell whether it has missed one. */
  readonly version: number
}

type Access = 'get' | 'add' | 'remove'

/** `had` is true if the key was stored before the request. */
type Presence = { readonly key: string; readonly had: boolean }

export type Request = Call<Access, { readonly key: string }>
export type Found = Call<'found', Presence>
export type WriteReply = Call<'added' | 'removed', Presence & Pick<Stored, 'version'>>
export type KeyList = Call<'names', Stored>
type Answer = Call<'no' | 'maybe' | 'answer', { readonly key: string; readonly value: boolean }>
export type Message = Request | Found | WriteReply | KeyList | Answer | Call<'list' | 'error' | 'busy'>

type Timer = Signal<'again'> | ClientTimer | ServerTimer

export interface BloomTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
  /** A user can type any value for the key, or leave it out. */
  readonly operation: { readonly type: Access; readonly key?: Json }
}

export const { send, startTimer, cancelTimer } = typedEffects<Message, Timer>()

export const STORED_KEY = 'names'

export const storedRecords = diskRecords<Stored>()

export function isRequest(message: Message): message is Request {
  return message.type === 'get' || message.type === 'add' || message.type === 'remove'
}
