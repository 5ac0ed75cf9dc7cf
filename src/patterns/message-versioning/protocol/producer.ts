// A producer writes each order with its own schema, and tags the message with that version.
// Simplified: it never resends a message.

import {
  callsWithTimeout,
  finishCall,
  idleOrBusyStates,
  type OpenCalls,
} from '../../../pattern-parts/node/openCalls.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Invoked, Received, Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { VersioningSettings } from '../parameters.ts'
import { complete, type ProducerTimer, type Publish, type Stored, send } from './trace.ts'
import { loadVersion, recordOf, upgradeVersion, type Versioned, versionFields } from './versions.ts'

type ProducerEvent = Invoked | Received<Stored> | ProducerTimer | Signal<'upgrade'>

interface ProducerContext extends OpenCalls<true>, Versioned {}

export const producerFields = shownFields((producer: ProducerContext) => {
  const { version, barred } = versionFields.show(producer)
  return { version, open: producer.open.size, barred }
})

/** The timer's name appears in released traces. */
const calls = callsWithTimeout('patience')

export const producerMachine = reducerMachine<ProducerContext, ProducerEvent, VersioningSettings>({
  id: 'producer',
  start: (input) => ({ ...loadVersion(input), open: SortedMap.EMPTY }),
  on: {
    invoke: (producer, { id }) => {
      const { node, version, open } = producer
      const message: Publish = {
        type: 'publish',
        call: id,
        by: node.id,
        written: version,
        record: recordOf(id, producer),
      }
      const timeoutMs = 2 * maxLatencyMs(node.settings) + 1000
      return {
        update: { open: open.set(id, true) },
        effects: calls.attempt(id, send('topic', message), timeoutMs),
      }
    },
    stored: (producer, { message: { call } }) => calls.finish(producer, call, [complete(call, 'ok')]),
    patience: (producer, { about }) => finishCall(producer, about, [complete(about, 'unknown')]),
    upgrade: upgradeVersion,
  },
  ...idleOrBusyStates('waiting'),
})
