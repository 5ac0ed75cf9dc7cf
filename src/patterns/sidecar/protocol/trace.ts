// What the nodes of both variants put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** `by` is the identity in the caller's certificate. `attempt` has one digit for each hop so far. */
export type Request = Call<'request', { readonly by?: string }>
export type Reply = Call<'response' | 'error' | 'forbidden'>

/** Messages about one log line, whose `call` is the number of its order. */
export type Write = Call<'write'>
export type WriteReply = Call<'written' | 'full'>

export type Read = { readonly type: 'read' }

type BatchType = 'lines' | 'logs' | 'stored' | 'remove'
export type Batch<Type extends BatchType = BatchType> = Type extends BatchType
  ? { readonly type: Type; readonly lines: readonly number[] }
  : never

/** Between the app and its sidecar, in place of a kubelet. */
export type LifecycleMessage = { readonly type: 'probe' | 'ready' | 'stop' }

type Message = Request | Reply | Write | WriteReply | Read | Batch | LifecycleMessage

/** About a call and its attempt: `patience 7 12` is a timeout, and `again 7 12` a backoff. */
export type CallTimer = Signal<'patience' | 'again', { readonly about: string }>
/** A proxy's overhead for a message has elapsed. */
export type Passed = Signal<'passed', { readonly message: Request | Reply; readonly from: string }>
export type StartUpTimer = Signal<'up' | 'probeAgain'>
export type ShipTimer = Signal<'ship'>
type Timer = CallTimer | Passed | StartUpTimer | ShipTimer

export interface SidecarTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' | 'bypass' }
}

export const { send, work, startTimer, cancelTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()

export function isRequestOrReply(message: Message): message is Request | Reply {
  const { type } = message
  return type === 'request' || type === 'response' || type === 'error' || type === 'forbidden'
}
