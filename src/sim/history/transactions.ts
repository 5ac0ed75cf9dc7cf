// A history of transactions as their clients saw it: which versions each transaction read and wrote, and when. A single
// read or write counts as a transaction. As in Adya ("Weak consistency", 1999), the order of a key's versions is part
// of the history, because responses carry version numbers. That avoids the search in registers.ts, which only knows the
// values. Simplification: only committed writes get a version, so dirty reads cannot be expressed. For a transaction
// that never completed, only the writes that others have read are known.
import type { EventRef } from '../interventions/disturbance.ts'
import type { OperationCompleted, OperationInvoked, TraceEvent, TraceTypes } from '../trace.ts'

/**
 * A version of a key. Versions are ordered by `clock`. `op` is the id of the operation that wrote the version, and
 * breaks ties.
 */
export type Version = { readonly clock: number; readonly op: number }

/** The version of every key before its first write. */
export const INITIAL_VERSION: Version = { clock: 0, op: -1 }

/** True if `a` is an older version than `b`. False if either is missing. */
export function isOlder(a: Version | undefined, b: Version | undefined): boolean {
  return a !== undefined && b !== undefined && (a.clock - b.clock || a.op - b.op) < 0
}

export type ByKey<V = Version> = Readonly<Record<string, V>>

/** Merges two maps, keeping the newer version of each key. */
export function mergeNewest<V extends Version>(a: ByKey<V>, b: ByKey<V>): ByKey<V> {
  let result = a
  for (const key in b) if (!a[key] || isOlder(a[key], b[key])) result = { ...result, [key]: b[key] as V }
  return result
}

/** The value with which a successful operation completes. Its reads come before its writes. */
export type TransactionResult<V = Version> = { readonly reads: ByKey<V>; readonly writes: ByKey<V> }

/** What the checks read in a trace. An operation that does not succeed may give a reason as its result. */
export interface TransactionTrace<V extends Version = Version, Reason extends string = string> extends TraceTypes {
  readonly result: TransactionResult<V> | Reason | null
}

const NO_ACCESSES = { reads: {}, writes: {} }

/** What an operation read and wrote. It is empty unless the operation has succeeded. */
export function accessesOf<V extends Version>(
  completed: { readonly value: TransactionTrace<V>['result'] } | undefined,
): TransactionResult<V> {
  const value = completed?.value
  return value && typeof value === 'object' ? value : NO_ACCESSES
}

export const isReadOnly = ({ writes }: TransactionResult): boolean => Object.keys(writes).length === 0

export type KeyVersion = Version & { readonly key: string }

const listOf = (versions: ByKey): KeyVersion[] =>
  Object.entries(versions).map(([key, { clock, op }]) => ({ key, clock, op }))

export interface ReadWriteSet extends TransactionResult {
  /** `reads` and `writes` as lists, which the checks compare several times faster than records. */
  readonly readList: readonly KeyVersion[]
  readonly writeList: readonly KeyVersion[]
  /** The highest clock among these versions; −1 if there are none. */
  readonly highestClock: number
  /**
   * The event by which these accesses had certainly happened: the completion or, if the transaction has not completed,
   * the latest read that revealed one of its writes.
   */
  readonly knownAt: EventRef
}

export interface Transaction extends ReadWriteSet {
  readonly op: number
  readonly client: string
  readonly invoked: EventRef
  /** True once the client has received a successful response. */
  readonly isCompleted: boolean
}

function toReadWriteSet({ reads, writes }: TransactionResult, knownAt: EventRef): ReadWriteSet {
  const readList = listOf(reads)
  const writeList = listOf(writes)
  const highestClock = readList.concat(writeList).reduce((highest, { clock }) => Math.max(highest, clock), -1)
  return { reads, writes, readList, writeList, highestClock, knownAt }
}

/** Builds every transaction with the same fields in the same order, which keeps property access fast in the searches. */
function transactionOf(
  { op, client, invoked, isCompleted }: Omit<Transaction, keyof ReadWriteSet>,
  accesses: ReadWriteSet,
  knownAt = accesses.knownAt,
): Transaction {
  const { reads, writes, readList, writeList, highestClock } = accesses
  return { op, client, invoked, isCompleted, reads, writes, readList, writeList, highestClock, knownAt }
}

