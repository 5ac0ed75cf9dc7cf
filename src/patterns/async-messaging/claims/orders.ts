// Tracks each order through the trace: when it was placed, accepted and stored, and where copies of it are.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { DiskKeys, TraceEvent } from '../../../sim/trace.ts'
import { orderOf } from '../protocol/queue.ts'
import type { MessagingTrace } from '../protocol/trace.ts'
import { NO_OUTAGES, type Outages, trackOutages } from './outages.ts'

/** How many copies of an order each place holds. */
type Copies = Readonly<Record<'shop' | 'network' | 'queue' | 'queueDisk' | 'dbMemory' | 'dbDisk', number>>

/** Times are in µs. */
export interface Order {
  readonly call: number
  /** The trace event that placed it. */
  readonly id: number
  readonly placedAt: number
  /** When the customer received the confirmation. */
  readonly accepted: number | null
  readonly stored: number | null
  /** When its last copy disappeared. A timeout alone does not lose an order: it may still reach the database. */
  readonly lost: number | null
  readonly copies: Copies
}

export interface Orders extends Outages {
  /** By operation id. */
  readonly all: SortedMap<Order>
  /** Orders that are neither stored nor lost, and how many of them the queue holds. */
  readonly waiting: SortedMap<Order>
  readonly queued: number
  readonly lost: number
  /** How many of the lost orders had been confirmed to the customer. */
  readonly lostAccepted: number
  /** The first order that was both accepted and lost. */
  readonly firstAcceptedLoss: Order | null
  /** The longest time from placing an order to its confirmation, to any response, to its storage, and to its loss while it waited (µs). */
  readonly longest: Readonly<Record<'accepted' | 'answered' | 'stored' | 'lost', number>>
}

const START: Orders = {
  ...NO_OUTAGES,
  all: SortedMap.EMPTY,
  waiting: SortedMap.EMPTY,
  queued: 0,
  lost: 0,
  lostAccepted: 0,
  firstAcceptedLoss: null,
  longest: { accepted: 0, answered: 0, stored: 0, lost: 0 },
}

const NO_COPIES: Copies = { shop: 0, network: 0, queue: 0, queueDisk: 0, dbMemory: 0, dbDisk: 0 }

const isWaiting = ({ stored, lost }: Order) => stored === null && lost === null
const isQueued = (order: Order) => isWaiting(order) && order.copies.queue > 0
const isAcceptedLoss = ({ accepted, lost }: Order) => accepted !== null && lost !== null

/** Splits the lost orders. Beside a queue, those that were never confirmed are counted apart, since it did not lose them. */
export function countLosses({ lost, lostAccepted }: Orders, variant: string) {
  return variant === 'synchronous' ? { lost, unconfirmed: 0 } : { lost: lostAccepted, unconfirmed: lost - lostAccepted }
}

export function ordersFold(variant: string): TraceFold<Orders, MessagingTrace> {
  return {
    start: START,
    next: (before, event, id) => trackOutages(trackCopies(before, event, id), event, variant === 'batch'),
  }
}

type Change = (copies: Copies) => Partial<Copies>

function trackCopies(before: Orders, event: TraceEvent<MessagingTrace>, id: number): Orders {
  const changeOne = (call: number, change: Change) => changeCopies(before, [call], change, event.t)
  const changeAll = (change: Change) => changeCopies(before, affectedCalls(before, change), change, event.t)
  switch (event.type) {
    case 'operation.invoked': {
      const { id: call, t: placedAt } = event
      const order = { call, id, placedAt, accepted: null, stored: null, lost: null, copies: { ...NO_COPIES, shop: 1 } }
      return { ...before, all: before.all.set(call, order), waiting: before.waiting.set(call, order) }
    }
    case 'operation.completed': {
      const order = before.all.get(event.id)
      const accepted = event.outcome === 'ok' ? event.t : null
      return order
        ? update(before, order, { ...order, accepted, copies: { ...order.copies, shop: 0 } }, event.t)
        : before
    }
    case 'message.sent':
    case 'message.duplicated':
      if (event.message.type === 'order')
        return changeOne(event.message.call, ({ network }) => ({ network: network + 1 }))
      if (event.type === 'message.duplicated' || event.from !== 'db') return before
      return changeOne(event.message.call, ({ dbMemory }) => ({ dbMemory: dbMemory - 1 }))
    case 'message.dropped':
    case 'message.delivered':
      if (event.message.type !== 'order') return before
      return changeOne(event.message.call, ({ network, dbMemory }) => ({
        network: network - 1,
        ...(event.type === 'message.delivered' && (event.to === 'db' ? { dbMemory: dbMemory + 1 } : { queue: 1 })),
      }))
    case 'disk.synced':
    case 'disk.erased':
    case 'disk.lost':
      return changeCopies(before, event.keys.map(orderOf), () => diskChange(event), event.t)
    case 'node.crashed':
      return event.node === 'shop' ? before : changeAll(() => (event.node === 'db' ? { dbMemory: 0 } : { queue: 0 }))
    case 'node.restarted':
      return event.node === 'queue' ? changeAll(({ queueDisk }) => ({ queue: queueDisk })) : before
    default:
      return before
  }
}

function diskChange({ type, node }: DiskKeys): Partial<Copies> {
  const count = type === 'disk.synced' ? 1 : 0
  if (node === 'db') return { dbDisk: count }
  // The queue erases an order when it removes it from memory, even if it never wrote it to disk.
  return type === 'disk.erased' ? { queueDisk: 0, queue: 0 } : { queueDisk: count }
}

/** The orders that a change alters. The others must stay the same objects, so that checkpoints can share them. */
function affectedCalls({ all }: Orders, change: Change): number[] {
  const isAffected = ({ copies }: Order) =>
    Object.entries(change(copies)).some(([place, count]) => copies[place as keyof Copies] !== count)
  return all
    .values()
    .filter(isAffected)
    .map(({ call }) => call)
}

function changeCopies(before: Orders, calls: readonly number[], change: Change, t: number): Orders {
  return calls.reduce((orders, call) => {
    const order = orders.all.get(call)
    if (!order) return orders
    return update(orders, order, { ...order, copies: { ...order.copies, ...change(order.copies) } }, t)
  }, before)
}

/** Replaces an order with its changed version, and updates the totals. */
function update(orders: Orders, old: Order, changed: Order, t: number): Orders {
  const { call, placedAt, accepted, copies } = changed
  const stored = copies.dbDisk > 0 ? (old.stored ?? t) : null
  const order = { ...changed, stored, lost: Object.values(copies).some((count) => count > 0) ? null : (old.lost ?? t) }
  return {
    ...orders,
    all: orders.all.set(call, order),
    waiting: isWaiting(order) ? orders.waiting.set(call, order) : orders.waiting.delete(call),
    queued: orders.queued + Number(isQueued(order)) - Number(isQueued(old)),
    lost: orders.lost + Number(order.lost !== null) - Number(old.lost !== null),
    lostAccepted: orders.lostAccepted + Number(isAcceptedLoss(order)) - Number(isAcceptedLoss(old)),
    firstAcceptedLoss: orders.firstAcceptedLoss ?? (isAcceptedLoss(order) ? order : null),
    longest: {
      accepted: Math.max(orders.longest.accepted, (accepted ?? 0) - placedAt),
      answered: Math.max(orders.longest.answered, copies.shop < old.copies.shop ? t - placedAt : 0),
      stored: Math.max(orders.longest.stored, (stored ?? 0) - placedAt),
      lost: Math.max(orders.longest.lost, isWaiting(old) && order.lost !== null ? t - placedAt : 0),
    },
  }
}
