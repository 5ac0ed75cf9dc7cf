// The statechart of one outgoing copy of a message: the packets of each QoS (MQTT 3.1.1, §4.3), and what is resent on a new
// connection (§4.4). A session runs an instance of it for each copy, in a client as in the broker.
import { setup } from 'xstate'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'
import type { Qos } from './trace.ts'

/** `publish` follows its creation, and `discard` is the end of a clean session. */
export type CopyEvent =
  | { readonly type: 'publish'; readonly isConnected: boolean }
  | { readonly type: 'CONNECT'; readonly releaseOnly: boolean }
  | { readonly type: 'PUBACK' | 'PUBREC' | 'PUBCOMP' | 'discard' }

const ACTIONS = reducerActions('sendPublish', 'sendPubrel')

const send = [
  { guard: 'qos1', target: 'awaitingPuback', actions: 'sendPublish' },
  { guard: 'qos2', target: 'awaitingPubrec', actions: 'sendPublish' },
] as const

const isOffline = (event: CopyEvent) => event.type === 'publish' && !event.isConnected

export const copyMachine = setup({
  types: {} as { context: { readonly qos: Qos }; input: { readonly qos: Qos }; events: CopyEvent },
  actions: ACTIONS,
  guards: {
    offlineQos0: ({ context, event }) => isOffline(event) && context.qos === 0,
    offline: ({ event }) => isOffline(event),
    qos1: ({ context }) => context.qos === 1,
    qos2: ({ context }) => context.qos === 2,
    releaseOnly: ({ event }) => event.type === 'CONNECT' && event.releaseOnly,
  },
}).createMachine({
  id: 'copy',
  context: ({ input }) => input,
  initial: 'unsent',
  states: {
    unsent: {
      on: {
        publish: [
          { guard: 'offlineQos0', target: 'dropped' },
          { guard: 'offline' },
          ...send,
          { target: 'sent', actions: 'sendPublish' },
        ],
        CONNECT: send,
      },
    },
    awaitingPuback: { on: { PUBACK: 'delivered', CONNECT: { actions: 'sendPublish' }, discard: 'dropped' } },
    awaitingPubrec: {
      on: {
        PUBREC: { target: 'awaitingPubcomp', actions: 'sendPubrel' },
        CONNECT: { actions: 'sendPublish' },
        discard: 'dropped',
      },
    },
    awaitingPubcomp: {
      on: {
        PUBCOMP: 'delivered',
        CONNECT: [{ guard: 'releaseOnly', actions: 'sendPubrel' }, { actions: 'sendPublish' }],
        PUBREC: { actions: 'sendPubrel' },
        discard: 'dropped',
      },
    },
    sent: { type: 'final' },
    delivered: { type: 'final' },
    dropped: { type: 'final' },
  },
})

export const copyChart = instanceChart(copyMachine, ACTIONS)
