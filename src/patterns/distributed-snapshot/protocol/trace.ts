// What the banks put in the trace, and how to recognize it there. Senders and readers share these types.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { BankMessage, GlobalState } from './messages.ts'

export type Marker = Extract<BankMessage, { type: 'Marker' }>
export type MarkersDue = Signal<'markersDue', { readonly marker: Marker }>

export type TransferOperation = { readonly type: 'transfer'; readonly to?: string; readonly amount?: number }

export interface SnapshotTrace extends TraceTypes {
  readonly message: BankMessage
  readonly timer: TimerName<MarkersDue>
  readonly operation: TransferOperation | { readonly type: 'snapshot' }
  readonly result: GlobalState | null
}

export const { send, work, complete } = typedEffects<BankMessage, MarkersDue, GlobalState>()

/** A bank's balance, with the last transfer that changed it. */
export type Account = { readonly balance: number; readonly transfer: number }

export const ACCOUNT_KEY = 'account'
export const accountRecords = diskRecords<Account>((key) => key === ACCOUNT_KEY)

/** The balance that a bank has recorded for a snapshot is stored under this prefix and the snapshot's id. */
export const SNAPSHOT_KEY_PREFIX = 'snapshot '
export const snapshotRecords = diskRecords<number>((key) => key.startsWith(SNAPSHOT_KEY_PREFIX))

/** Returns the new account if the event is a debit or a credit. */
export function accountIn(event: TraceEvent<TraceTypes>): (Account & { readonly node: string }) | null {
  const account = accountRecords.writtenBy(event)
  return account && event.type === 'disk.written' ? { ...account, node: event.node } : null
}

/** Returns what was recorded if the event is a bank recording its balance for a snapshot. */
export function recordIn(event: TraceEvent<TraceTypes>): { node: string; snapshot: number; balance: number } | null {
  const balance = snapshotRecords.writtenBy(event)
  if (balance === undefined || event.type !== 'disk.written') return null
  return { node: event.node, snapshot: Number(event.key.slice(SNAPSHOT_KEY_PREFIX.length)), balance }
}

/** Returns the result if the event completes a snapshot. No other operation returns a value. */
export function resultIn(event: TraceEvent<SnapshotTrace>): GlobalState | null {
  return event.type === 'operation.completed' && event.outcome === 'ok' ? event.value : null
}
