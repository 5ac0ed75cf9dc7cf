// The order service runs one transaction per request. With an outbox, that is all it does. In a dual write, it also
// publishes the event itself, from memory (Richardson, Microservices Patterns, §3.3.7).

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, inOrder, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { OutboxSettings } from '../parameters.ts'
import type { CreateOrder, PublishAck, TransactionResult } from './messages.ts'
import { MAX_SHOWN } from './records.ts'
import { cancelTimer, type Retry, send, startTimer } from './trace.ts'

interface Service {
  readonly settings: OutboxSettings
  readonly publishes: 'never' | 'beforeCommit' | 'afterCommit'
  /** The order id of each transaction that has no result yet, by call. */
  readonly open: SortedMap<string>
  /** The ids of the events that the broker has not acknowledged. Only the first has been sent. */
  readonly queue: SortedMap<string>
}

export const serviceFields = shownFields(({ queue }: Service) => ({ unacknowledged: queue.valuesAbove(-1, MAX_SHOWN) }))

type ServiceEvent = Received<CreateOrder | TransactionResult | PublishAck> | Retry

function publishFirst({ settings }: Service, queue: Service['queue']): Effect[] {
  const id = queue.first()?.value
  if (id === undefined) return [cancelTimer('retry')]
  return [send('broker', { type: 'Publish', id }), startTimer(settings.retryTimeout, 'retry')]
}

function publish(service: Service, id: string): HandlerResult<Service> {
  if (!service.settings.awaitAck) return { effects: [send('broker', { type: 'Publish', id })] }
  const queue = service.queue.push(id)
  return { update: { queue }, effects: queue.size === 1 ? publishFirst(service, queue) : [] }
}

export const serviceMachine = reducerMachine<Service, ServiceEvent, OutboxSettings>({
  id: 'service',
  start: ({ settings, variant }) => ({
    settings,
    publishes: variant !== 'dualWrite' ? 'never' : settings.publishAfterCommit ? 'afterCommit' : 'beforeCommit',
    open: SortedMap.EMPTY,
    queue: SortedMap.EMPTY,
  }),
  on: {
    CreateOrder: (service, { message }) =>
      inOrder(service, service.publishes === 'beforeCommit' ? publish(service, message.id) : {}, {
        update: { open: service.open.set(message.call, message.id) },
        effects: [send('db', { ...message, type: 'Transaction' })],
      }),
    TransactionResult: (service, { message: { call, id, committed } }) => {
      if (!service.open.has(call)) return {}
      return inOrder(
        service,
        { update: { open: service.open.delete(call) }, effects: [send('client', { type: 'Result', call, committed })] },
        committed && service.publishes === 'afterCommit' ? publish(service, id) : {},
      )
    },
    PublishAck: (service, { message }) => {
      if (service.queue.first()?.value !== message.id) return {}
      const queue = service.queue.shift()
      return { update: { queue }, effects: publishFirst(service, queue) }
    },
    retry: (service) => ({ effects: publishFirst(service, service.queue) }),
  },
  states: {
    ready: { guard: 'queueEmpty', when: ({ queue }) => queue.size === 0 },
    publishing: { guard: 'awaitingAck', when: ({ queue }) => queue.size > 0 },
  },
})
