// What went wrong, when a page lacks an order or a request fails.

import { barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { findHoldUp } from '../../../pattern-parts/accounts/holdUp.ts'
import type { Account, Labelled, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { ShopSettings } from '../parameters.ts'
import { QUEUE_SIZE } from '../protocol/architectures.ts'
import { orderRecords, ordersKeyOf } from '../protocol/servers.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { consistency } from './consistency.ts'

type ShopViolation = Violation<ShopSettings, ShopTrace>

const countOrders = (count: number): LocalizedText => ({
  en: `${count} ${pluralize('en', count, 'order', 'orders')}`,
  fr: `${count} ${pluralize('fr', count, 'commande', 'commandes')}`,
})

const LOST_ORDERS = {
  en: 'Each store keeps a single copy of its orders, so the shop assumes that disks keep their data intact.',
  fr: 'Chaque base ne garde qu’un exemplaire de ses commandes : la boutique suppose donc que les disques conservent leurs données intactes.',
}

export function explainMissingOrder(violation: ShopViolation): Account {
  const [learned, page] = [
    required(violation.cited('operation.completed')[0]),
    required(violation.cited('operation.completed')[1]),
  ]
  const { user, shown, known } = required(violation.fold(consistency).lastWrong)
  const [onPage, expected] = [countOrders(shown), countOrders(known)]
  // If both stores respond, the later response replaces the earlier one's number of orders.
  const source = required(
    violation
      .all('message.sent')
      .findLast(
        ({ from, message }) =>
          ['shop', 'users'].includes(from) &&
          message.call === page.id &&
          message.type === 'response' &&
          message.value?.orders === shown,
      ),
  )
  const writes = violation.all('disk.written').filter(({ key, t }) => key === ordersKeyOf(user) && t <= learned.t)
  const ownWrites = writes.filter(({ node }) => node === source.from)
  const hasLostOrders = ownWrites.some((event) => (orderRecords.writtenBy(event) ?? 0) > shown)
  const stored = hasLostOrders ? ownWrites.at(-1) : writes.findLast(({ node }) => node !== source.from)
  const store = stored && {
    event: stored,
    says: {
      en: `@${stored.node} stores an order for ${user}.`,
      fr: `@${stored.node} enregistre une commande de ${user}.`,
    },
  }
  const reason = hasLostOrders
    ? {
        en: `@${source.from} no longer has all the orders that it stored, and finds ${onPage.en} for ${user}.`,
        fr: `@${source.from} n’a plus toutes les commandes enregistrées, et trouve ${onPage.fr} pour ${user}.`,
      }
    : {
        en: `This time, the orders are read from @${source.from}, whose own store has ${onPage.en} for ${user}.`,
        fr: `Cette fois, c’est @${source.from} qui fournit les commandes, or sa propre base compte ${onPage.fr} pour ${user}.`,
      }
  const barOfCall = (id: number, look: Labelled) => barOf(operationOf(violation, id), look)
  return {
    what: {
      en: `The page of user ${user} showed ${onPage.en}, although that user already knew of ${known}.`,
      fr: `La page de l’utilisateur ${user} a affiché ${onPage.fr}, alors qu’il savait déjà en avoir passé ${known}.`,
    },
    marks: [
      { node: source.from, label: { en: `has ${onPage.en}`, fr: `trouve ${onPage.fr}` }, isWrong: true },
      { node: page.client, label: { en: `expected ${known}`, fr: `en attend ${known}` } },
    ],
    steps: [
      ...(store ? [store] : []),
      {
        event: learned,
        says: {
          en: `User ${user} now knows of ${expected.en}.`,
          fr: `L’utilisateur ${user} sait désormais qu’il a passé ${expected.fr}.`,
        },
      },
      { event: source, says: reason },
      {
        event: page,
        says: {
          en: `The page shows ${onPage.en} instead of ${known}.`,
          fr: `La page affiche ${onPage.fr} au lieu de ${known}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [barOfCall(learned.id, { label: expected }), barOfCall(page.id, { label: onPage, isWrong: true })],
      points: [
        ...(stored ? [{ node: stored.node, t: stored.t, label: { en: 'write', fr: 'écriture' } }] : []),
        { node: source.from, t: source.t, label: { en: 'read', fr: 'lecture' } },
      ],
    },
    limit: hasLostOrders ? LOST_ORDERS : undefined,
  }
}

export function explainFailedRequest(violation: ShopViolation): Account {
  const { id } = required(violation.cited('operation.invoked')[0])
  return explainFailedOperation(
    violation,
    findHoldUp(violation, ({ message }) => message.call === id, QUEUE_SIZE),
  )
}
