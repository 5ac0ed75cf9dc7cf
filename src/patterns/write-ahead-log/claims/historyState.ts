// The state of the fold in history.ts.
import type { PersistentMap } from '../../../sim/persistentMap.ts'
import type { SortedMap } from '../../../sim/sortedMap.ts'
import type { Table } from '../protocol/changes.ts'

export interface Entry {
  /** Its key on the disk. */
  readonly key: string
  readonly number: number
  readonly change: string
  /** The trace event of its acknowledgement. */
  readonly ackId: number | null
  readonly isOnDisk: boolean
  /**
   * `torn`: a crash left only part of it. `lost`: the database recovered without it. `misread`: the database recovered
   * a wrong value, which `change` then holds.
   */
  readonly status: 'kept' | 'torn' | 'lost' | 'misread'
}

/** The table after record number `last`. */
export interface Snapshot {
  readonly last: number
  readonly table: Table
}

export interface LogHistory {
  /** In write order: the records that are still in the log, and the latest few of the others. */
  readonly entries: SortedMap<Entry>
  /** By disk key, the index in `entries` of each record that the store has written and not erased. */
  readonly log: PersistentMap<number>
  /** By record number, the trace event of its acknowledgement. Records that a recovery has lost are removed. */
  readonly acknowledged: SortedMap<number>
  /** The part of `acknowledged` that is not on the disk. */
  readonly atRisk: SortedMap<number>
  /** The table at the latest checkpoint or recovery. */
  readonly base: Snapshot
  /** What was written to the latest complete table file. */
  readonly checkpoint: Snapshot
  /** The LSN of the latest record, whether or not it is committed. */
  readonly last: number
  /** The key of the table file that is being synced. */
  readonly unsyncedTable: string | null
  readonly isStarting: boolean
  readonly isDamaged: boolean
  /** The disk keys whose bytes are torn or corrupted. */
  readonly badKeys: readonly string[]
  readonly restart: Recovery | null
  /**
   * The history before the database refused to open. Until the log is repaired, a later recovery may still read all of
   * it.
   */
  readonly unrepaired: LogHistory | null
}

/** A key whose recovered value is not the one that was written. Either value can be missing. */
export interface WrongValue {
  readonly key: string
  readonly found: Table[string] | undefined
  readonly expected: Table[string] | undefined
  /** True if replaying the changes that the table file already contained gives this value. */
  readonly isDoubled: boolean
}

export interface Recovery {
  /** The trace event that shows the recovered table. */
  readonly id: number
  /** The store has reported damage and refuses to open. */
  readonly isDamaged: boolean
  /** The acknowledgements (trace events) of the changes that are missing. */
  readonly lost: readonly number[]
  /** The store has opened with a table that the intact records cannot explain. */
  readonly isMisread: boolean
  /** A value that should have been recovered is missing or has been replaced by a wrong one. */
  readonly isValueAltered: boolean
  /** A change that the table file already contained has been applied again. */
  readonly isReplayedTwice: boolean
  readonly wrongValues: readonly WrongValue[]
  /** What this recovery has put to the test. `hadOverlap`: a record was both in the log and in the table file. */
  readonly hadAcknowledged: boolean
  readonly hadBadBytes: boolean
  readonly hadOverlap: boolean
}
