// The database processes an order and writes it to disk. It recognizes a duplicate by its number, and skips the work.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { SYNC, write } from '../../../pattern-parts/node/effects.ts'
import type { ServerLogic, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { MessagingSettings } from '../parameters.ts'
import { keyOf } from './queue.ts'
import type { MessagingTrace } from './trace.ts'

type Stored = PersistentMap<true>

const storeOrders: ServerLogic<Stored, MessagingSettings, MessagingTrace> = {
  start: ({ disk }) => Object.keys(disk).reduce<Stored>((stored, key) => put(stored, key, true), EMPTY),
  process: (stored, { call }) => {
    const key = keyOf(call)
    return { data: put(stored, key, true), effects: [write(key, true), SYNC] }
  },
}

const DUPLICATE_CHECK_MS = 1

export const databaseOptions: ServerOptions<Stored, MessagingSettings, MessagingTrace> = {
  logic: storeOrders,
  durationMs: (settings, random, { call }, stored) =>
    lookUp(stored, keyOf(call)) ? DUPLICATE_CHECK_MS : workMs(settings.serviceTime, random, settings),
  responses: { order: { type: 'stored' } },
  errors: { order: { type: 'error' } },
}
