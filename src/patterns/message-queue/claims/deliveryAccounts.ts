// What went wrong when a message is processed by two workers at once, or is stuck in the queue.

import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, overdueTimelineOf, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import { formatClockSeconds } from '../../../text/durations.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { QueueSettings } from '../parameters.ts'
import { messageInKey } from '../protocol/names.ts'
import { type QueueTrace, timers } from '../protocol/trace.ts'

export type QueueViolation = Violation<QueueSettings, QueueTrace>

export const deliveriesOf = ({ all }: QueueViolation, id: number) =>
  messagesOfType(all('message.sent'), 'message').filter(({ message }) => message.message === id)

const expiriesOf = ({ all }: QueueViolation, id: number) =>
  all('timer.fired').filter(({ timer }) => timers.about(timer, 'lease') === id)

function expiryMilestone(event: TraceEvent<QueueTrace> | undefined, id: number): Milestone | undefined {
  const says = {
    en: `Message ${id} is still unacknowledged when its visibility timeout expires, so it becomes visible again.`,
    fr: `Le message ${id} n’est toujours pas acquitté à la fin de son délai de visibilité : il redevient visible.`,
  }
  return event && { event, node: 'queue', label: 'timeout', says }
}

export function explainOverlap(violation: QueueViolation): Account {
  const starts = violation.cited('timer.set')
  const [first, second] = [required(starts[0]), required(starts[1])]
  const id = required(timers.about(second.timer, 'done'))
  const delivery = deliveriesOf(violation, id).findLast(({ to }) => to === first.node || to === second.node)
  const isBeforeDelivery = ({ t }: { readonly t: number }) => t <= (delivery?.t ?? 0)
  // A message whose receipts start again at 1 has been stored a second time.
  const isStoredAgain = delivery?.message.receipt === 1
  const expiry = isStoredAgain ? undefined : expiriesOf(violation, id).findLast(isBeforeDelivery)
  const duplicate = messagesOfType(violation.all('message.delivered'), 'send').findLast(
    (event) => isStoredAgain && event.message.call === id && isBeforeDelivery(event),
  )
  const label = `message ${id}`
  const earlier = [
    {
      event: first,
      node: first.node,
      label,
      says: {
        en: `@${first.node} starts to process message ${id}.`,
        fr: `@${first.node} commence à traiter le message ${id}.`,
      },
    },
    expiryMilestone(expiry, id),
    duplicate && {
      event: duplicate,
      label: { en: 'duplicate', fr: 'doublon' },
      says: {
        en: `@queue receives a duplicate of message ${id}, which it no longer has, and stores it as a new message.`,
        fr: `@queue reçoit un doublon du message ${id}, qu’elle ne détient plus, et l’enregistre comme un nouveau message.`,
      },
    },
    delivery && {
      event: delivery,
      label: { en: 'redelivery', fr: 'relivraison' },
      says: {
        en: `@queue delivers message ${id} again, this time to @${delivery.to}.`,
        fr: `@queue livre de nouveau le message ${id}, cette fois à @${delivery.to}.`,
      },
    },
  ]
  const { diagram, ...timeline } = timelineOf(violation, earlier, {
    event: second,
    node: second.node,
    label: { en: 'same message', fr: 'même message' },
    says: {
      en: `@${second.node} starts to process it too, while @${first.node} has not finished.`,
      fr: `@${second.node} commence aussi à le traiter, alors que @${first.node} n’a pas terminé.`,
    },
  })
  const points = diagram.points?.filter(({ node }) => node !== first.node) ?? []
  return {
    what: {
      en: `@${second.node} started to process message ${id} while @${first.node} was still processing it.`,
      fr: `@${second.node} a commencé à traiter le message ${id} alors que @${first.node} le traitait encore.`,
    },
    ...timeline,
    diagram: { ...diagram, points, bars: [{ node: first.node, label, from: first.t, to: null }] },
    limit: expiry && {
      en: 'A queue cannot tell a slow worker from a crashed one, so it may deliver a message twice. Processing must be idempotent.',
      fr: 'Une file ne peut pas distinguer un worker lent d’un worker en panne, et peut donc livrer un message deux fois. Le traitement doit être idempotent.',
    },
  }
}

export function explainStuckMessage(violation: QueueViolation): Account {
  const stored = required(violation.cited('disk.written')[0])
  const id = messageInKey(stored.key)
  const deliveries = deliveriesOf(violation, id)
  const [first] = deliveries
  const count = deliveries.length
  const deadline = formatClockSeconds(violation.event.t)
  const state =
    count === 0
      ? { en: 'it had not even been delivered', fr: 'il n’avait même pas été livré' }
      : {
          en: `it was still there after ${count} ${pluralize('en', count, 'delivery', 'deliveries')}`,
          fr: `il y était toujours après ${count} ${pluralize('fr', count, 'livraison', 'livraisons')}`,
        }
  const earlier = [
    {
      event: stored,
      node: 'queue',
      label: { en: 'stored', fr: 'enregistré' },
      says: { en: `@queue stores message ${id}.`, fr: `@queue enregistre le message ${id}.` },
    },
    first && {
      event: first,
      label: `message ${id}`,
      says: {
        en: `@queue delivers it to @${first.to}.${first.message.poison ? ' It is a poison message, which always fails.' : ''}`,
        fr: `@queue le livre à @${first.to}.${first.message.poison ? ' C’est un message empoisonné, qui échoue toujours.' : ''}`,
      },
    },
    findReturn(violation, id),
  ]
  return {
    what: {
      en: `Message ${id} had to leave the queue by ${deadline.en}, but ${state.en}.`,
      fr: `Le message ${id} devait quitter la file avant ${deadline.fr}, mais ${state.fr}.`,
    },
    ...overdueTimelineOf(violation, earlier, {
      node: 'queue',
      since: stored.t,
      label: { en: `message ${id} stuck`, fr: `message ${id} bloqué` },
      says: {
        en: `Message ${id} has still not been deleted or moved to the dead-letter queue.`,
        fr: `Le message ${id} n’a toujours été ni supprimé, ni déplacé dans la dead-letter queue.`,
      },
    }),
  }
}

/** How the message first became visible again: by a negative acknowledgement, or by a timeout. */
function findReturn(violation: QueueViolation, id: number): Milestone | undefined {
  const [expiry] = expiriesOf(violation, id)
  const nack = messagesOfType(violation.all('message.delivered'), 'release').find(
    ({ message }) => message.message === id,
  )
  if (!nack || (expiry && expiry.t < nack.t)) return expiryMilestone(expiry, id)
  const says = {
    en: `@${nack.from} could not process message ${id}, and returns it to its place in the queue, ahead of newer ones.`,
    fr: `@${nack.from} n’a pas pu traiter le message ${id}, et le remet à sa place dans la file, devant les plus récents.`,
  }
  return { event: nack, label: 'nack', says }
}
