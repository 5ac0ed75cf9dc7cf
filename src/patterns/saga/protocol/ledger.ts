// A service's database: one entry per saga, which stands for all the rows that the saga's step touched.
// Simplified: entries are kept forever, whereas a real table of processed messages is pruned by age.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import type { Json } from '../../../sim/json.ts'
import { EMPTY, entriesIn, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { EntryState, StepEvent } from './messages.ts'

/** A compensation that arrives before its step also leaves an entry, so that the late step is rejected. */
export type Entry = {
  readonly state: EntryState
  /** How many times the step, and its compensation, have taken effect. */
  readonly applied: number
  readonly undone: number
  /** The outbox: this change's event, until the bus confirms it. */
  readonly unsent: StepEvent['type'] | null
  /** True once the first service of a choreography knows that the saga has completed. */
  readonly completed: boolean
}

export interface Ledger {
  readonly entries: PersistentMap<Entry>
  /** The ids of the newest sagas, in ascending order. Reads return only these. */
  readonly latest: readonly number[]
}

export type UnsentEvent = { readonly saga: number; readonly event: StepEvent['type'] }

const LATEST_COUNT = 5
export const KEY_PREFIX = 'saga '
const BLANK: Entry = { state: 'refused', applied: 0, undone: 0, unsent: null, completed: false }

/** The disk key of a saga, in a ledger and in the progress log. */
export const keyOf = (saga: number) => `${KEY_PREFIX}${saga}`

export const isSagaKey = (key: string) => key.startsWith(KEY_PREFIX)

export const sagaOfKey = (key: string) => (isSagaKey(key) ? Number(key.slice(KEY_PREFIX.length)) : null)

export const entryOf = ({ entries }: Ledger, saga: number) => lookUp(entries, String(saga))

export function withEntry({ entries, latest }: Ledger, saga: number, entry: Entry): Ledger {
  const sagas = latest.includes(saga) ? latest : [...latest, saga].sort((a, b) => a - b).slice(-LATEST_COUNT)
  return { entries: put(entries, String(saga), entry), latest: sagas }
}

const entryRecords = diskRecords<Entry>(isSagaKey)

export const writeEntry = (saga: number, entry: Entry) => entryRecords.write(keyOf(saga), entry)

/** Returns null if the record is corrupted, or belongs to the progress log, which uses the same keys. */
export function parseEntry(key: string, value: Json | undefined): Entry | null {
  const entry = entryRecords.read(key, value)
  return entry?.applied === undefined ? null : entry
}

export function readLedger(disk: Readonly<Record<string, Json>>): Ledger {
  let ledger: Ledger = { entries: EMPTY, latest: [] }
  for (const [key, value] of Object.entries(disk)) {
    const saga = sagaOfKey(key)
    const entry = parseEntry(key, value)
    if (saga !== null && entry) ledger = withEntry(ledger, saga, entry)
  }
  return ledger
}

export function afterStep(entry: Entry | undefined, isRejected: boolean): Entry {
  const { applied, ...rest } = entry ?? BLANK
  return isRejected ? { ...rest, applied, state: 'refused' } : { ...rest, applied: applied + 1, state: 'done' }
}

/** Without deduplication, a compensation takes effect even if there is nothing to undo. */
export function afterCompensation(entry: Entry | undefined, deduplicates: boolean): Entry {
  const { undone, ...rest } = entry ?? BLANK
  const takesEffect = !deduplicates || entry?.state === 'done'
  return { ...rest, undone: undone + (takesEffect ? 1 : 0), state: 'undone' }
}

/** How many times the step is in effect. Anything but 0 or 1 is a violation. */
export const netEffect = ({ applied, undone }: Entry) => applied - undone

export function latestRecords(ledger: Ledger) {
  return ledger.latest.map((saga) => ({ saga, state: (entryOf(ledger, saga) as Entry).state }))
}

export function unsentEvents({ entries }: Ledger): readonly UnsentEvent[] {
  return entriesIn(entries)
    .flatMap(([saga, { unsent: event }]) => (event === null ? [] : [{ saga: Number(saga), event }]))
    .sort((a, b) => a.saga - b.saga)
}
