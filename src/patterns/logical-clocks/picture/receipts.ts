// The fold of the broadcast variants' picture: when each node got each of the latest messages, and when it delivered it.

import { EMPTY, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Deliveries, type Delivery, deliveriesFold, newDelivery } from '../claims/deliveries.ts'
import { shortNameOf, type UsedNames } from '../claims/names.ts'
import type { ClockSettings } from '../parameters.ts'
import type { Broadcast } from '../protocol/orderings.ts'
import type { Ack as AckMessage, ClockTrace } from '../protocol/trace.ts'
import { type Inboxes, nextInboxes } from './queues.ts'

export interface Sent {
  readonly message: Broadcast
  /** Short, and unique in the run. */
  readonly name: string
  /** Its position among the run's broadcasts, from 0. */
  readonly position: number
  readonly t: number
}

/** A message that a node has received, or has sent itself. Times are in µs. */
export interface Receipt {
  readonly node: string
  readonly sent: Sent
  readonly t: number
  /** When it left the hold-back queue, because the node delivered it or crashed. */
  readonly leftAt?: number
}

/** An acknowledgement. `id` is that of its message, and times are in µs. */
export interface Ack {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly confirmed: Sent
  readonly sent: number
  readonly arrived?: number
}

export interface Delivered extends Delivery {
  readonly t: number
}

export interface Receipts {
  readonly deliveries: Deliveries
  readonly inboxes: Inboxes
  /** By the id of the broadcast. */
  readonly sent: SortedMap<Sent>
  readonly names: UsedNames
  /** The latest of each, oldest first. Unlike a node's own lists, they survive a crash. */
  readonly receipts: readonly Receipt[]
  readonly delivered: readonly Delivered[]
  /** The latest acknowledgements, including those that are on their way or were lost. */
  readonly acks: readonly Ack[]
}

/** Enough to fill the widest diagram. */
const KEPT = 120

function addReceipt(state: Receipts, node: string, sent: Sent, t: number): Receipts {
  const isDuplicate = node in (state.deliveries.broadcasts.get(sent.message.id)?.deliveries ?? {})
  return isDuplicate ? state : { ...state, receipts: [...state.receipts, { node, sent, t }].slice(-KEPT) }
}

function endWaits(state: Receipts, leftAt: number, isOver: (receipt: Receipt) => boolean): Receipts {
  return { ...state, receipts: state.receipts.map((receipt) => (isOver(receipt) ? { leftAt, ...receipt } : receipt)) }
}

function followAck(
  state: Receipts,
  event: Extract<TraceEvent<ClockTrace>, { readonly message: unknown }>,
  message: AckMessage,
): Receipts {
  const { id, t } = event
  if (event.type === 'message.delivered')
    return { ...state, acks: state.acks.map((ack) => (ack.id === id ? { ...ack, arrived: t } : ack)) }
  const confirmed = findConfirmed(state, message)
  if (event.type !== 'message.sent' || !confirmed) return state
  return { ...state, acks: [...state.acks, { id, from: event.from, to: event.to, confirmed, sent: t }].slice(-KEPT) }
}

export function findConfirmed({ receipts }: Receipts, ack: AckMessage): Sent | undefined {
  return receipts.findLast(
    ({ sent: { message } }) => message.origin === ack.origin && message.timestamp === ack.timestamp,
  )?.sent
}

function followMessages(state: Receipts, event: TraceEvent<ClockTrace>): Receipts {
  const { t } = event
  if (event.type === 'node.crashed') return endWaits(state, t, ({ node }) => node === event.node)
  if (!('message' in event)) return state
  const { message } = event
  if (message.type === 'Ack') return followAck(state, event, message)
  if (message.type !== 'Broadcast') return state
  const known = state.sent.get(message.id)
  if (known) return event.type === 'message.delivered' ? addReceipt(state, event.to, known, t) : state
  const sent = { message, name: shortNameOf(message.value, state.names), position: state.sent.size, t }
  const after = { ...state, sent: state.sent.set(message.id, sent), names: put(state.names, sent.name, true) }
  return addReceipt(after, message.origin, sent, t)
}

function addDelivery(state: Receipts, delivery: Delivery, t: number): Receipts {
  const isDelivered = ({ node, sent }: Receipt) => node === delivery.node && sent.message.id === delivery.message.id
  return { ...endWaits(state, t, isDelivered), delivered: [...state.delivered, { ...delivery, t }].slice(-KEPT) }
}

export function receiptsFold(settings: ClockSettings): TraceFold<Receipts, ClockTrace> {
  const fold = deliveriesFold(settings)
  return {
    start: {
      deliveries: fold.start,
      inboxes: {},
      sent: SortedMap.EMPTY,
      names: EMPTY,
      receipts: [],
      delivered: [],
      acks: [],
    },
    next: (before, event, id) => {
      const deliveries = fold.next(before.deliveries, event, id)
      const inboxes = nextInboxes(before.inboxes, event)
      const isUnchanged = deliveries === before.deliveries && inboxes === before.inboxes
      const state = isUnchanged ? before : { ...before, deliveries, inboxes }
      const delivery = newDelivery(before.deliveries, deliveries)
      return delivery ? addDelivery(state, delivery, event.t) : followMessages(state, event)
    },
  }
}
