// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Numbered } from './connection.ts'

export type Qos = 0 | 1 | 2

/** A published message. `value` is its serial number. An empty message clears the retained one. */
export type Content = { readonly value: number; readonly retain: boolean; readonly isEmpty: boolean }

type Connect = { readonly type: 'CONNECT'; readonly clean: boolean }
export type Connack = { readonly type: 'CONNACK'; readonly present: boolean }
export type Subscribe = { readonly type: 'SUBSCRIBE'; readonly qos: Qos }
export type Suback = { readonly type: 'SUBACK'; readonly qos: Qos }
/** A QoS 0 message has no `id`. */
export type Publish = Content & {
  readonly type: 'PUBLISH'
  readonly id?: number
  readonly qos: Qos
  readonly dup: boolean
}
/** The packets that follow a PUBLISH with QoS 1 or 2. */
export type DeliveryStep = { readonly type: 'PUBACK' | 'PUBREC' | 'PUBREL' | 'PUBCOMP'; readonly id: number }
type Ping = { readonly type: 'PINGREQ' }
type Notice = { readonly type: 'PINGRESP' | 'DISCONNECT' }

export type ClientPacket = Connect | Subscribe | Publish | DeliveryStep | Ping
export type BrokerPacket = Connack | Suback | Publish | DeliveryStep | Notice

/** A call to a handler, in the variant without a bus. `value` is the event's serial number. */
export type HandlerCall = Call<'event', { readonly value: number }>
export type HandlerReply = Call<'handled' | 'error'>

type Message = Numbered<ClientPacket | BrokerPacket> | HandlerCall | HandlerReply

export type MqttClientTimer = Signal<'connect'> | Signal<'ping'> | Signal<'handled', { readonly about: 'first' }>
export type BrokerTimer = Signal<'look'>
export type CallerTimer = TimerFired<'patience'>
type Timer = MqttClientTimer | BrokerTimer | CallerTimer

export type PubSubOperation = { readonly type: 'publish' | 'clear' }

export interface PubSubTrace extends TraceTypes {
  readonly message: Message
  readonly timer: TimerName<Timer | ServerTimer>
  readonly operation: PubSubOperation
}

export const { send, startTimer, cancelTimer, work, complete } = typedEffects<Message, Timer>()

/** The serial number of the published message or event that this message carries, if any. */
export function serialNumberIn(message: Message): number | undefined {
  return message.type === 'PUBLISH' || message.type === 'event' ? message.value : undefined
}
