// The connection of an MQTT publisher or subscriber. While `connecting`, it repeats CONNECT and queues what it must publish.
// While `connected`, it exchanges packets and pings the broker (MQTT 3.1.1, §3.1.2.10 and §4.8).
// Simplified: it tries to reconnect every second, whereas real clients wait longer for CONNACK (30 s in Paho for
// Java), and back off.

import { setup } from 'xstate'
import { enqueueEffects } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { merge } from '../../../sim/merge.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Invoked, type Signal } from '../../../sim/node.ts'
import type { PubSubSettings } from '../parameters.ts'
import {
  acceptMessage,
  advanceDelivery,
  type Client,
  closeConnection,
  finishProcessing,
  initialContext,
  type PacketEvent,
  publishMessage,
  type Result,
  recordSubscription,
  resumeSession,
  scheduleConnect,
  sendConnect,
  sendPing,
} from './clientHandlers.ts'
import { checkSequence } from './connection.ts'
import type { MqttClientTimer, PubSubOperation } from './trace.ts'

/** The client raises `packetLost` itself when it finds a gap in the sequence numbers. */
type ClientEvent = PacketEvent | MqttClientTimer | Invoked<PubSubOperation> | Signal<'packetLost'>

/** Returns null for a packet of an earlier connection, or for an event that is not a packet. */
function sequenceOf({ line }: Client, event: ClientEvent) {
  return 'message' in event && event.message.line === line.id ? checkSequence(line, event.message) : null
}

const base = setup({
  types: {} as { context: Client; events: ClientEvent; input: NodeInput<PubSubSettings> },
  actions: effects,
  guards: {
    isNextPacket: ({ context, event }) => sequenceOf(context, event) === 'next',
    isSameConnection: ({ context, event }) => sequenceOf(context, event) !== null,
    handlerFails: ({ context, event }) =>
      event.type === 'PUBLISH' && event.fail && sequenceOf(context, event) === 'next',
    isBrokerSilent: ({ context }) => !context.hasReceived,
  },
})

const toAction = handlerActions<Client>()

/** Like `toAction`, but it only handles the next packet of the connection. It ignores duplicates and reports gaps. */
function toPacketAction<Event extends PacketEvent>(handle: (client: Client, event: Event) => Result) {
  return base.enqueueActions(({ context, event, enqueue }) => {
    const sequence = sequenceOf(context, event)
    if (sequence === 'gap') enqueue.raise({ ...event, type: 'packetLost' })
    if (sequence !== 'next') return
    const received = { line: { ...context.line, received: context.line.received + 1 }, hasReceived: true }
    const result = handle({ ...context, ...received }, event as Event)
    enqueue.assign(merge(received, result.update))
    enqueueEffects(enqueue, result.effects ?? [])
  })
}

const actions = {
  scheduleConnect: toAction(scheduleConnect),
  sendConnect: toAction(sendConnect),
  closeConnection: toAction(closeConnection),
  sendPing: toAction(sendPing),
  finishProcessing: toAction(finishProcessing),
  publish: toAction<Invoked<PubSubOperation>>((client, event) => publishMessage(client, event, true)),
  queueOrDrop: toAction<Invoked<PubSubOperation>>((client, event) => publishMessage(client, event, false)),
  resumeSession: toPacketAction(resumeSession),
  recordSubscription: toPacketAction(recordSubscription),
  acceptMessage: toPacketAction(acceptMessage),
  advanceDelivery: toPacketAction(advanceDelivery),
  recordAlive: toPacketAction(() => ({})),
}

const RECONNECT = { target: 'connecting', actions: 'closeConnection' } as const

export const clientMachine = base.extend({ actions }).createMachine({
  id: 'mqttClient',
  context: ({ input }) => initialContext(input),
  entry: 'scheduleConnect',
  initial: 'connecting',
  states: {
    connecting: {
      on: {
        connect: { actions: 'sendConnect' },
        CONNACK: { guard: 'isNextPacket', target: 'connected', actions: 'resumeSession' },
        invoke: { actions: 'queueOrDrop' },
      },
    },
    connected: {
      on: {
        invoke: { actions: 'publish' },
        SUBACK: { actions: 'recordSubscription' },
        // Clients such as Paho for Java disconnect if the handler fails, so the message is resent on the next connection.
        PUBLISH: [{ guard: 'handlerFails', ...RECONNECT }, { actions: 'acceptMessage' }],
        handled: { actions: 'finishProcessing' },
        PUBACK: { actions: 'advanceDelivery' },
        PUBREC: { actions: 'advanceDelivery' },
        PUBREL: { actions: 'advanceDelivery' },
        PUBCOMP: { actions: 'advanceDelivery' },
        ping: [{ guard: 'isBrokerSilent', ...RECONNECT }, { actions: 'sendPing' }],
        PINGRESP: { actions: 'recordAlive' },
        DISCONNECT: { guard: 'isSameConnection', ...RECONNECT },
        packetLost: RECONNECT,
      },
    },
  },
})
