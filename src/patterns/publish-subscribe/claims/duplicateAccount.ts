// What went wrong when a subscriber processes a message twice.

import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { lossMilestone, type Milestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import { joinSentences } from '../../../text/sentences.ts'
import { publisherOf } from '../content/topology.ts'
import type { PubSubSettings } from '../parameters.ts'
import type { DeliveryStep, PubSubTrace } from '../protocol/trace.ts'
import { deliveriesFold, receiverOf } from './deliveries.ts'

export type PubSubViolation = Violation<PubSubSettings, PubSubTrace>

type Publication = MessageSent<PubSubTrace> & { readonly message: { readonly type: 'PUBLISH' } }

/** The PUBLISH packets that carry the message, on either hop, without the retained copies for new subscribers. */
export function publicationsOf({ all, variant }: PubSubViolation, value: number): Publication[] {
  return messagesOfType(all('message.sent'), 'PUBLISH').filter(
    ({ from, message }) => message.value === value && (from === publisherOf(variant) || !message.retain),
  )
}

/** The first packet that was lost on the connection that carried this one, in either direction. */
export function findBrokenConnection(
  { all }: PubSubViolation,
  { from, to, message }: MessageSent<PubSubTrace>,
): Milestone | undefined {
  if (!('line' in message)) return undefined
  const event = all('message.dropped').find(
    (lost) =>
      [lost.from, lost.to].every((node) => node === from || node === to) &&
      'line' in lost.message &&
      lost.message.line === message.line,
  )
  if (!event || event.reason === 'crashed') return undefined
  const { type } = event.message
  const { says } = lostMessageStep(event, { en: `A ${type} packet`, fr: `Un paquet ${type}` })
  return { event, label: type, says: joinSentences([says, BREAKS_CONNECTION]) }
}

const BREAKS_CONNECTION = { en: 'This breaks their connection.', fr: 'Cette perte rompt leur connexion.' }

export function explainDuplicate(violation: PubSubViolation): Account {
  const event = required(violation.cited('node.context')[0])
  const { node } = event
  const value = required(receiverOf(violation.fold(deliveriesFold('mqtt'), event), node).shown.value)
  const first = findFirstProcessing(violation, node, value)
  const processed = first && {
    event: first,
    node,
    label: `message ${value}`,
    says: { en: `@${node} processes message ${value}.`, fr: `@${node} traite le message ${value}.` },
  }
  return {
    what: { en: `@${node} processed message ${value} twice.`, fr: `@${node} a traité deux fois le message ${value}.` },
    ...timelineOf(violation, [processed, ...findResend(violation, node, value)], {
      event,
      node,
      label: { en: 'duplicate', fr: 'doublon' },
      says: {
        en: `@${node} takes message ${value} for a new one, and processes it again.`,
        fr: `@${node} prend le message ${value} pour un nouveau message, et le traite une seconde fois.`,
      },
    }),
  }
}

function findFirstProcessing({ trace }: PubSubViolation, node: string, value: number) {
  const { start, next } = deliveriesFold('mqtt')
  let deliveries = start
  return trace.find((event, id) => {
    deliveries = next(deliveries, event, id)
    return receiverOf(deliveries, node).seen.has(value)
  })
}

/** The packet that was sent again, and what became of the exchange that it had started the first time. */
function findResend(violation: PubSubViolation, node: string, value: number): (Milestone | undefined)[] {
  const publications = publicationsOf(violation, value)
  const copies = publications.filter(({ to }) => to === node)
  // A broker that takes a resent message for a new one gives its copy a new id, or does not flag it as a duplicate.
  const isFromPublisher = copies.slice(1).some(({ message }) => !message.dup || message.id !== copies[0]?.message.id)
  const hop = isFromPublisher ? publications.filter(({ from }) => from === publisherOf('mqtt')) : copies
  const [original] = hop
  const resend = hop.at(-1)
  if (!original || !resend || resend === original) return []
  const { from, to } = resend
  const isOfExchange = (event: { readonly t: number; readonly message: DeliveryStep }) =>
    event.message.id === original.message.id && event.t >= original.t && event.t <= resend.t
  const release = messagesOfType(violation.all('message.delivered'), 'PUBREL').find(
    (event) => event.from === from && event.to === to && isOfExchange(event),
  )
  const lostAck = messagesOfType(violation.all('message.dropped'), 'PUBACK', 'PUBREC').find(
    (event) => event.from === to && event.to === from && isOfExchange(event),
  )
  const released = release && {
    event: release,
    label: 'PUBREL',
    says: {
      en: `@${from} releases message ${value}, so @${to} forgets its identifier.`,
      fr: `@${from} libère le message ${value} : @${to} oublie donc son identifiant.`,
    },
  }
  const says = {
    en: `@${from} still has no final acknowledgement, so it sends message ${value} again on a new connection.`,
    fr: `Faute d’acquittement final, @${from} renvoie le message ${value} sur une nouvelle connexion.`,
  }
  return [
    released ??
      lossMilestone(lostAck, { en: 'The acknowledgement', fr: 'L’acquittement' }, lostAck?.message.type ?? '') ??
      findBrokenConnection(violation, original),
    { event: resend, label: { en: 'resent', fr: 'renvoi' }, says },
  ]
}
