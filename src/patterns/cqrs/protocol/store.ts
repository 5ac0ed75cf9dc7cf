// The event store. It appends to the stream, serves it to the write model and the projector, and announces new events.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import { merge } from '../../../sim/merge.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { CqrsSettings } from '../parameters.ts'
import {
  append,
  BATCH_SIZE,
  type Event,
  eventRecords,
  INITIAL_STATE,
  loadStream,
  replay,
  type State,
  type Stream,
  snapshotRecords,
  versionOf,
} from './stream.ts'
import { type CqrsTrace, send } from './trace.ts'

/** The time to load one event for a command, in ms. */
const READ_MS = 1

interface StoreData extends Stream {
  readonly settings: CqrsSettings
  /** The nodes to notify of new events. */
  readonly subscribers: readonly string[]
}

type StoreContext = ServerContext<StoreData, CqrsSettings>

export const storeFields = shownFields((context: StoreContext) =>
  merge(currentStateOf(context.data), serverFields.show(context)),
)

/** Stands in for a corrupt event, so that later events keep their numbers. */
const CORRUPT_EVENT: Event = { call: 0, seen: 0, orders: 0, pieces: 0 }

function start({ disk, nodes, variant, settings }: NodeInput<CqrsSettings>): StoreData {
  const snapshot = snapshotRecords.read('snapshot', disk.snapshot) ?? INITIAL_STATE
  const store = { settings, subscribers: [...idsOf(nodes, 'projector'), ...idsOf(nodes, 'broker')] }
  if (variant === 'cqrs') return { ...store, events: null, snapshot }
  const count = Object.keys(disk).filter((key) => key !== 'snapshot').length
  return {
    ...store,
    events: Array.from({ length: count }, (_, at) => eventRecords.read(String(at + 1), disk[at + 1]) ?? CORRUPT_EVENT),
    snapshot,
  }
}

/** Returns null on a version conflict. */
function appendAndNotify(store: StoreData, event: Event, row?: State) {
  const result = append(store, event, store.settings, row)
  if (!result) return null
  const effects: readonly Effect[] = [...result.effects, send(store.subscribers, { type: 'news', at: result.at })]
  return { data: { ...store, ...result.stream }, at: result.at, effects }
}

const logic: ServerLogic<StoreData, CqrsSettings, CqrsTrace> = {
  start,
  process: (store, request) => {
    const { type, call } = request
    if (type === 'load') return { data: store, fields: loadStream(store, request.upTo ?? versionOf(store)) }
    if (type === 'read') {
      const next = store.events
        ? { events: store.events.slice(call, call + BATCH_SIZE) }
        : { row: currentStateOf(store) }
      return { data: store, fields: { at: versionOf(store), ...next } }
    }
    const result = type === 'append' && appendAndNotify(store, request.event, request.row)
    return result ? { ...result, fields: { at: result.at } } : { data: store, fields: { type: 'conflict' } }
  },
}

/** The number of items that the operator's correction adds to the first order. */
const CORRECTION = 10

/** Appends a correcting event or, without `appendOnly`, overwrites the first event and notifies nobody. */
function correct(context: StoreContext): HandlerResult<StoreContext> {
  const store = context.data
  const [first, ...others] = store.events ?? []
  if (first && !store.settings.appendOnly) {
    const corrected = { ...first, pieces: first.pieces + CORRECTION }
    return {
      update: { data: { ...store, events: [corrected, ...others] } },
      effects: [eventRecords.write('1', corrected), SYNC],
    }
  }
  const seen = versionOf(store)
  const result = appendAndNotify(store, { call: -1 - seen, seen, orders: 0, pieces: CORRECTION })
  return result ? { update: { data: result.data }, effects: result.effects } : {}
}

function currentStateOf(stream: Stream): State {
  const { base, events } = loadStream(stream, versionOf(stream))
  return replay(base, events)
}

const failed = { type: 'failed' } as const
export const storeServer: ServerOptions<StoreData, CqrsSettings, CqrsTrace> = {
  responses: {
    load: { type: 'stream' },
    append: { type: 'appended' },
    read: ({ whose }) => ({ type: 'events', whose }),
  },
  errors: { load: failed, append: failed, read: failed },
  durationMs: (settings, draw, request, stream) => {
    const count = request.type === 'load' ? loadStream(stream, request.upTo ?? versionOf(stream)).events.length : 0
    return workMs(settings.serviceTime + READ_MS * count, draw, settings)
  },
  logic,
  extraHandlers: () => ({ correct }),
}
