// Captions for the first order's journey, for orders that fail, for an outage of the broker, and for each event that is
// at risk, duplicated or out of order.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { failureCaptions } from '../../../pattern-parts/views/failureCaptions.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { OperationInvoked, TraceEvent } from '../../../sim/trace.ts'
import { isKnownToDatabase, type Order, type Orders, ordersFold, storedOrder } from '../claims/orders.ts'
import { type Cursor, cursorOf, type OutboxSettings } from '../parameters.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

export function captions(settings: OutboxSettings, variant: string): Captions {
  return combineCaptions(orderCaptions(settings, variant), messageCaptions(settings), failureCaptions(onFailure))
}

function orderCaptions(settings: OutboxSettings, variant: string): Captions {
  const cursor = cursorOf(settings, variant)
  return captionsFromFold(ordersFold, (event, before, orders) => {
    switch (event.type) {
      case 'disk.synced':
        return onSync(event, orders, cursor)
      case 'node.crashed':
        return onCrash(event.node, orders, variant)
      case 'node.restarted':
        return event.node === 'broker' && BROKER_RESTART
      case 'message.delivered': {
        const { message } = event
        return message.type === 'Transaction' && isKnownToDatabase(before, message.id) && repeatedOrder(message.id)
      }
      default:
        return null
    }
  })
}

function messageCaptions({ awaitAck }: OutboxSettings): Captions {
  return eventCaptions<OutboxTrace>((event) => {
    if (event.type === 'message.dropped' && event.message.type === 'Publish')
      return awaitAck ? willResend(event.message.id) : willNotResend(event.message.id)
    if (event.type !== 'message.sent') return null
    const { message } = event
    if (message.type === 'TransactionResult' && !message.committed) return rolledBack(message.id)
    return message.type === 'DeliverAck' && message.ignored && ignoredDuplicate(message.id)
  })
}

function onSync(event: TraceEvent<OutboxTrace>, orders: Orders, cursor: Cursor): Caption | null {
  const committed = storedOrder(event, 'order', orders)
  if (committed) return outOfOrder(committed) ?? onCommit(committed, orders, cursor)
  const published = storedOrder(event, 'event', orders)
  if (published) return onPublication(published)
  const applied = storedOrder(event, 'applied', orders)
  return applied && applied.applications.length > 1 ? shippedTwice(applied.id) : null
}

function onCrash(node: string, { unpublished }: Orders, variant: string): Caption | null {
  if (node === 'broker') return BROKER_CRASH
  const waiting = unpublished.last()?.value.order
  if (node !== 'service' || waiting === undefined) return null
  return variant === 'dualWrite' ? crashInDualWrite(waiting) : crashWithOutbox(waiting)
}

function onFailure({ operation }: OperationInvoked<OutboxTrace>): Caption {
  if (operation.rollback)
    return {
      says: {
        en: 'The order fails, because the request asked for a rollback.',
        fr: 'La commande échoue, car la requête demandait un rollback.',
      },
    }
  return {
    once: 'databaseError',
    says: {
      en: 'The order fails, because an error in the database has rolled back its transaction.',
      fr: 'La commande échoue, car une erreur de la base a annulé sa transaction.',
    },
  }
}

function onCommit({ id, sequence }: Order, { offset }: Orders, cursor: Cursor): Caption {
  if (sequence === undefined)
    return {
      node: 'db',
      once: 'commit',
      says: {
        en: `The database commits order ${id}. Publishing its event is a separate step.`,
        fr: `La base valide la commande ${id}. La publication de son événement est une opération distincte.`,
      },
    }
  if (cursor === 'sequence' && sequence < offset)
    return {
      node: 'db',
      explains: ['no-lost-event'],
      says: {
        en: `Order ${id} commits with sequence number ${sequence}. The relay is already at ${offset}, so it will never read this event.`,
        fr: `La commande ${id} est validée avec le numéro ${sequence}. Le relais en est déjà au numéro ${offset} : il ne lira jamais cet événement.`,
      },
    }
  return {
    node: 'db',
    once: 'commit',
    says: {
      en: `The database commits order ${id} and its event in one transaction.`,
      fr: `La base valide la commande ${id} et son événement dans une même transaction.`,
    },
  }
}

