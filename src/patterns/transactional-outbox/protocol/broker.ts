// The broker forces every event to disk before acknowledging it, and delivers events in order, at least once.
// Simplified: there is one queue and one consumer, and the broker does not detect duplicates.

import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import type { OutboxSettings } from '../parameters.ts'
import type { DeliverAck, Publish } from './messages.ts'
import { deliveredRecord, type IdTable, insert, lastNumber, latestIds, readTable } from './records.ts'
import { cancelTimer, type Retry, send, startTimer } from './trace.ts'

interface Broker {
  readonly settings: OutboxSettings
  readonly log: IdTable
  /** The position of the last event that the consumer has acknowledged. */
  readonly delivered: number
}

export const brokerFields = shownFields(({ log }: Broker) => ({ log: latestIds(log) }))

/** The position of the next event to deliver, if there is one. A corrupted record leaves a gap in the log. */
function nextPosition({ log, delivered }: Broker): number | undefined {
  for (let position = delivered + 1; position <= lastNumber(log); position++) if (log.has(position)) return position
  return undefined
}

function deliverNext(broker: Broker): Effect[] {
  const position = nextPosition(broker)
  if (position === undefined) return [cancelTimer('retry')]
  const id = broker.log.get(position) as string
  return [send('consumer', { type: 'Deliver', id, position }), startTimer(broker.settings.retryTimeout, 'retry')]
}

const isIdle = (broker: Broker) => nextPosition(broker) === undefined

export const brokerMachine = reducerMachine<Broker, Received<Publish | DeliverAck> | Retry, OutboxSettings>({
  id: 'broker',
  start: ({ settings, disk }) => ({
    settings,
    log: readTable(disk, 'event'),
    delivered: deliveredRecord.read('delivered', disk.delivered) ?? 0,
  }),
  onStart: deliverNext,
  on: {
    Publish: (broker, { from, message: { id } }) => {
      const position = Math.max(lastNumber(broker.log), broker.delivered) + 1
      const log = broker.log.set(position, id)
      const store = [insert('event', position, id), SYNC, send(from, { type: 'PublishAck', id })]
      return { update: { log }, effects: isIdle(broker) ? [...store, ...deliverNext({ ...broker, log })] : store }
    },
    DeliverAck: (broker, { message: { position: delivered } }) =>
      delivered === nextPosition(broker)
        ? {
            update: { delivered },
            effects: [deliveredRecord.write('delivered', delivered), SYNC, ...deliverNext({ ...broker, delivered })],
          }
        : {},
    retry: (broker) => ({ effects: deliverNext(broker) }),
  },
  states: {
    ready: { guard: 'allDelivered', when: isIdle },
    delivering: { guard: 'awaitingAck', when: (broker) => !isIdle(broker) },
  },
})
