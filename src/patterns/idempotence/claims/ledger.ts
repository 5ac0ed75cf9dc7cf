// A fold that tracks the account on the service's disk, and how many times each payment was applied to it.

import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import {
  DEFAULT_AMOUNT,
  INITIAL_ACCOUNT,
  isValueName,
  type StoredValue,
  type ValueName,
  valueRecords,
} from '../protocol/service.ts'
import type { AddOperation, AddRequest, IdempotenceTrace } from '../protocol/trace.ts'

export interface Ledger {
  readonly account: Readonly<Record<ValueName, number | string>>
  /** A write that only counts once it has been flushed to the disk. */
  readonly buffered: (StoredValue & { readonly name: ValueName }) | null
  /** By operation id, the payment that an `add` belongs to (see `paymentOf`). */
  readonly payments: SortedMap<string>
  /** By payment, the trace events at which it was added to the current balance. */
  readonly added: PersistentMap<readonly number[]>
  /** The payments that have reached the service, and whether any has reached it twice. */
  readonly received: PersistentMap<true>
  readonly isRepeated: boolean
  /** Records that the disk has lost or damaged. A restart resets them to their initial values. */
  readonly destroyed: readonly ValueName[]
  /** The number of duplicate additions, and the evidence for the first. */
  readonly addedAgain: number
  readonly proof: readonly number[] | null
}

export const ledgerFold: TraceFold<Ledger, IdempotenceTrace> = {
  start: {
    account: INITIAL_ACCOUNT,
    buffered: null,
    payments: SortedMap.EMPTY,
    added: EMPTY,
    received: EMPTY,
    isRepeated: false,
    destroyed: [],
    addedAgain: 0,
    proof: null,
  },
  next,
}

/** Operations with the same key and amount are one payment, submitted several times. Without a key, each is its own. */
function paymentOf(call: number, { key, amount = DEFAULT_AMOUNT }: AddOperation | AddRequest): string {
  return key === undefined || key === 'none' ? `call ${call}` : `key ${key} ${amount}`
}

function recordOperation(before: Ledger, call: number, operation: IdempotenceTrace['operation']): Ledger {
  return operation.type === 'set'
    ? before
    : { ...before, payments: before.payments.set(call, paymentOf(call, operation)) }
}

function recordDeposit(before: Ledger, message: AddRequest): Ledger {
  const { call } = message
  const typed = before.payments.get(call)
  // A user can type the key that the client generated for another operation, so the first generated key counts too.
  const payment = typed === `call ${call}` ? paymentOf(call, message) : String(typed)
  const payments = before.payments.set(call, payment)
  if (lookUp(before.received, payment)) return { ...before, payments, isRepeated: true }
  return { ...before, payments, received: put(before.received, payment, true) }
}

function resetLostRecords(before: Ledger): Ledger {
  const initial = Object.fromEntries(before.destroyed.map((name) => [name, INITIAL_ACCOUNT[name]]))
  const added = before.destroyed.includes('balance') ? EMPTY : before.added
  return { ...before, account: { ...before.account, ...initial }, added, destroyed: [] }
}

function next(before: Ledger, event: TraceEvent<IdempotenceTrace>, id: number): Ledger {
  switch (event.type) {
    case 'operation.invoked':
      return recordOperation(before, event.id, event.operation)
    case 'message.delivered':
      return event.message.type === 'add' ? recordDeposit(before, event.message) : before
    case 'disk.lost':
    case 'disk.corrupted': {
      const names = event.keys.filter(isValueName)
      return { ...before, destroyed: [...before.destroyed, ...names] }
    }
    case 'node.restarted':
      return event.node === 'service' ? resetLostRecords(before) : before
    case 'disk.written': {
      const written = valueRecords.writtenBy(event)
      return written && isValueName(event.key) ? { ...before, buffered: { name: event.key, ...written } } : before
    }
    case 'disk.synced':
      return before.buffered ? commit(before, before.buffered, id) : before
    case 'node.crashed':
    case 'disk.failed':
      return before.buffered && event.node === 'service' ? { ...before, buffered: null } : before
    default:
      return before
  }
}

function commit(before: Ledger, { name, value, call }: StoredValue & { readonly name: ValueName }, id: number): Ledger {
  const payment = before.payments.get(call)
  const additions = payment === undefined ? null : [...(lookUp(before.added, payment) ?? []), id]
  const destroyed = before.destroyed.filter((other) => other !== name)
  const after = { ...before, account: { ...before.account, [name]: value }, buffered: null, destroyed }
  if (payment === undefined || !additions) return after
  const added = put(before.added, payment, additions)
  if (additions.length === 1) return { ...after, added }
  return { ...after, added, addedAgain: before.addedAgain + 1, proof: before.proof ?? additions }
}
