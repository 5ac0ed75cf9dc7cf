// The service's logic: each request places an order, unless its idempotency key has been seen before.
// Simplified: keys are kept in memory and never expire, whereas a real service stores them for some hours in its database, in
// the same transaction as the order. A duplicate takes as long as a new request. `failForGood` lasts until a restart.

import type { ServerLogic, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { RetrySettings } from '../parameters.ts'
import type { RetryTrace } from './trace.ts'

interface Orders {
  readonly count: number
  /** Order numbers by idempotency key. */
  readonly byKey: PersistentMap<number>
  readonly failsPermanently: boolean
}

const orders: ServerLogic<Orders, RetrySettings, RetryTrace> = {
  start: { count: 0, byKey: EMPTY, failsPermanently: false },
  process: (data, request) => {
    if (data.failsPermanently) return { data, fails: true, fields: { permanent: true } }
    const key = request.type === 'request' ? request.key : undefined
    const existing = key === undefined ? undefined : lookUp(data.byKey, key)
    if (existing !== undefined) return { data, fields: { order: existing } }
    const order = data.count + 1
    const byKey = key === undefined ? data.byKey : put(data.byKey, key, order)
    return { data: { ...data, count: order, byKey }, fields: { order } }
  },
  // The only action is `failForGood`.
  onAction: (data) => ({ ...data, failsPermanently: true }),
}

export const serviceOptions: ServerOptions<Orders, RetrySettings, RetryTrace> = {
  errors: { request: { type: 'error', permanent: false } },
  logic: orders,
  clientTimeoutMs: (settings) => settings.callTimeout,
}
