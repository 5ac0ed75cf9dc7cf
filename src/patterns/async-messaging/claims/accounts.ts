// What went wrong when a confirmed order is lost.

import { messagesOfType, operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { MessagingSettings } from '../parameters.ts'
import { keyOf } from '../protocol/queue.ts'
import type { MessagingTrace } from '../protocol/trace.ts'

type OrderViolation = Violation<MessagingSettings, MessagingTrace>

export function explainLostOrder(violation: OrderViolation): Account {
  const { id } = required(violation.cited('operation.invoked')[0])
  const confirmed = required(operationOf(violation, id).completed)
  const loss = required(violation.evidence.at(-1))
  const { what, node, says } = describeLoss(loss, id)
  const confirmation = {
    event: confirmed,
    node: 'shop',
    label: { en: 'confirmed', fr: 'confirmée' },
    says: {
      en: `@shop confirms order ${id} to the customer, and will not send it again.`,
      fr: `@shop confirme la commande ${id} au client, et ne la renverra plus.`,
    },
  }
  const earlier = [...findCustody(violation, id), confirmation].filter((step) => step?.event !== loss)
  const isDiskLost = violation.all('disk.lost').some(({ keys }) => keys.includes(keyOf(id)))
  return {
    what,
    ...timelineOf(violation, earlier, { event: loss, node, label: { en: 'order lost', fr: 'commande perdue' }, says }),
    limit: isDiskLost ? ONE_DISK : undefined,
  }
}

/** The node that accepted the order and, if there was one, the handover from the queue to the database. */
function findCustody({ all, settings, variant }: OrderViolation, id: number): (Milestone | undefined)[] {
  const replies = messagesOfType(all('message.sent'), 'accepted', 'stored')
  const reply = replies.find(({ to, message }) => to === 'shop' && message.call === id)
  const erased = all('disk.erased').findLast(({ keys }) => keys.includes(keyOf(id)))
  const place =
    variant === 'synchronous' || settings.persistent
      ? { en: 'after writing it to disk', fr: 'après l’avoir écrite sur disque' }
      : { en: 'but keeps it only in memory', fr: 'mais ne la garde qu’en mémoire' }
  return [
    reply && {
      event: reply,
      label: { en: 'accepted', fr: 'acceptée' },
      says: {
        en: `@${reply.from} accepts order ${id}, ${place.en}.`,
        fr: `@${reply.from} accepte la commande ${id}, ${place.fr}.`,
      },
    },
    erased && {
      event: erased,
      node: 'queue',
      label: { en: 'deleted', fr: 'supprimée' },
      says: {
        en: `@db has acknowledged order ${id}, so @queue deletes its own copy.`,
        fr: `@db a acquitté la commande ${id} : @queue supprime donc sa propre copie.`,
      },
    },
  ]
}

/** `event` removes the last copy of the order. */
function describeLoss(event: TraceEvent<MessagingTrace>, id: number) {
  if (event.type === 'operation.completed')
    return {
      node: event.client,
      what: {
        en: `@shop confirmed order ${id} to the customer, although every other copy of it had already been lost.`,
        fr: `@shop a confirmé la commande ${id} au client, alors que toutes ses autres copies avaient déjà disparu.`,
      },
      says: {
        en: `@shop confirms order ${id} and forgets it, but no other node has it any more.`,
        fr: `@shop confirme la commande ${id} et l’oublie, mais plus aucun autre nœud ne la détient.`,
      },
    }
  if (event.type === 'message.dropped')
    return {
      node: event.to,
      what: {
        en: `The last copy of order ${id} was lost on its way to @${event.to}, although the customer had a confirmation.`,
        fr: `La dernière copie de la commande ${id} s’est perdue avant d’atteindre @${event.to}, alors que le client avait reçu une confirmation.`,
      },
      says: {
        en: `Order ${id} never reaches @${event.to}, and no node can send it again.`,
        fr: `La commande ${id} ne parvient pas à @${event.to}, et aucun nœud ne peut la renvoyer.`,
      },
    }
  // The database also lets go of an order by responding with an error.
  const node = ('node' in event && event.node) || 'db'
  return {
    node,
    what: {
      en: `@${node} lost the only copy of order ${id}, which had already been confirmed to the customer.`,
      fr: `@${node} a perdu la seule copie de la commande ${id}, qui avait déjà été confirmée au client.`,
    },
    says: {
      en: `@${node} no longer has order ${id}, and neither has any other node.`,
      fr: `@${node} n’a plus la commande ${id}, et aucun autre nœud ne la détient.`,
    },
  }
}

const ONE_DISK: LocalizedText = {
  en: 'The queue and the database each have a single disk. To survive the loss of a disk, their data must be replicated.',
  fr: 'La file et la base n’ont chacune qu’un disque. Pour survivre à la perte d’un disque, il faut répliquer leurs données.',
}
