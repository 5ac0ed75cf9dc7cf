// Conditions on what the nodes hold at the end of a step.

import type { Condition, Instant } from '../../../../pattern-api/walkthrough.ts'
import { brokerFields } from '../../protocol/broker.ts'
import { consumerFields } from '../../protocol/consumer.ts'
import { databaseFields } from '../../protocol/database.ts'

const lists =
  (idsIn: (nodes: Instant['nodes']) => readonly string[] | undefined) =>
  (...ids: readonly string[]): Condition =>
  ({ nodes }) =>
    JSON.stringify(idsIn(nodes)) === JSON.stringify(ids)

export const committed = lists(({ db }) => databaseFields.of(db).orders)
export const unsent = lists(({ db }) => databaseFields.of(db).outbox)
export const published = lists(({ broker }) => brokerFields.of(broker).log)
export const shipped = lists(({ consumer }) => consumerFields.of(consumer).applied)
