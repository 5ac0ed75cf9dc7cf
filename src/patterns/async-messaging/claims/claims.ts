// The durability claim: an order that was confirmed to the customer is never lost.
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { MessagingSettings } from '../parameters.ts'
import type { MessagingTrace } from '../protocol/trace.ts'
import { explainLostOrder } from './accounts.ts'
import { type Orders, ordersFold } from './orders.ts'

/** True for a fault that strikes a copy of an accepted order. */
function endangersAcceptedOrder(event: TraceEvent<MessagingTrace>, { all }: Orders): boolean {
  if (event.type === 'message.dropped')
    return event.message.type === 'order' && all.get(event.message.call)?.accepted != null
  if ((event.type !== 'node.crashed' && event.type !== 'disk.lost') || event.node === 'shop') return false
  return all
    .values()
    .some(
      ({ accepted, stored, copies }) =>
        accepted !== null &&
        (event.node === 'db' ? stored !== null || copies.dbMemory > 0 : copies.queue + copies.queueDisk > 0),
    )
}

export const claims: readonly Claim<MessagingSettings>[] = [
  {
    id: 'accepted-not-lost',
    kind: 'safety',
    title: { en: 'Durability of accepted orders', fr: 'Durabilité des commandes acceptées' },
    sentence: {
      en: 'Once an order has been confirmed to the customer, it is either in the database or still on its way there.',
      fr: 'Une fois confirmée au client, une commande est soit dans la base, soit encore en cours d’acheminement.',
    },
    assumes: {
      en: 'If there is a queue, it writes each order to disk before accepting it. Disks keep their data.',
      fr: 'S’il y a une file, elle écrit chaque commande sur disque avant de l’accepter. Les disques conservent leurs données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'accepted-and-gone',
    explain: explainLostOrder,
    promised: ({ persistent }, variant) => variant === 'synchronous' || persistent,
    monitor: (_, variant) => {
      const { start, next } = ordersFold(variant)
      return exercisedBy(
        (_event, { state }) => state.isTested,
        safetyMonitor({ orders: start, isTested: false }, (before, event: TraceEvent<MessagingTrace>, id, broken) => {
          const orders = next(before.orders, event, id)
          if (orders === before.orders) return before
          if (orders.firstAcceptedLoss) broken(orders.firstAcceptedLoss.id, id)
          return { orders, isTested: before.isTested || endangersAcceptedOrder(event, before.orders) }
        }),
      )
    },
  },
]