export interface History {
  /** The latest transactions, in order of invocation. */
  readonly recent: readonly Transaction[]
  /** The transactions that have left the window, merged into the newest versions that they read and wrote. */
  readonly forgotten: ReadWriteSet
  /** The transactions that the last event updated. Any new anomaly involves one of them. */
  readonly changed: readonly Transaction[]
  /**
   * True if the last event added information about a transaction that has left the window, and so can no longer be
   * checked.
   */
  readonly isIncomplete: boolean
}

export const NO_HISTORY: History = {
  recent: [],
  forgotten: toReadWriteSet(NO_ACCESSES, { t: 0, id: 0 }),
  changed: [],
  isIncomplete: false,
}

/** The number of recent transactions kept. It bounds a check's memory, and its time per operation. */
export const WINDOW = 100

/**
 * Caches the last call of `nextHistory`. All monitors of a run process each event in turn, so they can share one
 * history.
 */
let lastCall:
  | { before: History; event: TraceEvent<TransactionTrace>; id: number; window: number; after: History }
  | undefined

export function nextHistory(
  before: History,
  event: TraceEvent<TransactionTrace>,
  id: number,
  window = WINDOW,
): History {
  const isSuccess = event.type === 'operation.completed' && event.outcome === 'ok'
  if (!isSuccess && event.type !== 'operation.invoked') return before
  if (lastCall?.before === before && lastCall.event === event && lastCall.id === id && lastCall.window === window)
    return lastCall.after
  const after =
    event.type === 'operation.invoked' ? withInvocation(before, event, id, window) : withCompletion(before, event, id)
  lastCall = { before, event, id, window, after }
  return after
}

function withInvocation(
  history: History,
  { t, id: op, client }: OperationInvoked<TransactionTrace>,
  id: number,
  window: number,
): History {
  const invoked = { t, id }
  // Nothing is known yet about its reads and writes. `NO_HISTORY.forgotten` serves as the empty set.
  const started = transactionOf({ op, client, invoked, isCompleted: false }, NO_HISTORY.forgotten, invoked)
  const oldest = history.recent.length >= window ? history.recent[0] : undefined
  const recent = history.recent.slice(oldest ? 1 : 0)
  recent.push(started)
  const forgotten = oldest ? mergeSets(history.forgotten, oldest) : history.forgotten
  return { recent, forgotten, changed: [], isIncomplete: false }
}

const indexOf = (recent: readonly Transaction[], op: number) =>
  recent.findLastIndex((transaction) => transaction.op === op)

function withCompletion(history: History, event: OperationCompleted<TransactionTrace>, id: number): History {
  const result = toReadWriteSet(accessesOf(event), { t: event.t, id })
  const recent = history.recent.slice()
  const ownIndex = indexOf(recent, event.id)
  const changed = new Set<number>()
  if (ownIndex >= 0) {
    const { client, invoked } = recent[ownIndex] as Transaction
    recent[ownIndex] = transactionOf({ op: event.id, client, invoked, isCompleted: true }, result)
    changed.add(ownIndex)
  }
  let isIncomplete = ownIndex < 0
  for (const [key, version] of Object.entries(result.reads)) {
    const index = indexOf(recent, version.op)
    const writer = index < 0 ? undefined : recent[index]
    // If the writer has left the window, the read is new information only if its version was not already recorded.
    if (!writer) isIncomplete ||= isOlder(history.forgotten.writes[key] ?? INITIAL_VERSION, version)
    else if (index !== ownIndex && !writer.writes[key]) {
      // A write that has been read took effect, even if its own client never gets a response.
      const writes = { ...writer.writes, [key]: version }
      recent[index] = transactionOf(writer, toReadWriteSet({ reads: writer.reads, writes }, result.knownAt))
      changed.add(index)
    }
  }
  return {
    recent,
    forgotten: ownIndex < 0 ? mergeSets(history.forgotten, result) : history.forgotten,
    changed: [...changed].sort((a, b) => a - b).map((index) => recent[index] as Transaction),
    isIncomplete,
  }
}

function mergeSets(a: ReadWriteSet, b: ReadWriteSet): ReadWriteSet {
  const knownAt = a.knownAt.id > b.knownAt.id ? a.knownAt : b.knownAt
  const reads = mergeNewest(a.reads, b.reads)
  const writes = mergeNewest(a.writes, b.writes)
  return reads === a.reads && writes === a.writes ? { ...a, knownAt } : toReadWriteSet({ reads, writes }, knownAt)
}
