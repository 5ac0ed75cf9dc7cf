// A queue stores orders on disk and delivers each to one worker, which acknowledges it by requesting the next. Without an
// acknowledgement within the visibility timeout, the order is redelivered, as in Amazon SQS (DeleteMessage). An order may
// thus be processed twice, but none is lost.
// Simplified: the queue has no size limit, retries an order forever, and gives each worker one order at a time.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, erase, SYNC } from '../../../pattern-parts/node/effects.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { PipelineSettings } from '../parameters.ts'
import type { Order } from './stages.ts'
import { type Bye, cancelTimer, type Next, type Put, type QueueTimer, send, startTimer } from './trace.ts'

type QueueEvent = Received<Put | Next | Bye> | QueueTimer

/** An order that a worker is processing. It returns to its `position` if the visibility timeout expires. */
interface Lease {
  readonly position: number
  readonly order: Order
  readonly by: string
}

interface Queue {
  readonly settings: PipelineSettings
  /** By position in the queue. */
  readonly waiting: SortedMap<Order>
  /** At most one per worker, in order of position. */
  readonly leases: readonly Lease[]
  /** By order number, the position of each order that is waiting or leased. */
  readonly positions: SortedMap<number>
  readonly nextPosition: number
  /** Workers that wait for an order, in the order in which they asked. */
  readonly free: readonly string[]
  /** Without `keepUntilDone`: by worker, the order that was sent to it since its last request. */
  readonly justSent: Readonly<Record<string, number>>
}

export const queueFields = shownFields(({ waiting, leases }: Queue) => ({
  waiting: waiting.size,
  givenTo: leases.map(({ by }) => by),
}))

/** An order's key is its number. */
const orderRecords = diskRecords<Order>()

function add(queue: Queue, order: Order): Queue {
  const { waiting, positions, nextPosition: position } = queue
  return {
    ...queue,
    waiting: waiting.set(position, order),
    positions: positions.set(order.call, position),
    nextPosition: position + 1,
  }
}

function remove(queue: Queue, call: number): Queue {
  const { waiting, leases, positions } = queue
  return {
    ...queue,
    waiting: waiting.delete(positions.get(call) ?? -1),
    leases: leases.filter(({ order }) => order.call !== call),
    positions: positions.delete(call),
  }
}

function release(queue: Queue, isReleased: (lease: Lease) => boolean): Queue {
  const waiting = queue.leases
    .filter(isReleased)
    .reduce((all, { position, order }) => all.set(position, order), queue.waiting)
  return { ...queue, waiting, leases: queue.leases.filter((lease) => !isReleased(lease)) }
}

/** Delivers orders until either the waiting orders or the idle workers run out. */
function deliver(queue: Queue, effects: readonly Effect[] = []): HandlerResult<Queue> {
  const next = queue.waiting.first()
  const [worker, ...free] = queue.free
  if (!next || worker === undefined) return { update: queue, effects }
  const { key: position, value: order } = next
  const delivery = send(worker, { ...order, type: 'order' })
  if (!queue.settings.keepUntilDone) {
    const justSent = { ...queue.justSent, [worker]: order.call }
    return deliver({ ...remove(queue, order.call), free, justSent }, [...effects, erase(String(order.call)), delivery])
  }
  const leases = [...queue.leases, { position, order, by: worker }].sort((a, b) => a.position - b.position)
  const timer = startTimer(queue.settings.visibilityTimeout, 'visibility', order.call)
  return deliver({ ...queue, waiting: queue.waiting.shift(), leases, free }, [...effects, delivery, timer])
}

function acknowledgeAndPoll(before: Queue, { from, message: { done } }: Received<Next>): HandlerResult<Queue> {
  const isNewAcknowledgement = done !== null && before.positions.has(done)
  const queue = {
    ...(isNewAcknowledgement ? remove(before, done) : before),
    justSent: withoutKey(before.justSent, from),
  }
  const effects = isNewAcknowledgement ? [cancelTimer('visibility', done), erase(String(done))] : []
  // This request crossed an order on the network. The busy worker would discard a second order, which would then be lost.
  if (from in before.justSent && before.justSent[from] !== done) return { update: queue, effects }
  // The worker never received its order, or has restarted.
  const lease = queue.leases.find(({ by }) => by === from)
  if (lease) return { update: queue, effects: [...effects, send(from, { ...lease.order, type: 'order' })] }
  return deliver({ ...queue, free: [...queue.free.filter((worker) => worker !== from), from] }, effects)
}

const EMPTY = {
  waiting: SortedMap.EMPTY,
  leases: [],
  positions: SortedMap.EMPTY,
  nextPosition: 0,
  free: [],
  justSent: {},
}

export const queueMachine = reducerMachine<Queue, QueueEvent, PipelineSettings>({
  id: 'queue',
  start: ({ settings, disk }) => {
    // A corrupted record reads as null.
    const orders = Object.entries(disk).flatMap(([key, value]) => orderRecords.read(key, value) ?? [])
    return orders.reduce(add, { ...EMPTY, settings })
  },
  on: {
    put: (queue, { from, message }) => {
      const stored = send(from, { type: 'stored', call: message.call })
      if (queue.positions.has(message.call)) return { effects: [stored] }
      return deliver(add(queue, message), [orderRecords.write(String(message.call), message), SYNC, stored])
    },
    next: acknowledgeAndPoll,
    visibility: (queue, { about }) => deliver(release(queue, ({ order }) => order.call === about)),
    bye: (queue, { from }) =>
      deliver({ ...release(queue, ({ by }) => by === from), free: queue.free.filter((worker) => worker !== from) }),
  },
  states: {
    empty: { guard: 'isEmpty', when: ({ waiting }) => waiting.size === 0 },
    waiting: { guard: 'hasBacklog', when: ({ waiting }) => waiting.size > 0 },
  },
})