function onPublication(order: Order): Caption {
  const { id, commit, copies } = order
  if (!commit)
    return {
      node: 'broker',
      once: 'phantom',
      explains: ['no-phantom-event'],
      says: {
        en: `The broker stores an event for order ${id}, which has not been committed.`,
        fr: `Le broker enregistre un événement pour la commande ${id}, qui n’a pas été validée.`,
      },
    }
  if (copies > 1)
    return {
      node: 'broker',
      once: `duplicate ${id}`,
      says: {
        en: `The broker receives the event for order ${id} a second time, and stores it again.`,
        fr: `Le broker reçoit une deuxième fois l’événement de la commande ${id}, et l’enregistre de nouveau.`,
      },
    }
  return (
    outOfOrder(order) ?? {
      node: 'broker',
      once: 'publication',
      says: {
        en: `The broker stores the event for order ${id}, and forwards it to the warehouse.`,
        fr: `Le broker enregistre l’événement de la commande ${id} et le transmet à l’entrepôt.`,
      },
    }
  )
}

function outOfOrder({ id, commit, swappedWith: other }: Order): Caption | undefined {
  if (!other || !commit) return undefined
  const [first, second] = commit.id < other.commit.id ? [id, other.id] : [other.id, id]
  return {
    node: 'broker',
    once: 'outOfOrder',
    explains: ['commit-order'],
    says: {
      en: `Order ${first} was committed before order ${second}, but its event reached the broker later.`,
      fr: `La commande ${first} a été validée avant la commande ${second}, mais son événement est arrivé plus tard au broker.`,
    },
  }
}

const repeatedOrder = (id: string): Caption => ({
  node: 'db',
  once: `repeated ${id}`,
  says: {
    en: `The database has already received order ${id}, so it ignores this request and sends no response.`,
    fr: `La base a déjà reçu la commande ${id} : elle ignore cette requête et n’y répond pas.`,
  },
})

const shippedTwice = (id: string): Caption => ({
  node: 'consumer',
  once: `shipped ${id}`,
  explains: ['applied-once'],
  says: {
    en: `The warehouse doesn’t recognize the duplicate, so it ships order ${id} a second time.`,
    fr: `L’entrepôt ne reconnaît pas le doublon : il expédie la commande ${id} une deuxième fois.`,
  },
})

const crashInDualWrite = (id: string): Caption => ({
  node: 'service',
  explains: ['no-lost-event'],
  says: {
    en: `The service crashes before the event for order ${id} reaches the broker. It won’t remember that event when it restarts.`,
    fr: `Le service plante avant que l’événement de la commande ${id} parvienne au broker. Au redémarrage, il l’aura oublié.`,
  },
})

const crashWithOutbox = (id: string): Caption => ({
  node: 'service',
  says: {
    en: `The service crashes, but the event for order ${id} is already stored in the outbox.`,
    fr: `Le service plante, mais l’événement de la commande ${id} est déjà enregistré dans l’outbox.`,
  },
})

const BROKER_CRASH: Caption = {
  node: 'broker',
  says: {
    en: 'The broker crashes. It keeps the events that are on its disk, but cannot accept new ones.',
    fr: 'Le broker plante. Il garde ses événements sur disque, mais ne peut plus en recevoir.',
  },
}

const BROKER_RESTART: Caption = {
  node: 'broker',
  says: {
    en: 'The broker restarts, and can accept events again.',
    fr: 'Le broker redémarre et peut de nouveau recevoir des événements.',
  },
}

const rolledBack = (id: string): Caption => ({
  node: 'db',
  once: 'rollback',
  says: {
    en: `The transaction for order ${id} is rolled back, so the database saves nothing.`,
    fr: `La transaction de la commande ${id} est annulée : la base n’enregistre rien.`,
  },
})

const ignoredDuplicate = (id: string): Caption => ({
  node: 'consumer',
  once: `ignored ${id}`,
  says: {
    en: `The warehouse has already shipped order ${id}, so it ignores the duplicate.`,
    fr: `L’entrepôt a déjà expédié la commande ${id} : il ignore le doublon.`,
  },
})

const willResend = (id: string): Caption => ({
  once: 'resend',
  says: {
    en: `The event for order ${id} doesn’t reach the broker. It will be resent after the timeout.`,
    fr: `L’événement de la commande ${id} n’atteint pas le broker. Il sera renvoyé après le timeout.`,
  },
})

const willNotResend = (id: string): Caption => ({
  once: 'noResend',
  explains: ['no-lost-event'],
  says: {
    en: `The event for order ${id} doesn’t reach the broker. It already counts as published, so it won’t be resent.`,
    fr: `L’événement de la commande ${id} n’atteint pas le broker. Déjà considéré comme publié, il ne sera pas renvoyé.`,
  },
})
