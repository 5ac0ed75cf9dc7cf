// The service stores a customer's email address and balance on its disk, along with the idempotency keys. The variant
// decides when a key is stored: in the same transaction as the effect, before it, or after it. The life of a key is in keyMachine.ts.
// Simplified: a failed request changes nothing and leaves its key unused, as in Stripe's API v2 (v1 stores errors too).

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { withValues } from '../../../pattern-parts/node/instances.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ExtraHandlers,
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { merge } from '../../../sim/merge.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import { EMPTY, entriesIn, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { IdempotenceSettings } from '../parameters.ts'
import { type KeyEvent, keyChart } from './keyMachine.ts'
import { fingerprintOf, type KeyRecord, RESPONSES, validate } from './keys.ts'
import { type IdempotenceTrace, type Request, send } from './trace.ts'

export const INITIAL_ACCOUNT = { email: 'a@x.fr', balance: 100 } as const

/** The amount of an `add` that does not give one, in euros. */
export const DEFAULT_AMOUNT = 50

interface Account {
  readonly variant: string
  readonly email: string
  readonly balance: number
  readonly keys: PersistentMap<KeyRecord>
  /** The most recent keys, for display. */
  readonly latest: readonly string[]
}

/** The record of a balance or an address. `call` is the request that wrote it, which only monitors read. */
export type StoredValue = {
  readonly value: number | string
  readonly call: number
}

export const KEY_PREFIX = 'key '

export type ValueName = keyof typeof INITIAL_ACCOUNT
export const isValueName = (name: string): name is ValueName => name === 'email' || name === 'balance'

// A corrupted record reads as null.
export const valueRecords = diskRecords<StoredValue | null>(isValueName)
const keyRecords = diskRecords<KeyRecord | null>((name) => name.startsWith(KEY_PREFIX))

function loadAccount({ disk, variant }: NodeInput): Account {
  const read = (name: ValueName) => valueRecords.read(name, disk[name])?.value ?? INITIAL_ACCOUNT[name]
  const saved = Object.entries(disk).flatMap(([name, value]) => {
    const record = keyRecords.read(name, value)
    return record ? [{ key: name.slice(KEY_PREFIX.length), record }] : []
  })
  return {
    variant,
    email: String(read('email')),
    balance: Number(read('balance')),
    keys: saved.reduce<Account['keys']>((keys, { key, record }) => put(keys, key, record), EMPTY),
    latest: saved.slice(-SHOWN_KEYS).map(({ key }) => key),
  }
}

export const SHOWN_KEYS = 2

export const serviceFields = shownFields((context: ServerContext<Account>) => {
  const { email, balance, keys, latest } = context.data
  return merge(serverFields.show(context), {
    email,
    balance,
    keys: latest.map((key) => `${key} → ${lookUp(keys, key)?.answer ?? '…'}`),
  })
})

const withKey = (account: Account, key: string, record: KeyRecord): Account => ({
  ...account,
  keys: put(account.keys, key, record),
  latest: [...account.latest.filter((other) => other !== key), key].slice(-SHOWN_KEYS),
})

const writeKey = (key: string, record: KeyRecord) => keyRecords.write(KEY_PREFIX + key, record)

function stateOf(record: KeyRecord | undefined) {
  if (!record) return 'unknown'
  return record.answer === null ? 'inProgress' : 'done'
}

function step({ variant, keys }: Account, key: string, event: KeyEvent) {
  const record = lookUp(keys, key)
  const { state, actions, records } = keyChart.step(key, stateOf(record), { variant, record }, event)
  return { state, actions, records, answer: record?.answer ?? null }
}

/** Deduplicates requests before they reach a worker. */
const deduplicate: ExtraHandlers<Account, IdempotenceSettings> = (accept) => {
  const checkKey = (context: ServerContext<Account, IdempotenceSettings>, received: Received<Request>) => {
    const { from, message, fail } = received
    const { call, attempt = 1, key } = message
    const account = context.data
    const error = validate(message, context.settings.key)
    if (error) return { effects: [send(from, { ...error, call, attempt })] }
    if (key === undefined) return accept(context, received)
    const print = fingerprintOf(message)
    const { state, actions, records, answer } = step(account, key, { type: 'request', print })
    const [action] = actions
    if (action)
      return {
        effects: [send(from, { ...RESPONSES[action](answer), call, attempt }), ...withValues(records, { answer })],
      }
    const accepted = accept(context, received)
    if (!accepted.update || fail) return accepted
    const effects = [...(accepted.effects ?? []), ...withValues([keyChart.start(key, call), ...records], { answer })]
    if (state !== 'inProgress') return { update: accepted.update, effects }
    const inProgress = { print, answer: null }
    return {
      update: { ...accepted.update, data: withKey(account, key, inProgress) },
      effects: account.variant === 'keyFirst' ? [writeKey(key, inProgress), SYNC, ...effects] : effects,
    }
  }
  return { set: checkKey, add: checkKey }
}

const logic: ServerLogic<Account, IdempotenceSettings, IdempotenceTrace> = {
  start: loadAccount,
  process(account, request: Request) {
    const { type, call, key } = request
    const after =
      type === 'set'
        ? { ...account, email: String(request.email) }
        : { ...account, balance: Math.round(100 * (account.balance + Number(request.amount))) / 100 }
    const name = type === 'set' ? 'email' : 'balance'
    const value = after[name]
    const writeValue = valueRecords.write(name, { value, call })
    const fields = { value }
    if (key === undefined) return { data: after, fields, effects: [writeValue, SYNC] }
    const record = { print: fingerprintOf(request), answer: value }
    const { records } = step(account, key, { type: 'applied' })
    const syncBetween = account.variant === 'together' ? [] : [SYNC]
    return {
      data: withKey(after, key, record),
      fields,
      effects: [writeValue, ...syncBetween, writeKey(key, record), SYNC, ...withValues(records, { answer: value })],
    }
  },
}

const DONE = { type: 'response', status: 200 } as const
const FAILED = { type: 'error', status: 503 } as const

export const serviceOptions: ServerOptions<Account, IdempotenceSettings, IdempotenceTrace> = {
  extraHandlers: deduplicate,
  logic,
  lifecycle: {
    onStart: ({ data }) =>
      entriesIn(data.keys).flatMap(([key, record]) =>
        withValues([keyChart.recover(key, stateOf(record))], { answer: record.answer }),
      ),
  },
  responses: { set: DONE, add: DONE },
  errors: { set: FAILED, add: FAILED },
}
