// An idempotent consumer. One record holds both the effect of an event and its id, so a crash cannot separate them
// (Richardson, Microservices Patterns, §3.3.6).
// Simplified: ids are kept forever.

import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { OutboxSettings } from '../parameters.ts'
import type { Deliver } from './messages.ts'
import { type IdTable, idSetOf, insert, lastNumber, latestIds, readTable } from './records.ts'
import { send } from './trace.ts'

interface Consumer {
  readonly deduplicates: boolean
  readonly appliedIds: PersistentMap<true>
  readonly applied: IdTable
}

export const consumerFields = shownFields(({ applied }: Consumer) => ({ applied: latestIds(applied) }))

export const consumerMachine = reducerMachine<Consumer, Received<Deliver>, OutboxSettings>({
  id: 'consumer',
  start: ({ settings, disk }) => {
    const applied = readTable(disk, 'applied')
    return { deduplicates: settings.deduplicate, appliedIds: idSetOf(applied), applied }
  },
  on: {
    Deliver: ({ deduplicates, appliedIds, applied }, { message: { id, position } }) => {
      const ignored = deduplicates && lookUp(appliedIds, id) === true
      const acknowledge = send('broker', { type: 'DeliverAck', id, position, ignored })
      if (ignored) return { effects: [acknowledge] }
      const number = lastNumber(applied) + 1
      return {
        update: { appliedIds: put(appliedIds, id, true), applied: applied.set(number, id) },
        effects: [insert('applied', number, id), SYNC, acknowledge],
      }
    },
  },
  states: { ready: { guard: 'always', when: () => true } },
})
