// Folds the trace into the banks' log records and balances, and tracks which banks are in doubt. A crash undoes
// unforced writes. The claims, the captions, a chart and the metrics share this fold.

import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { sharedFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { isAccount } from '../protocol/accounts.ts'
import { type Change, COORDINATOR } from '../protocol/messages.ts'
import { type ParticipantRecord, participantRecords } from '../protocol/participant.ts'

interface Entry extends Pick<ParticipantRecord, 'tx' | 'record'> {
  readonly work: readonly Change[]
  /** The record's key on the disk, and the id of the trace event that wrote it. */
  readonly key: string
  readonly id: number
  /** The prepared record was lost with the disk. The bank will never do the work, so this counts as an abort. */
  readonly isLost?: boolean
}

interface Contents {
  /** By transaction. Unlike the log itself, this keeps a record after its slot is reused. */
  readonly records: SortedMap<Entry>
  readonly prepared: SortedMap<Entry>
  /** By account, for the balances that have changed. */
  readonly balances: Readonly<Record<string, number>>
}

interface Disk {
  /** `now` includes the unforced writes, and `durable` does not. */
  readonly now: Contents
  readonly durable: Contents
  /** The keys that were lost or corrupted since they were last forced, with the id of that trace event. */
  readonly damaged: Readonly<Record<string, number>>
  readonly isDown: boolean
}

/** A prepared record, with the bank that it leaves in doubt and the time at which the doubt began. */
type Doubt = Entry & EventRef & { readonly node: string }

export interface Disks {
  readonly banks: Readonly<Record<string, Disk>>
  /** Oldest first. A doubt keeps its identity for as long as it lasts. */
  readonly doubts: readonly Doubt[]
}

const BLANK: Contents = { records: SortedMap.EMPTY, prepared: SortedMap.EMPTY, balances: {} }
const NEW_DISK: Disk = { now: BLANK, durable: BLANK, damaged: {}, isDown: false }

export const disksFold = sharedFold<Disks>({
  start: { banks: {}, doubts: [] },
  next: (before, event, id) => {
    if (!('node' in event) || !event.node || event.node === COORDINATOR || event.node === 'client') return before
    const { node, t } = event
    const disk = nextDisk(before.banks[node] ?? NEW_DISK, event, id)
    if (!disk) return before
    const { prepared } = disk.now
    const continuing = before.doubts.filter((doubt) => doubt.node !== node || prepared.has(doubt.tx))
    const begun = prepared.values().filter(({ tx }) => !continuing.some((old) => old.node === node && old.tx === tx))
    const doubts = [...continuing, ...begun.map((entry) => ({ ...entry, node, t }))]
    return { banks: withKey(before.banks, node, disk), doubts }
  },
})

/** Returns null if the event does not affect the disk. */
function nextDisk(disk: Disk, event: TraceEvent<TraceTypes>, id: number): Disk | null {
  const { now, damaged } = disk
  switch (event.type) {
    case 'disk.written': {
      const { key, value } = event
      if (isAccount(key) && typeof value === 'number')
        return { ...disk, now: { ...now, balances: withKey(now.balances, key, value) } }
      const written = participantRecords.writtenBy(event)
      if (!written) return null
      const { tx, record, work = [] } = written
      return { ...disk, now: withEntry(now, { tx, record, work, key, id }) }
    }
    case 'disk.synced':
      return { ...disk, durable: now, damaged: event.keys.reduce(withoutKey, damaged) }
    case 'disk.lost':
    case 'disk.corrupted': {
      const after = { ...disk, damaged: { ...Object.fromEntries(event.keys.map((key) => [key, id])), ...damaged } }
      // A node that is up works from memory, and misses the records only after its next crash.
      return disk.isDown ? afterCrash(after) : after
    }
    case 'node.crashed':
      return afterCrash(disk)
    case 'node.restarted':
      return { ...disk, isDown: false }
    default:
      return null
  }
}

function withEntry({ records, prepared, balances }: Contents, entry: Entry): Contents {
  const { tx, record } = entry
  const stillPrepared = record === 'prepared' ? prepared.set(tx, entry) : prepared.delete(tx)
  return { records: records.set(tx, entry), prepared: stillPrepared, balances }
}

/** A lost balance is back at its opening value. A decision stays a fact, even if its record is lost. */
function afterCrash({ durable, damaged }: Disk): Disk {
  let contents: Contents = { ...durable, balances: Object.keys(damaged).reduce(withoutKey, durable.balances) }
  for (const entry of durable.prepared.values()) {
    const id = damaged[entry.key]
    if (id !== undefined) contents = withEntry(contents, { ...entry, record: 'aborted', id, isLost: true })
  }
  return { now: contents, durable: contents, damaged: {}, isDown: true }
}

/** Every bank's record of the transaction, oldest first. */
export function entriesOf({ banks }: Disks, tx: number): Entry[] {
  const entries = Object.values(banks).flatMap(({ now }) => now.records.get(tx) ?? [])
  return entries.sort((a, b) => a.id - b.id)
}
