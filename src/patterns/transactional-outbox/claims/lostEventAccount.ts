// What went wrong when the event of a committed order does not reach the broker in time.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { lossMilestone, type Milestone, overdueTimelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { Account } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import { cursorOf } from '../parameters.ts'
import type { Message } from '../protocol/messages.ts'
import { offsetRecord } from '../protocol/records.ts'
import { citedOrder, commitMilestone, diskLimitOf, EVENT, type OutboxViolation, publicationsOf } from './milestones.ts'
import { type Order, ordersFold } from './orders.ts'

export function explainLostEvent(violation: OutboxViolation): Account {
  const order = citedOrder(violation, violation.cited('disk.synced')[0], 'order')
  const commit = commitMilestone(violation, order)
  const since = commit.event.t
  const { en, fr } = formatDuration(violation.event.t - since)
  const reasons =
    findUnconfirmed(violation, order) ??
    findForgotten(violation, order) ??
    findSkipped(violation, order) ??
    findLateStart(violation, order, since) ??
    findBacklog(violation, order)
  const says = {
    en: `@broker still has no event for order ${order.id}, so the order has not been shipped.`,
    fr: `@broker n’a toujours pas l’événement de la commande ${order.id}, qui n’a donc pas été expédiée.`,
  }
  const end = { node: 'broker', since, says, label: { en: 'event missing', fr: 'événement manquant' } }
  return {
    what: {
      en: `@db committed order ${order.id}, but ${en} later @broker had still not stored its event.`,
      fr: `@db a validé la commande ${order.id}, mais ${fr} plus tard, @broker n’avait toujours pas enregistré son événement.`,
    },
    ...overdueTimelineOf(violation, [commit, ...(reasons ?? [])], end),
    limit: diskLimitOf(violation),
  }
}

type Reasons = (Milestone | undefined)[] | undefined

function lossOf({ trace }: OutboxViolation, { loss = -1 }: Order): Milestone | undefined {
  const event = trace[loss]
  return event?.type === 'message.dropped'
    ? lossMilestone(event, { en: 'The event', fr: 'L’événement' }, EVENT)
    : undefined
}

function findUnconfirmed(violation: OutboxViolation, order: Order): Reasons {
  const event = publicationsOf(violation, order.id).at(-1)
  if (!event || violation.settings.awaitAck) return undefined
  const says = {
    en: `@${event.from} sends the event and counts it as published, without waiting for an acknowledgement.`,
    fr: `@${event.from} envoie l’événement et le considère comme publié, sans attendre d’acquittement.`,
  }
  return [
    { event, node: event.from, says, label: { en: 'no ack awaited', fr: 'sans acquittement' } },
    lossOf(violation, order),
  ]
}

/** In a dual write, the service can miss the commit, or lose the event with its memory. */
function findForgotten(violation: OutboxViolation, order: Order): Reasons {
  const { all, variant, settings } = violation
  if (variant !== 'dualWrite') return undefined
  const isAbout =
    (type: 'Transaction' | 'TransactionResult') =>
    ({ message }: { message: Message }) =>
      message.type === type && message.id === order.id
  const begunAt = required(all('message.sent').find(isAbout('Transaction'))).t
  const event = all('node.restarted').find(({ node, t }) => node === 'service' && t > begunAt)
  const lostResult = all('message.dropped').find(isAbout('TransactionResult'))
  if (
    settings.publishAfterCommit &&
    lostResult &&
    lostResult.reason !== 'crashed' &&
    !all('message.delivered').some(isAbout('TransactionResult'))
  )
    return [
      lossMilestone(
        lostResult,
        { en: 'The result of the commit', fr: 'Le résultat du commit' },
        { en: 'result', fr: 'résultat' },
      ),
    ]
  if (!event || publicationsOf(violation, order.id).some(({ t }) => t >= event.t)) return undefined
  const says = {
    en: '@service comes back without the event, which existed only in its memory.',
    fr: '@service repart sans l’événement, qui n’existait que dans sa mémoire.',
  }
  return [
    lossOf(violation, order),
    { event, node: 'service', says, label: { en: 'event forgotten', fr: 'événement oublié' } },
  ]
}

function findSkipped({ all, settings, variant }: OutboxViolation, order: Order): Reasons {
  const cursor = cursorOf(settings, variant)
  const number = cursor && order[cursor]
  if (!number || order.wasSent) return undefined
  const event = all('disk.written').find((write) => (offsetRecord.writtenBy(write) ?? 0) >= number)
  if (!event) return undefined
  const says = {
    en: `@relay moves on past number ${event.value}, so it will never read this order’s event, which gets number ${number}.`,
    fr: `@relay avance jusqu’au numéro ${event.value} : il ne lira jamais l’événement de cette commande, qui reçoit le numéro ${number}.`,
  }
  return [{ event, node: 'relay', says, label: { en: `skips no. ${number}`, fr: `saute le n°\u00a0${number}` } }]
}

/** The event was first sent in the second half of the time that has passed since its commit. */
function findLateStart(violation: OutboxViolation, order: Order, committedAt: number): Reasons {
  const [event] = publicationsOf(violation, order.id)
  if (!event || event.t - committedAt < violation.event.t - event.t) return undefined
  const { en, fr } = formatDuration(event.t - committedAt)
  const says = {
    en: `@${event.from} only gets to this event ${en} after the commit.`,
    fr: `@${event.from} n’envoie cet événement que ${fr} après le commit.`,
  }
  return [{ event, says, label: EVENT }]
}

/** The publisher was still sending other events just before the deadline. */
function findBacklog(violation: OutboxViolation, { id, wasSent }: Order): Reasons {
  const { all, fold, settings } = violation
  const event = all('message.sent').findLast(({ message }) => message.type === 'Publish' && message.id !== id)
  const isRecent = event && violation.event.t - event.t <= settings.retryTimeout * US_PER_MS
  if (!isRecent || wasSent || hasDamagedDisk(violation) || fold(ordersFold).unpublished.size < 2) return undefined
  const says = {
    en: `@${event.from} is still working through other events, one at a time.`,
    fr: `@${event.from} en est encore à publier d’autres événements, un par un.`,
  }
  return [{ event, node: event.from, says, label: { en: 'backlog', fr: 'en retard' } }]
}
