// Captions that explain deliveries, crashes, redeliveries, ignored acknowledgements and dead letters.

import type { Caption } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { QueueSettings } from '../parameters.ts'
import { type Activity, activityFold, timesProcessed, workersOn } from '../picture/activity.ts'
import { consumerFields } from '../protocol/consumer.ts'
import type { Delivery } from '../protocol/messages.ts'

/** A poison message can be delivered forever, so only its first deliveries get a caption. */
const MAX_CAPTIONED_DELIVERIES = 3

export const captions = (settings: QueueSettings) =>
  captionsFromFold(activityFold, (event, before, after): Caption | null => {
    switch (event.type) {
      case 'message.sent':
        if (event.message.type === 'full') return QUEUE_FULL
        return event.message.type === 'message' ? describeDelivery(event.message, event.to, after, settings) : null
      case 'message.delivered':
        return event.message.type === 'delete' ? describeIgnoredAck(event.from, event.message.message, after) : null
      case 'node.crashed':
        return describeCrash(event.node, before)
      case 'node.context':
        return consumerFields.changedBy(event).failed
          ? describeFailure(event.node, before, settings)
          : describeDeadLetter(before, after)
      default:
        return null
    }
  })

const QUEUE_FULL: Caption = {
  node: 'queue',
  once: 'full',
  says: {
    en: 'The queue is full, so it rejects the producer’s message.',
    fr: 'La file est pleine : elle rejette le message du producteur.',
  },
}

/** Returns null unless the worker was processing a message whose lease it still holds. */
function describeCrash(worker: string, { workers, queue }: Activity): Caption | null {
  const id = workers[worker]?.messages[0]
  if (id === undefined || queue.handedOut[id] !== worker) return null
  return {
    node: worker,
    says: {
      en: `@${worker} crashes. Message ${id} stays hidden until its timeout.`,
      fr: `@${worker} plante. Le message ${id} reste masqué jusqu’au timeout.`,
    },
  }
}

function describeFailure(
  worker: string,
  { workers }: Activity,
  { acknowledge, requeueAtOnce }: QueueSettings,
): Caption {
  const id = workers[worker]?.messages[0]
  const retry = requeueAtOnce
    ? {
        en: 'The message returns to its place in the queue, ahead of newer ones.',
        fr: 'Le message reprend sa place dans la file, devant les plus récents.',
      }
    : {
        en: 'The message will come back when its visibility timeout expires.',
        fr: 'Le message réapparaîtra à l’expiration de son délai de visibilité.',
      }
  const next = acknowledge ? retry : { en: 'The queue has already deleted it.', fr: 'La file l’a déjà supprimé.' }
  const says = {
    en: `@${worker} fails to process message ${id}. ${next.en}`,
    fr: `@${worker} ne parvient pas à traiter le message ${id}. ${next.fr}`,
  }
  return { node: worker, once: 'failure', explains: ['queue-drains'], says }
}

function describeDelivery(
  { message: id, receipt: deliveries }: Delivery,
  to: string,
  activity: Activity,
  { acknowledge }: QueueSettings,
): Caption | null {
  if (deliveries > MAX_CAPTIONED_DELIVERIES) return null
  if (deliveries > 1) return describeRedelivery(id, to, workersOn(activity, id)[0])
  const says = acknowledge
    ? {
        en: `The queue delivers message ${id}, and keeps a hidden copy.`,
        fr: `La file livre le message ${id} et en garde une copie masquée.`,
      }
    : {
        en: `The queue delivers message ${id} and deletes it immediately. @${to} now has the only copy.`,
        fr: `La file livre le message ${id} et le supprime aussitôt. @${to} en détient désormais la seule copie.`,
      }
  return { node: 'queue', once: 'first delivery', says }
}

function describeRedelivery(id: number, worker: string, holder: string | undefined): Caption {
  const says =
    holder === undefined || holder === worker
      ? {
          en: `The queue redelivers message ${id}, having received no acknowledgement.`,
          fr: `Faute d’acquittement, la file relivre le message ${id}.`,
        }
      : {
          en: `The visibility timeout of message ${id} has expired. The queue redelivers it to @${worker}, although @${holder} still holds it.`,
          fr: `Le délai de visibilité du message ${id} a expiré. La file le relivre à @${worker}, alors que @${holder} le détient encore.`,
        }
  return { node: 'queue', says, explains: ['one-at-a-time'] }
}

function describeIgnoredAck(worker: string, id: number, { queue }: Activity): Caption | null {
  const holder = queue.handedOut[id]
  if (holder !== undefined && holder !== worker)
    return {
      node: 'queue',
      says: {
        en: `@${worker} acknowledges message ${id} too late. The queue has already redelivered it to @${holder}, and doesn’t delete it.`,
        fr: `@${worker} acquitte le message ${id} trop tard. La file l’a déjà relivré à @${holder}, et ne le supprime pas.`,
      },
    }
  if (!queue.setAside.includes(id)) return null
  return {
    node: 'queue',
    says: {
      en: `@${worker} acknowledges message ${id} too late. The message stays in the dead-letter queue.`,
      fr: `@${worker} acquitte le message ${id} trop tard. Le message reste dans la dead-letter queue.`,
    },
  }
}

function describeDeadLetter(before: Activity, after: Activity): Caption | null {
  const id = after.queue.setAside.at(-1)
  if (id === undefined || after.queue.setAside.length <= before.queue.setAside.length) return null
  const times = timesProcessed(after, id)
  const moved = {
    en: `Message ${id} has reached its delivery limit, so it moves to the dead-letter queue.`,
    fr: `Le message ${id} a atteint le nombre maximal de livraisons : il passe dans la dead-letter queue.`,
  }
  const count = pluralize('en', times, 'once', `${times} times`)
  const says = {
    en: `${moved.en} Yet it was successfully processed ${count}.`,
    fr: `${moved.fr} Il a pourtant été traité ${times} fois avec succès.`,
  }
  return { node: 'queue', says: times === 0 ? moved : says }
}
