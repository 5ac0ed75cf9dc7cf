// The statechart of one message, by the rules of Amazon SQS (see messageLeases.ts). The queue runs an instance of it for
// each message that it stores.
import { setup } from 'xstate'
import { isExhausted, isLatestReceipt, type LeasedMessage } from '../../../pattern-parts/algorithms/messageLeases.ts'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'
import type { QueueSettings } from '../parameters.ts'
import type { ReceiptAction } from './messages.ts'

interface MessageContext {
  readonly message: LeasedMessage
  readonly settings: QueueSettings
}

/** `offer`: it is the oldest visible message, and a consumer is waiting. `expire`: its visibility timeout is over. */
export type MessageEvent =
  { readonly type: 'offer' | 'expire' } | { readonly type: ReceiptAction; readonly receipt: number }

export type MessageValues = Pick<LeasedMessage, 'received' | 'holder'>

const ACTIONS = reducerActions('restartLease')

export const messageMachine = setup({
  types: {} as { context: MessageContext; input: MessageContext; events: MessageEvent },
  actions: ACTIONS,
  guards: {
    noDeliveryLeft: ({ context: { message, settings } }) =>
      settings.deadLetterQueue && isExhausted(message, settings.maxReceiveCount),
    needsAck: ({ context }) => context.settings.acknowledge,
    latestReceipt: ({ context, event }) => 'receipt' in event && isLatestReceipt(context.message, event.receipt),
  },
}).createMachine({
  id: 'message',
  context: ({ input }) => input,
  initial: 'visible',
  states: {
    visible: {
      on: {
        offer: [
          { guard: 'noDeliveryLeft', target: 'deadLetter' },
          { guard: 'needsAck', target: 'hidden' },
          { target: 'deleted' },
        ],
        delete: { guard: 'latestReceipt', target: 'deleted' },
      },
    },
    hidden: {
      on: {
        expire: 'visible',
        release: { guard: 'latestReceipt', target: 'visible' },
        extend: { guard: 'latestReceipt', actions: 'restartLease' },
        delete: [{ guard: 'latestReceipt', target: 'deleted' }, {}],
      },
    },
    deleted: { type: 'final' },
    deadLetter: { type: 'final' },
  },
})

export const messageChart = instanceChart(messageMachine, ACTIONS)
