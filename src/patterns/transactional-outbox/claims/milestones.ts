// The events from which the accounts of violations are told.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import type { Milestone } from '../../../pattern-parts/accounts/timeline.ts'
import { formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Mark, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { OutboxSettings } from '../parameters.ts'
import type { StoredRecord } from '../protocol/records.ts'
import type { OutboxTrace } from '../protocol/trace.ts'
import { type Order, ordersFold, storedOrder } from './orders.ts'

export type OutboxViolation = Violation<OutboxSettings, OutboxTrace>

export const EVENT = { en: 'event', fr: 'événement' }

/** The order for which a cited sync stored a record in one of these tables. */
export function citedOrder(
  violation: OutboxViolation,
  sync: TraceEvent<OutboxTrace> | undefined,
  ...tables: readonly StoredRecord['table'][]
): Order {
  const orders = violation.fold(ordersFold)
  return required(tables.flatMap((table) => storedOrder(required(sync), table, orders) ?? [])[0])
}

export function commitMilestone(
  { trace }: OutboxViolation,
  { id, commit }: Pick<Order, 'id' | 'commit'>,
): Milestone & Mark {
  return {
    event: required(commit && trace[commit.id]),
    node: 'db',
    label: `commit ${formatTyped(id)}`,
    says: { en: `@db commits order ${id}.`, fr: `@db valide la commande ${id}.` },
  }
}

export function publicationMilestone(
  { trace }: OutboxViolation,
  { id, publication }: Pick<Order, 'id' | 'publication'>,
): Milestone & Mark {
  return {
    event: required(publication && trace[publication.id]),
    node: 'broker',
    label: { en: `event ${formatTyped(id)}`, fr: `événement ${formatTyped(id)}` },
    says: {
      en: `@broker stores the event for order ${id}.`,
      fr: `@broker enregistre l’événement de la commande ${id}.`,
    },
  }
}

/** Each time that the order's event was sent to the broker. */
export const publicationsOf = ({ all }: OutboxViolation, id: string) =>
  all('message.sent').filter(({ message }) => message.type === 'Publish' && message.id === id)

export function diskLimitOf(violation: OutboxViolation): LocalizedText | undefined {
  if (!hasDamagedDisk(violation)) return undefined
  return {
    en: 'An outbox assumes that every node keeps what it has written to its disk.',
    fr: 'Une outbox suppose que chaque nœud conserve ce qu’il a écrit sur son disque.',
  }
}
