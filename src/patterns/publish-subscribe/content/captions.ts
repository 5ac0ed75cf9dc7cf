// Captions that explain disconnections, what a subscriber receives when it reconnects, and duplicates.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { MessageSent, NodeState, TraceEvent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { type Deliveries, deliveriesFold, receiverOf } from '../claims/deliveries.ts'
import type { PubSubTrace } from '../protocol/trace.ts'
import { publisherOf } from './topology.ts'

export const captions = (variant: string): Captions => captionsFromFold(deliveriesFold(variant), captionOf)

function captionOf(event: TraceEvent<PubSubTrace>, before: Deliveries, after: Deliveries): Caption | null {
  switch (event.type) {
    case 'node.state':
      return describeDisconnection(event, after)
    case 'message.sent':
      return describeReconnection(event, before) ?? describeCopy(event, before)
    case 'node.context': {
      const { node } = event
      const isRepeated = receiverOf(after, node).repeated > receiverOf(before, node).repeated
      return isRepeated ? { node, says: describeDuplicate(node, Number(receiverOf(after, node).shown.value)) } : null
    }
    case 'operation.completed':
      return event.outcome === 'fail' && event.client === publisherOf('inTurn')
        ? { once: 'stopped', says: STOPPED, explains: ['handlers-isolated'] }
        : null
    default:
      return null
  }
}

/** A subscriber and the broker each notice in their own time that the connection has ended. */
function describeDisconnection({ node, state, previous }: NodeState, deliveries: Deliveries): Caption | null {
  if (state === 'keeping' && node === 'broker' && hasBacklog(deliveries))
    return { node, once: 'keeping', says: KEEPING }
  const isDisconnected = state === 'connecting' && previous === 'connected' && node in deliveries.receivers
  return isDisconnected ? { node, once: `${node} gone`, says: noConnection(node) } : null
}

/** A subscriber that is back either resumes its session (CONNACK), or has none and subscribes again. */
function describeReconnection({ from, to, message }: MessageSent<PubSubTrace>, deliveries: Deliveries): Caption | null {
  if (message.type === 'SUBSCRIBE')
    return hasMissedMessages(deliveries, from) ? reconnected(from, NOTHING_QUEUED) : null
  const { isSubscribed, owed, backlog } = receiverOf(deliveries, to)
  if (message.type !== 'CONNACK' || !message.present || !isSubscribed) return null
  if (backlog > owed.size) return reconnected(to, RESENDING)
  if (backlog > 0) return reconnected(to, describeBacklog(backlog))
  return hasMissedMessages(deliveries, to) ? reconnected(to, NOTHING_QUEUED) : null
}

/** A copy of a message sets out for a receiver. */
function describeCopy({ from, to, message }: MessageSent<PubSubTrace>, deliveries: Deliveries): Caption | null {
  if (message.type === 'event') return { node: from, once: 'called', says: CALLED }
  if (message.type !== 'PUBLISH' || from === publisherOf('mqtt')) return null
  if (message.retain) return { node: from, says: describeRetained(to, message.value) }
  return receiverOf(deliveries, to).isSubscribed ? { node: from, once: 'copied', says: describeFanOut(from) } : null
}

const hasBacklog = ({ receivers }: Deliveries) => Object.values(receivers).some(({ backlog }) => backlog > 0)

/** True if the subscriber lacks a message that has reached the broker. */
const hasMissedMessages = (deliveries: Deliveries, node: string) =>
  Number(receiverOf(deliveries, node).owed.first()?.key) <= deliveries.accepted

/** Announces a reconnection, followed by a sentence about the missed messages. */
const reconnected = (node: string, { en, fr }: LocalizedText): Caption => ({
  node,
  once: `${node} reconnected`,
  says: { en: `@${node} has reconnected. ${en}`, fr: `@${node} s’est reconnecté. ${fr}` },
})

const KEEPING: LocalizedText = {
  en: 'The broker queues messages only for a persistent session.',
  fr: 'Le broker ne garde les messages que pour une session persistante.',
}

const NOTHING_QUEUED: LocalizedText = {
  en: 'The broker queued nothing for it, so it has missed some messages.',
  fr: 'Le broker n’a rien conservé pour lui : il a donc manqué des messages.',
}

const RESENDING: LocalizedText = {
  en: 'The broker resends every message that was not acknowledged.',
  fr: 'Le broker renvoie tous les messages qui n’ont pas été acquittés.',
}

const describeBacklog = (count: number): LocalizedText => ({
  en: pluralize('en', count, 'It receives its queued message.', `It receives its ${count} queued messages.`),
  fr: pluralize('fr', count, 'Il reçoit son message en attente.', `Il reçoit ses ${count} messages en attente.`),
})

const noConnection = (node: string): LocalizedText => ({
  en: `@${node} has lost its connection and tries to reconnect.`,
  fr: `@${node} a perdu sa connexion et tente de se reconnecter.`,
})

const describeFanOut = (broker: string): LocalizedText => ({
  en: `The ${broker} sends a copy of the message to every subscriber.`,
  fr: `Le ${broker} envoie une copie du message à chaque abonné.`,
})

const describeRetained = (node: string, value: number): LocalizedText => ({
  en: `@${node} has just subscribed, so the broker sends it the retained message, number ${value}.`,
  fr: `@${node} vient de s’abonner : le broker lui envoie le message retenu, le n° ${value}.`,
})

const describeDuplicate = (node: string, value: number): LocalizedText => ({
  en: `@${node} processes message ${value} a second time. The message was resent because an acknowledgement was missing.`,
  fr: `@${node} traite le message ${value} une seconde fois. Ce message a été renvoyé parce qu’il manquait un acquittement.`,
})

const CALLED: LocalizedText = {
  en: 'The service calls the first handler. It will only call the next one if this call succeeds.',
  fr: 'Le service appelle le premier gestionnaire. Il n’appellera le suivant que si cet appel réussit.',
}

const STOPPED: LocalizedText = {
  en: 'The call to one handler has failed, so the service doesn’t call the remaining handlers.',
  fr: 'L’appel à un gestionnaire a échoué : le service n’appelle donc pas les suivants.',
}
