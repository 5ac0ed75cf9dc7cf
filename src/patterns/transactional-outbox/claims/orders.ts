// Follows each order from the database to the consumer, using only disks and messages. The claims, captions, charts and
// picture all read this fold.

import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Message } from '../protocol/messages.ts'
import { offsetRecord, parseKey, type StoredRecord } from '../protocol/records.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

export interface Order {
  readonly id: string
  readonly commit?: EventRef
  readonly position?: number
  readonly sequence?: number
  /** The value of `databaseCrashes` when its transaction last reached the database. */
  readonly receivedAfterCrashes?: number
  /** The id of the trace event in which the database reported its rollback. */
  readonly rollback?: number
  /** True once its event has been sent to the broker, whether or not it arrived. */
  readonly wasSent?: boolean
  /** The id of the trace event in which its event was last lost on the way to the broker. */
  readonly loss?: number
  readonly isMarked?: boolean
  /** When the broker first stored its event. */
  readonly publication?: EventRef
  /** The number of copies of its event that the broker has stored. */
  readonly copies: number
  /** The ids of the trace events in which the consumer applied its event. */
  readonly applications: readonly number[]
  /** True once the consumer has ignored a duplicate of its event. */
  readonly wasIgnored?: boolean
  /** An order whose event and this one's reached the broker in the opposite order from their commits. */
  readonly swappedWith?: PublishedOrder
}

export type PublishedOrder = Pick<Required<Order>, 'id' | 'commit' | 'publication'>

export interface Orders {
  readonly byId: PersistentMap<Order>
  /** The ids of the latest orders, oldest first. */
  readonly recent: readonly string[]
  /** The commits whose event has not reached the broker, oldest first. */
  readonly unpublished: SortedMap<EventRef & { readonly order: string }>
  /** The latest order to become both committed and published. */
  readonly lastPublished?: PublishedOrder
  /** The id of the latest order whose event was duplicated, out of order, or published without a commit. */
  readonly lastAnomaly?: string
  /** The offset on the relay's disk. */
  readonly offset: number
  readonly databaseCrashes: number
  /** True once an order has been rolled back without its event having been sent. */
  readonly hasSilentRollback: boolean
  /** The number of records written to each table. */
  readonly totals: Readonly<Record<StoredRecord['table'], number>>
}

const MAX_RECENT = 6

/** The records that the event makes durable. */
export const recordsOf = (event: TraceEvent<OutboxTrace>) =>
  event.type === 'disk.synced' ? event.keys.flatMap((key) => parseKey(key) ?? []) : []

/** The order for which the event makes a record of `table` durable, as it is in `orders`. */
export function storedOrder(
  event: TraceEvent<OutboxTrace>,
  table: StoredRecord['table'],
  orders: Orders,
): Order | undefined {
  const record = recordsOf(event).find((candidate) => candidate.table === table)
  return record && lookUp(orders.byId, record.id)
}

/** True if the database would ignore a transaction with this id. After a crash, it only knows the committed orders. */
export function isKnownToDatabase({ byId, databaseCrashes }: Orders, id: string): boolean {
  const order = lookUp(byId, id)
  return order?.commit !== undefined || order?.receivedAfterCrashes === databaseCrashes
}

function updateOrder(orders: Orders, id: string, change: (order: Order) => Partial<Order>): Orders {
  const known = lookUp(orders.byId, id)
  const order = known ?? { id, copies: 0, applications: [] }
  const recent = known ? orders.recent : [...orders.recent.slice(1 - MAX_RECENT), id]
  return { ...orders, recent, byId: put(orders.byId, id, { ...order, ...change(order) }) }
}

function changeFor({ table, number }: StoredRecord, order: Order, now: EventRef): Partial<Order> {
  switch (table) {
    case 'order':
      return { commit: order.commit ?? now, position: number }
    case 'outbox':
      return { sequence: number }
    case 'sent':
      return { isMarked: true }
    case 'event':
      return { publication: order.publication ?? now, copies: order.copies + 1 }
    case 'applied':
      return { applications: [...order.applications, now.id] }
  }
}

function addRecord(before: Orders, record: StoredRecord, now: EventRef): Orders {
  const { table, id } = record
  const totals = { ...before.totals, [table]: before.totals[table] + 1 }
  const orders = updateOrder({ ...before, totals }, id, (order) => changeFor(record, order, now))
  const { commit, publication, copies, applications } = lookUp(orders.byId, id) as Order
  if (table === 'applied') return applications.length > 1 ? { ...orders, lastAnomaly: id } : orders
  if (table === 'event' && (copies > 1 || !commit)) return { ...orders, lastAnomaly: id }
  if (!commit || (commit !== now && publication !== now) || table === 'outbox') return orders
  if (publication) return addPublished(orders, { id, commit, publication })
  return { ...orders, unpublished: orders.unpublished.set(commit.id, { ...commit, order: id }) }
}

function addPublished(before: Orders, order: PublishedOrder): Orders {
  const orders = { ...before, unpublished: before.unpublished.delete(order.commit.id) }
  const last = before.lastPublished
  if (!last || (last.commit.id < order.commit.id && last.publication.id < order.publication.id))
    return { ...orders, lastPublished: order }
  return updateOrder({ ...orders, lastAnomaly: order.id }, order.id, () => ({ swappedWith: last }))
}

function afterSending(orders: Orders, message: Message, eventId: number): Orders {
  switch (message.type) {
    case 'Publish':
      return updateOrder(orders, message.id, () => ({ wasSent: true }))
    case 'TransactionResult': {
      if (message.committed) return orders
      const hasSilentRollback = orders.hasSilentRollback || !lookUp(orders.byId, message.id)?.wasSent
      return updateOrder({ ...orders, hasSilentRollback }, message.id, () => ({ rollback: eventId }))
    }
    case 'DeliverAck':
      return message.ignored ? updateOrder(orders, message.id, () => ({ wasIgnored: true })) : orders
    default:
      return orders
  }
}

function next(orders: Orders, event: TraceEvent<OutboxTrace>, eventId: number): Orders {
  if (event.type === 'disk.synced')
    return recordsOf(event).reduce((latest, record) => addRecord(latest, record, { t: event.t, id: eventId }), orders)
  if (event.type === 'disk.written') {
    const offset = offsetRecord.writtenBy(event)
    return offset === undefined ? orders : { ...orders, offset: offset ?? 0 }
  }
  if (event.type === 'node.crashed' && event.node === 'db')
    return { ...orders, databaseCrashes: orders.databaseCrashes + 1 }
  if (event.type === 'message.dropped' && event.message.type === 'Publish')
    return updateOrder(orders, event.message.id, () => ({ loss: eventId }))
  if (event.type === 'message.delivered' && event.message.type === 'Transaction')
    return updateOrder(orders, event.message.id, () => ({ receivedAfterCrashes: orders.databaseCrashes }))
  return event.type === 'message.sent' ? afterSending(orders, event.message, eventId) : orders
}

export const ordersFold: TraceFold<Orders, OutboxTrace> = {
  start: {
    byId: EMPTY,
    recent: [],
    unpublished: SortedMap.EMPTY,
    offset: 0,
    databaseCrashes: 0,
    hasSilentRollback: false,
    totals: { order: 0, outbox: 0, sent: 0, event: 0, applied: 0 },
  },
  next,
}

/** The time from the commit to the publication, as a list that is empty unless they happened in that order. */
export const delayMsOf = ({ commit, publication }: Order): number[] =>
  commit && publication && publication.t >= commit.t ? [(publication.t - commit.t) / US_PER_MS] : []
