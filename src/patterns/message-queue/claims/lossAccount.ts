// What went wrong when an accepted message is lost.

import { diskDamagesOf } from '../../../pattern-parts/accounts/dataLoss.ts'
import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account } from '../../../sim/violation.ts'
import { keyOf } from '../protocol/names.ts'
import type { QueueTrace } from '../protocol/trace.ts'
import { deliveriesOf, type QueueViolation } from './deliveryAccounts.ts'

export function explainLoss(violation: QueueViolation): Account {
  const confirmation = required(messagesOfType(violation.cited('message.sent'), 'sent')[0])
  const id = confirmation.message.call
  const loss = required(violation.evidence.at(-1))
  const { node, how, says } = describeLoss(loss, id)
  const damage = diskDamagesOf(violation).find(({ keys }) => keys.includes(keyOf(id)))
  const delivery = deliveriesOf(violation, id).at(-1)
  const isDeleted = !violation.settings.acknowledge
  const earlier = [
    {
      event: confirmation,
      label: { en: 'accepted', fr: 'accepté' },
      says: {
        en: `@queue stores message ${id}, and confirms it to @producer.`,
        fr: `@queue enregistre le message ${id} et le confirme à @producer.`,
      },
    },
    delivery && {
      event: delivery,
      label: `message ${id}`,
      says: {
        en: `@queue sends message ${id} to @${delivery.to}${isDeleted ? ', and deletes its own copy' : ''}.`,
        fr: `@queue envoie le message ${id} à @${delivery.to}${isDeleted ? ' et supprime sa propre copie' : ''}.`,
      },
    },
  ]
  return {
    what: {
      en: `Message ${id} was accepted but never processed, and its last copy was lost when ${how.en}.`,
      fr: `Le message ${id} a été accepté mais jamais traité, et sa dernière copie a disparu quand ${how.fr}.`,
    },
    ...timelineOf(violation, earlier, { event: loss, node, label: { en: 'message lost', fr: 'message perdu' }, says }),
    limit: damage && {
      en: 'This queue keeps each message on a single disk. To survive the loss of that disk, a queue must be replicated.',
      fr: 'Cette file garde chaque message sur un seul disque. Pour survivre à la perte de ce disque, une file doit être répliquée.',
    },
  }
}

/** `event` destroys the last copy of the message. `how` is a clause in the past tense. */
function describeLoss(event: TraceEvent<QueueTrace>, id: number) {
  switch (event.type) {
    case 'node.crashed':
      return {
        node: event.node,
        how: { en: `@${event.node} went down`, fr: `@${event.node} a planté` },
        says: {
          en: `The only copy of message ${id} disappears with the memory of @${event.node}.`,
          fr: `La seule copie du message ${id} disparaît avec la mémoire de @${event.node}.`,
        },
      }
    case 'message.dropped':
      return {
        node: event.to,
        how: { en: `its delivery to @${event.to} failed`, fr: `sa livraison à @${event.to} a échoué` },
        says: {
          en: `Message ${id} never reaches @${event.to}, and there is no other copy.`,
          fr: `Le message ${id} ne parvient pas à @${event.to}, et il n’en existe aucune autre copie.`,
        },
      }
    case 'message.delivered':
      return {
        node: event.to,
        how: { en: `@${event.to} discarded it`, fr: `@${event.to} l’a écarté` },
        says: {
          en: `@${event.to} is no longer waiting for this response, and discards the only copy of message ${id}.`,
          fr: `@${event.to} n’attend plus cette réponse, et écarte la seule copie du message ${id}.`,
        },
      }
    case 'node.context':
      return {
        node: event.node,
        how: { en: `@${event.node} failed to process it`, fr: `@${event.node} a échoué à le traiter` },
        says: {
          en: `@${event.node} fails to process message ${id}, and no copy is left for a retry.`,
          fr: `@${event.node} ne parvient pas à traiter le message ${id}, et il ne reste aucune copie pour réessayer.`,
        },
      }
    default:
      return {
        node: 'queue',
        how: { en: 'it disappeared from the queue’s disk', fr: 'elle a été effacée du disque de la file' },
        says: {
          en: `Message ${id} is no longer on the queue’s disk, and there is no other copy.`,
          fr: `Le message ${id} n’est plus sur le disque de la file, et il n’en existe aucune autre copie.`,
        },
      }
  }
}
