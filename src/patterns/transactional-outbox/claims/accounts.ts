// What went wrong when an event is published without its commit, takes effect twice, or is published out of order.

import { causesOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lossMilestone, type Milestone, repeatMilestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { Account } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { Message } from '../protocol/messages.ts'
import {
  citedOrder,
  commitMilestone,
  diskLimitOf,
  EVENT,
  type OutboxViolation,
  publicationMilestone,
  publicationsOf,
} from './milestones.ts'
import { type Order, ordersFold } from './orders.ts'

export function explainPhantom(violation: OutboxViolation): Account {
  const order = citedOrder(violation, violation.evidence.at(-1), 'event')
  const { id, rollback = -1 } = order
  const sent = required(publicationsOf(violation, id)[0])
  const early = {
    event: sent,
    label: EVENT,
    says: {
      en: `@${sent.from} publishes the event for order ${id} without waiting for the commit.`,
      fr: `@${sent.from} publie l’événement de la commande ${id} sans attendre le commit.`,
    },
  }
  const event = violation.trace[rollback]
  const rolledBack = event && {
    event,
    node: 'db',
    label: 'rollback',
    says: { en: `@db rolls back order ${id}.`, fr: `@db annule la transaction de la commande ${id}.` },
  }
  const status = event
    ? { en: 'had rolled back', fr: 'avait annulée' }
    : { en: 'had not committed', fr: 'n’avait pas validée' }
  const label = { en: 'phantom event', fr: 'événement fantôme' }
  return {
    what: {
      en: `@broker stored an event for order ${id}, which @db ${status.en}.`,
      fr: `@broker a enregistré un événement pour la commande ${id}, que @db ${status.fr}.`,
    },
    ...timelineOf(violation, [early, rolledBack], { ...publicationMilestone(violation, order), label }),
  }
}

export function explainDoubleShipment(violation: OutboxViolation): Account {
  const syncs = violation.cited('disk.synced')
  const { id } = citedOrder(violation, syncs.at(-1), 'applied')
  const shipment = {
    event: required(syncs[0]),
    node: 'consumer',
    label: { en: 'shipped', fr: 'expédiée' },
    says: { en: `@consumer ships order ${id}.`, fr: `@consumer expédie la commande ${id}.` },
  }
  const reason = violation.settings.deduplicate
    ? { en: 'no longer has a record of the event', fr: 'n’a plus aucune trace de l’événement' }
    : { en: 'does not check for duplicates', fr: 'ne détecte pas les doublons' }
  const again = {
    event: required(syncs.at(-1)),
    node: 'consumer',
    label: { en: 'shipped again', fr: 'expédiée deux fois' },
    says: {
      en: `@consumer ${reason.en}, and ships order ${id} again.`,
      fr: `@consumer ${reason.fr}, et expédie de nouveau la commande ${id}.`,
    },
  }
  return {
    what: {
      en: `@consumer shipped order ${id} twice, once for each copy of its event.`,
      fr: `@consumer a expédié deux fois la commande ${id}, une fois par copie de son événement.`,
    },
    ...timelineOf(violation, [shipment, ...findSecondCopy(violation, id)], again),
    limit: diskLimitOf(violation),
  }
}

/** Two deliveries from one position in the broker's log are a redelivery. Otherwise, the event was published twice. */
function findSecondCopy(violation: OutboxViolation, id: string): (Milestone | undefined)[] {
  const { all, cited } = violation
  const deliveries = cited('disk.synced').flatMap(
    (sync) => causesOf(violation, sync).find((cause) => cause.type === 'message.delivered') ?? [],
  )
  const positions = new Set(deliveries.map(({ message }) => message.type === 'Deliver' && message.position))
  const isRedelivery = positions.size === 1
  const copies = isRedelivery
    ? deliveries
    : all('message.delivered')
        .filter(({ message }) => message.type === 'Publish' && message.id === id)
        .slice(0, 2)
  const repeat = repeatMilestone(violation, copies, { en: 'the event', fr: 'l’événement' })
  if (repeat?.event.type !== 'message.sent') return [repeat]
  const isAck = (message: Message) =>
    (isRedelivery ? message.type === 'DeliverAck' : message.type === 'PublishAck' || message.type === 'MarkSent') &&
    'id' in message &&
    message.id === id
  const lost = all('message.dropped').find(({ t, message }) => t <= repeat.event.t && isAck(message))
  return [
    lossMilestone(lost, { en: 'The acknowledgement', fr: 'L’acquittement' }, { en: 'ack', fr: 'acquittement' }),
    repeat,
  ]
}

export function explainWrongOrder(violation: OutboxViolation): Account {
  const order = citedOrder(violation, violation.evidence.at(-1), 'event', 'order')
  const other = required(lookUp(violation.fold(ordersFold).byId, required(order.swappedWith).id))
  const [first, second] = required(order.commit).id < required(other.commit).id ? [order, other] : [other, order]
  const overtaking = { ...publicationMilestone(violation, second), says: describeOvertaking(violation, first, second) }
  const [commit, publication] = [commitMilestone(violation, second), publicationMilestone(violation, first)]
  // An event that is published before its commit is out of order only once it commits.
  const [earlier, last] = commit.event === violation.evidence.at(-1) ? [publication, commit] : [commit, publication]
  return {
    what: {
      en: `@broker stored the event for order ${second.id} before the one for order ${first.id}, which had been committed first.`,
      fr: `@broker a enregistré l’événement de la commande ${second.id} avant celui de la commande ${first.id}, pourtant validée en premier.`,
    },
    ...timelineOf(violation, [commitMilestone(violation, first), overtaking, earlier], last),
    limit: diskLimitOf(violation),
  }
}

function describeOvertaking(violation: OutboxViolation, first: Order, second: Order): LocalizedText {
  const { trace, variant } = violation
  const sentAt = ({ id }: Order) => trace.indexOf(required(publicationsOf(violation, id)[0]))
  const stores = {
    en: `@broker stores the event for ${second.id} first`,
    fr: `@broker enregistre d’abord l’événement de ${second.id}`,
  }
  if (required(second.publication).id < required(second.commit).id)
    return {
      en: `${stores.en}, before that order is even committed.`,
      fr: `${stores.fr}, avant même le commit de cette commande.`,
    }
  if (sentAt(first) < sentAt(second))
    return { en: `${stores.en}, although it was sent second.`, fr: `${stores.fr}, pourtant envoyé en second.` }
  if (variant === 'pollingPublisher' && required(second.sequence) < required(first.sequence))
    return {
      en: `${stores.en}: @relay follows the sequence numbers, which are assigned when a transaction starts.`,
      fr: `${stores.fr} : @relay suit les numéros de séquence, attribués au début de chaque transaction.`,
    }
  return { en: `${stores.en}, because it was sent first.`, fr: `${stores.fr}, car il a été envoyé en premier.` }
}
