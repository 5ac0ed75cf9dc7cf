// A consumer reads each message of the topic with its own schema. It skips the messages that it rejects.
// Simplified: rejected messages are only counted, and every consumer reads every message.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Json } from '../../../sim/json.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { VersioningSettings } from '../parameters.ts'
import { type ConsumerTimer, type Delivery, send, startTimer } from './trace.ts'
import { loadVersion, type Reading, readMessage, upgradeVersion, type Versioned, versionFields } from './versions.ts'

type ConsumerEvent = Received<Delivery> | ConsumerTimer | Signal<'upgrade'> | Signal<'replay'>

interface ConsumerContext extends Versioned {
  /** The offset of the next message. */
  readonly place: number
  /** Counted since the latest upgrade or replay. */
  readonly read: number
  readonly refused: number
  readonly last: Reading | null
}

export const consumerFields = shownFields((consumer: ConsumerContext) => {
  const { version, barred } = versionFields.show(consumer)
  const { read, refused, last, place } = consumer
  // The offset distinguishes two consecutive copies of a message that the network duplicated.
  return { version, read, refused, barred, last: last && { ...last, place: place - 1 } }
})

export const OFFSET_KEY = 'place'
const offsetRecord = diskRecords<number>()

/** The offset in the record under `OFFSET_KEY`. Without a readable record, a consumer starts from the beginning. */
export const readOffset = (record: Json | undefined) => offsetRecord.read(OFFSET_KEY, record) ?? 0

const RESET_COUNTS = { read: 0, refused: 0, last: null }

/** Requests the message at this offset, and starts a timer to repeat the request. */
const fetch = ({ node }: Versioned, place: number): readonly Effect[] => [
  send('topic', { type: 'fetch', place }),
  startTimer(2 * maxLatencyMs(node.settings) + 1000, 'again'),
]

export const consumerMachine = reducerMachine<ConsumerContext, ConsumerEvent, VersioningSettings>({
  id: 'consumer',
  start: (input) => ({ ...loadVersion(input), ...RESET_COUNTS, place: readOffset(input.disk[OFFSET_KEY]) }),
  onStart: (consumer) => fetch(consumer, consumer.place),
  on: {
    message: (consumer, { message }) => {
      const place = consumer.place + 1
      if (message.place !== consumer.place) return {}
      const last = readMessage(consumer, message)
      const counted = last.taken ? { read: consumer.read + 1 } : { refused: consumer.refused + 1 }
      return {
        update: { ...counted, last, place },
        effects: [offsetRecord.write(OFFSET_KEY, place), SYNC, ...fetch(consumer, place)],
      }
    },
    again: (consumer) => ({ effects: fetch(consumer, consumer.place) }),
    upgrade: (consumer) => {
      const { update, effects = [] } = upgradeVersion(consumer)
      return { update: { ...update, ...(update?.version !== consumer.version && RESET_COUNTS) }, effects }
    },
    replay: (consumer) => ({
      update: { ...RESET_COUNTS, place: 0 },
      effects: [offsetRecord.write(OFFSET_KEY, 0), SYNC, ...fetch(consumer, 0)],
    }),
  },
  states: {
    reading: { guard: 'lastAccepted', when: ({ last }) => last?.taken !== null },
    refusing: { guard: 'lastRejected', when: ({ last }) => last?.taken === null },
  },
})
