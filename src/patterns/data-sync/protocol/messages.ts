// The two messages of a sync. `place` is a sync token: the sequence number of one of the server's changes.
import type { Entries, Vector } from './versions.ts'

export type SyncRequest = {
  readonly type: 'sync'
  /** The last change that the device has received. */
  readonly place: number
  readonly entries: Entries
}

export type SyncResponse = {
  readonly type: 'changes'
  /** The server's latest change. */
  readonly place: number
  /** The server has purged its tombstones up to this change. */
  readonly forgotten: number
  /** True for a fresh copy: any item that it does not list has been deleted. */
  readonly whole: boolean
  /** How many of each device's writes the server has received. */
  readonly knows: Vector
  readonly entries: Entries
}

export const isFreshCopy = (message: SyncRequest | SyncResponse) => message.type === 'changes' && message.whole
