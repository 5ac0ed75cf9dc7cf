// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Ack, Heartbeat, Ping, PingReq } from './messages.ts'

type Message = Heartbeat | Ping | PingReq | Ack

/** `look` checks the timeouts. In SWIM, `ask` starts a period and `askOthers` starts the indirect probes. */
export type DetectorTimer = Signal<'begin'> | Signal<'look'> | Signal<'ask'> | Signal<'askOthers'>
export type BeatTimer = Signal<'beat'>
type Timer = DetectorTimer | BeatTimer

export interface HeartbeatTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer>
}

export const { send, startTimer } = typedEffects<Message, Timer>()
export const timers = timerReader<Timer>()
