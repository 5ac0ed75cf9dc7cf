// The in-memory cache that the apps share.
// get, set and delete follow memcached (doc/protocol.txt). A request without `call` gets no reply, as with `noreply`.
// Leases follow Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1. A miss returns a token, at
// most once per key and lease period, and other readers are told to wait. A set needs the token, which a delete
// revokes.
// An event-driven cache loads every row at the start, then applies numbered changes. It requests missing changes when
// it sees a gap, and also polls.
// Simplified: there is no eviction. A deleted value can be served as stale until it is replaced or its TTL ends,
// whereas Facebook's servers keep it only briefly.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { ownValue, withoutKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, type Reducer, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Json } from '../../../sim/json.ts'
import type { Received } from '../../../sim/node.ts'
import type { CacheSettings } from '../parameters.ts'
import {
  type CacheDelete,
  type CacheGet,
  type CacheSet,
  type CacheTimer,
  type Changes,
  cancelTimer,
  send,
  startTimer,
  type Values,
} from './trace.ts'

/** `token` is null once it has been used or revoked. No new lease is granted before `until` (ms). */
interface Lease {
  readonly token: number | null
  readonly until: number
  /** The deleted value, which may be served as stale. */
  readonly old?: Json
}

export interface CacheContext {
  readonly settings: CacheSettings
  readonly variant: string
  readonly items: Values
  /** When the TTL of each key's last value ends (ms). As in memcached, a read checks it, in case the timer is late. */
  readonly expiresAt: Readonly<Record<string, number>>
  readonly leases: Readonly<Record<string, Lease>>
  /** The number of sets rejected for lack of a valid token. */
  readonly refused: number
  /** For an event-driven cache, the sequence number of the last change applied. */
  readonly upTo: number
}

export const cacheFields = shownFields(({ items, refused, upTo }: CacheContext) => ({
  items,
  prices: Object.values(items),
  refused,
  upTo,
}))

type CacheEvent = Received<CacheGet | CacheSet | CacheDelete | Changes> | CacheTimer

/** How often a cache that receives events checks that it has missed none. */
const EVENT_CHECK_MS = 1000

/** The TTL of an entry, within `ttlSpread` percent of `ttl`. `random` is a 32-bit random number. */
export function lifetimeMs({ ttl, ttlSpread }: Pick<CacheSettings, 'ttl' | 'ttlSpread'>, random: number): number {
  const share = (ttlSpread / 100) * ((2 * random) / 0x1_0000_0000 - 1)
  return ttl * 1000 * (1 + share)
}

/** How often an event-driven cache asks the database for changes. */
export function pollIntervalMs({ events, pollInterval }: CacheSettings): number {
  return events ? EVENT_CHECK_MS : pollInterval * 1000
}

const requestChanges = (from: number) => send('db', { type: 'since', from })

const done = (to: string, { call }: CacheSet | CacheDelete): readonly Effect[] =>
  call === undefined ? [] : [send(to, { type: 'done', call })]

function get(context: CacheContext, { message, from, id, elapsed }: Received<CacheGet>): HandlerResult<CacheContext> {
  const { items, leases, variant, settings } = context
  const { key, call } = message
  const isExpired = elapsed > (ownValue(context.expiresAt, key) ?? elapsed)
  const value = isExpired ? undefined : ownValue(items, key)
  if (value !== undefined) return { effects: [send(from, { type: 'hit', call, key, value })] }
  if (variant !== 'leases') return { effects: [send(from, { type: 'miss', call })] }
  const lease = ownValue(leases, key)
  if (lease && elapsed < lease.until) {
    const old = settings.oldCopies && !isExpired && lease.old !== undefined && { value: lease.old }
    return { effects: [send(from, { type: 'wait', call, key, ...old })] }
  }
  return {
    update: { leases: { ...leases, [key]: { ...lease, token: id, until: elapsed + settings.leaseTime } } },
    effects: [send(from, { type: 'miss', call, token: id })],
  }
}

function set(
  context: CacheContext,
  { message, from, random, elapsed }: Received<CacheSet>,
): HandlerResult<CacheContext> {
  const { items, leases, variant, settings, refused } = context
  const { key, value, token } = message
  const lease = ownValue(leases, key)
  if (variant === 'leases' && (token === undefined || lease?.token !== token))
    return { update: { refused: refused + 1 } }
  const ttlMs = settings.expiry ? lifetimeMs(settings, random) : null
  return {
    update: {
      items: { ...items, [key]: value },
      ...(ttlMs !== null && { expiresAt: { ...context.expiresAt, [key]: elapsed + ttlMs } }),
      ...(lease && { leases: { ...leases, [key]: { token: null, until: lease.until } } }),
    },
    effects: [...(ttlMs === null ? [] : [startTimer(ttlMs, 'expires', key)]), ...done(from, message)],
  }
}

/** `price*` matches every key with that prefix. */
function remove(context: CacheContext, { message, from }: Received<CacheDelete>): HandlerResult<CacheContext> {
  const { items, leases, variant } = context
  const { key: pattern } = message
  const matches = ([key]: readonly [string, unknown]) =>
    pattern.endsWith('*') ? key.startsWith(pattern.slice(0, -1)) : key === pattern
  const deleted = Object.entries(items).filter(matches)
  const revoked = Object.entries(leases)
    .filter(matches)
    .map(([key, lease]) => [key, { ...lease, token: null, old: ownValue(items, key) ?? lease.old }])
  return {
    update: {
      items: Object.fromEntries(Object.entries(items).filter((entry) => !matches(entry))),
      leases: { ...leases, ...Object.fromEntries(revoked) },
      upTo: 0,
    },
    effects: [
      ...deleted.map(([key]) => cancelTimer('expires', key)),
      ...(variant === 'eventFed' ? [requestChanges(0)] : []),
      ...done(from, message),
    ],
  }
}

function applyChanges({ items, upTo }: CacheContext, { message }: Received<Changes>): HandlerResult<CacheContext> {
  const { from, to, rows } = message
  if (from > upTo) return { effects: [requestChanges(upTo)] }
  return to > upTo ? { update: { items: { ...items, ...rows }, upTo: to } } : {}
}

const check = (settings: CacheSettings) => startTimer(pollIntervalMs(settings), 'check')

export const cacheReducer = {
  id: 'cache',
  start: ({ settings, variant }) => ({ settings, variant, items: {}, expiresAt: {}, leases: {}, refused: 0, upTo: 0 }),
  onStart: ({ settings, variant }) => (variant === 'eventFed' ? [requestChanges(0), check(settings)] : []),
  on: {
    get,
    set,
    delete: remove,
    expires: ({ items }, { about }) => ({
      update: { items: withoutKey(items, about) },
    }),
    changes: applyChanges,
    check: ({ settings, upTo }) => ({ effects: [requestChanges(upTo), check(settings)] }),
  },
  states: {
    empty: { guard: 'isEmpty', when: ({ items }) => Object.keys(items).length === 0 },
    filled: { guard: 'hasEntries', when: ({ items }) => Object.keys(items).length > 0 },
  },
} satisfies Reducer<CacheContext, CacheEvent, CacheSettings>

export const cacheMachine = reducerMachine<CacheContext, CacheEvent, CacheSettings>(cacheReducer)
