// A member of a broadcast group. Every message, including its own, goes through a hold-back queue, and its `Ordering`
// decides when to deliver it. A delivery is a write to disk, which stands for the application.
// Simplified: nothing is retransmitted, the group never changes, and a restarted member has forgotten everything.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, inOrder, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { type Broadcast, type Ordering, orderingOf } from './orderings.ts'
import { increment, type Timestamp } from './timestamps.ts'
import { type Ack, type ClockOperation, complete, send } from './trace.ts'

export const deliveryRecord = diskRecords<Pick<Broadcast, 'id' | 'origin' | 'value'>>((key) => key === 'delivery')

interface MemberContext {
  readonly self: string
  readonly index: number
  readonly peers: readonly string[]
  readonly ordering: Ordering
  readonly holdBack: boolean
  readonly clock: Timestamp
  readonly queue: readonly Broadcast[]
  /** For each broadcast, the nodes known to have it. An `Ack` may arrive before the broadcast does. */
  readonly holders: PersistentMap<readonly string[]>
  readonly delivered: readonly string[]
}

type Result = HandlerResult<MemberContext>

const SHOWN_VALUES = 50

const keyOf = ({ ordering }: MemberContext, { origin, timestamp }: Broadcast | Ack) =>
  `${origin} ${ordering.sequenceOf(origin, timestamp)}`

const holdersOf = (context: MemberContext, message: Broadcast | Ack) =>
  lookUp(context.holders, keyOf(context, message)) ?? []

const addHolder = (context: MemberContext, message: Broadcast | Ack, node: string) =>
  put(context.holders, keyOf(context, message), [...holdersOf(context, message), node])

const missingAcks = (context: MemberContext, message: Broadcast) =>
  context.peers.filter((peer) => peer !== message.origin && !holdersOf(context, message).includes(peer))

/** Delivers messages for as long as one is deliverable, because each delivery may unblock another. */
function deliverReady(context: MemberContext): Result {
  const { ordering, holdBack } = context
  const isAcknowledged = (message: Broadcast) => missingAcks(context, message).length === 0
  const effects: Effect[] = []
  let { queue, clock, delivered } = context
  for (;;) {
    const next = holdBack ? ordering.findDeliverable(queue, clock, isAcknowledged) : queue[0]
    if (!next) return { update: { queue, clock, delivered }, effects }
    queue = queue.filter((message) => message !== next)
    clock = ordering.afterDelivery(clock, next)
    delivered = [...delivered, next.value].slice(-SHOWN_VALUES)
    effects.push(deliveryRecord.write('delivery', { id: next.id, origin: next.origin, value: next.value }))
  }
}

function enqueue(context: MemberContext, message: Broadcast, effects: readonly Effect[]): Result {
  const { ordering, clock, queue, self } = context
  const update = {
    clock: ordering.afterEnqueue(clock, message),
    queue: [...queue, message].sort(ordering.compare),
    holders: addHolder(context, message, self),
  }
  return inOrder(context, { update, effects }, deliverReady)
}

function broadcast(context: MemberContext, { id, operation }: Invoked<ClockOperation>): Result {
  if (operation.type !== 'broadcast') return { effects: [complete(id, 'fail')] }
  const timestamp = increment(context.clock, context.index)
  const message = { type: 'Broadcast', origin: context.self, timestamp, value: String(operation.value), id } as const
  return enqueue(context, message, [send(context.peers, message), complete(id, 'ok', timestamp)])
}

function receive(context: MemberContext, { message }: Received<Broadcast>): Result {
  const isDuplicate = holdersOf(context, message).includes(context.self)
  if (isDuplicate) return {}
  const ack = send(context.peers, { type: 'Ack', origin: message.origin, timestamp: message.timestamp })
  return enqueue(context, message, context.ordering.usesAcks ? [ack] : [])
}

export const memberMachine = reducerMachine<
  MemberContext,
  Invoked<ClockOperation> | Received<Broadcast | Ack>,
  ClockSettings
>({
  id: 'member',
  start: ({ id, settings, variant }) => {
    const nodes = nodesOf(settings)
    const ordering = orderingOf(variant, nodes, id)
    return {
      self: id,
      index: nodes.indexOf(id),
      peers: nodes.filter((node) => node !== id),
      ordering,
      holdBack: settings.holdBack,
      clock: ordering.initialClock,
      queue: [],
      holders: EMPTY,
      delivered: [],
    }
  },
  on: {
    invoke: broadcast,
    Broadcast: receive,
    Ack: (context, { message, from }) =>
      inOrder(context, { update: { holders: addHolder(context, message, from) } }, deliverReady),
  },
  states: {
    idle: { guard: 'queueIsEmpty', when: ({ queue }) => queue.length === 0 },
    holding: { guard: 'queueHasMessages', when: ({ queue }) => queue.length > 0 },
  },
})

export const memberFields = shownFields((context: MemberContext) => {
  const { clock, delivered, queue, ordering } = context
  const pending = queue.slice(0, SHOWN_VALUES).map(({ value }) => value)
  const acks = ordering.usesAcks && { missingAcks: queue[0] ? missingAcks(context, queue[0]) : [] }
  return { clock, delivered, pending, queueLength: queue.length, ...acks }
})
