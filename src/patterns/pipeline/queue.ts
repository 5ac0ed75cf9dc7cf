// A queue: it keeps orders on its disk and hands each to one worker, who asks for the next one when it is done. Who does not
// say so within the visibility timeout has perhaps crashed: the order is handed to another one then, as Amazon SQS does it
// (visibility timeout, DeleteMessage). So an order may be worked on twice, but none is lost.
// Simplified: there is always room, an order is tried for ever, and a worker holds one at a time.
import type { Received } from '../../sim/node.ts'
import type { Settings } from '../../sim/run.ts'
import type { Message } from '../../sim/trace.ts'
import { type Act, after, cancel, erase, SYNC, send, type TimeUp, write } from '../common/acts.ts'
import { type Reaction, ruled } from '../common/ruled.ts'
import type { Role } from '../role.ts'
import type { Order } from './stages.ts'

/** `by`: the worker that has it in hand. */
interface Kept {
  readonly order: Order
  readonly by: string | null
}

interface Queue {
  readonly settings: Settings
  readonly orders: readonly Kept[]
  /** Workers that wait for an order, in the order in which they asked. */
  readonly free: readonly string[]
}

/** Gives orders to workers as long as there are both. */
function handOut({ settings, orders, free }: Queue, acts: readonly Act[] = []): Reaction<Queue> {
  const next = orders.find(({ by }) => by === null)
  const [worker, ...others] = free
  if (!next || worker === undefined) return { now: { orders, free }, acts }
  const { order } = next
  const giving = send(worker, { ...order, type: 'order' })
  if (settings.keepUntilDone !== true) {
    const left = orders.filter((one) => one !== next)
    return handOut({ settings, orders: left, free: others }, [...acts, erase(String(order.call)), giving])
  }
  return handOut(
    { settings, orders: orders.map((one) => (one === next ? { order, by: worker } : one)), free: others },
    [...acts, giving, after(Number(settings.visibilityTimeout), 'visibility', order.call)],
  )
}

/** Nobody has these in hand any more. */
const released = (orders: Queue['orders'], which: (kept: Kept) => boolean) =>
  orders.map((one) => (which(one) ? { ...one, by: null } : one))

const machine = ruled<Queue>({
  id: 'queue',
  start: ({ settings, disk }) => ({
    settings,
    // A damaged record is none.
    orders: Object.values(disk).flatMap((order) => (order === null ? [] : [{ order: order as Order, by: null }])),
    free: [],
  }),
  hears: {
    put: (queue, { from, message }: Received<Order>) => {
      const stored = send(from, { type: 'stored', call: message.call })
      if (queue.orders.some(({ order }) => order.call === message.call)) return { acts: [stored] }
      const orders = [...queue.orders, { order: message, by: null }]
      return handOut({ ...queue, orders }, [write(String(message.call), message), SYNC, stored])
    },
    next: (queue, { from, message: { done } }: Received<Message & { readonly done: number | null }>) => {
      const orders = queue.orders.filter(({ order }) => order.call !== done)
      const isNews = done !== null && orders.length < queue.orders.length
      const acts = isNews ? [cancel('visibility', done), erase(String(done))] : []
      // It has not heard that it was given one, or has forgotten it.
      const its = orders.find(({ by }) => by === from)
      if (its) return { now: { orders }, acts: [...acts, send(from, { ...its.order, type: 'order' })] }
      return handOut({ ...queue, orders, free: [...queue.free.filter((one) => one !== from), from] }, acts)
    },
    visibility: (queue, { about }: TimeUp) =>
      handOut({ ...queue, orders: released(queue.orders, ({ order }) => order.call === about) }),
    bye: (queue, { from }: Received<Message>) =>
      handOut({
        ...queue,
        orders: released(queue.orders, ({ by }) => by === from),
        free: queue.free.filter((one) => one !== from),
      }),
  },
  states: { empty: 'nobodyWaits', waiting: 'somebodyWaits' },
  conditions: {
    nobodyWaits: ({ orders }) => orders.every(({ by }) => by !== null),
    somebodyWaits: ({ orders }) => orders.some(({ by }) => by === null),
  },
})

export const queue: Role = {
  title: { en: 'Queue', fr: 'File' },
  machine,
  show: ({ orders }: Queue) => ({
    waiting: orders.filter(({ by }) => by === null).length,
    givenTo: orders.flatMap(({ by }) => by ?? []),
  }),
  states: {
    empty: { title: { en: 'empty', fr: 'vide' }, tone: 'calm' },
    waiting: { title: { en: 'orders wait', fr: 'des commandes attendent' }, tone: 'waiting' },
  },
  fields: {
    waiting: { en: 'Orders that wait', fr: 'Commandes en attente' },
    givenTo: { en: 'Workers that have one in hand', fr: 'Exécutants qui en ont une en main' },
  },
  labels: [{ field: 'waiting', title: { en: 'waiting', fr: 'en attente' }, states: ['waiting'] }],
  messages: {
    order: { title: { en: 'Here is an order to work on.', fr: 'Voici une commande à traiter.' }, tone: 'command' },
    stored: { title: { en: '“I have stored it.”', fr: '« Je l’ai enregistrée. »' }, tone: 'answer' },
  },
}
