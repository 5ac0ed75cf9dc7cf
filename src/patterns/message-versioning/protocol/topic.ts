// The topic stores every message as it was written. Consumers fetch them by offset (`place`).
// Simplified: it has one partition, deletes nothing, and returns one message per fetch.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { type Fetch, type Publish, send } from './trace.ts'
import type { StoredMessage } from './versions.ts'

interface TopicContext {
  /** By offset. */
  readonly log: PersistentMap<StoredMessage>
  readonly count: number
  /** By consumer that has caught up, the offset that it is waiting for. */
  readonly waiting: Readonly<Record<string, number>>
}

export const topicFields = shownFields(({ count }: TopicContext) => ({ count }))

/** A message's key is its offset. */
export const messageRecords = diskRecords<StoredMessage>()

function start({ disk }: NodeInput): TopicContext {
  let log: PersistentMap<StoredMessage> = EMPTY
  let count = 0
  for (; disk[count] !== undefined; count++) {
    const key = String(count)
    const stored = messageRecords.read(key, disk[key])
    if (stored) log = put(log, key, stored)
  }
  return { log, count, waiting: {} }
}

const deliver = (to: string, place: number, { by, written, record }: StoredMessage): Effect =>
  send(to, { type: 'message', place, by, written, record })

export const topicMachine = reducerMachine<TopicContext, Received<Publish | Fetch>>({
  id: 'topic',
  start,
  on: {
    publish: (topic, { message, from }) => {
      const { log, count, waiting } = topic
      const { by, written, record, call } = message
      const stored = { by, written, record }
      const waitingConsumers = Object.keys(waiting).filter((consumer) => waiting[consumer] === count)
      return {
        update: {
          log: put(log, String(count), stored),
          count: count + 1,
          waiting: waitingConsumers.reduce((others, consumer) => withoutKey(others, consumer), waiting),
        },
        effects: [
          messageRecords.write(String(count), stored),
          SYNC,
          send(from, { type: 'stored', call }),
          ...waitingConsumers.map((consumer) => deliver(consumer, count, stored)),
        ],
      }
    },
    fetch: ({ log, waiting }, { message, from }) => {
      const stored = lookUp(log, String(message.place))
      return stored
        ? { update: { waiting: withoutKey(waiting, from) }, effects: [deliver(from, message.place, stored)] }
        : { update: { waiting: { ...waiting, [from]: message.place } } }
    },
  },
  states: {
    empty: { guard: 'isEmpty', when: ({ count }) => count === 0 },
    keeping: { guard: 'hasMessages', when: ({ count }) => count > 0 },
  },
})
