// Reads what the drawings show from a snapshot. Logs and balances come from the disks, so they stay visible while a node
// is down.

import type { SceneProps } from '../../../drawing/kit.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { type CoordinatorRecord, coordinatorFields } from '../protocol/coordinator.ts'
import { keyOf, type Log, type LogRecord, readLog, recordOf } from '../protocol/log.ts'
import { inDoubt, type ParticipantRecord, participantFields } from '../protocol/participant.ts'
import { heldLocks } from '../protocol/shownAccounts.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import type { Transfer, Transfers } from './transfers.ts'

export type Props = SceneProps<Transfers, TwoPhaseSettings, TwoPhaseTrace>

export function logOf<R extends LogRecord = ParticipantRecord>(node: NodeSnapshot | undefined): Log<R> {
  return readLog<R>(Object.fromEntries(Object.entries(node?.disk ?? {}).map(([key, { value }]) => [key, value])))
}

export const oldestTransaction = (coordinator: NodeSnapshot | undefined) =>
  coordinatorFields.of(coordinator).transactions?.[0]

/** Returns the number in a transfer's name, such as `t7`. */
export const txOf = (name: string) => Number(name.slice(1))

/**
 * The oldest transfer that holds a lock, or else the coordinator's oldest unfinished one, or else the last active one.
 * One that only lacks the acknowledgement of a crashed bank blocks nobody, so it gives way to the newest.
 */
export function featuredTransfer(
  { nodes }: RunSnapshot<TraceTypes>,
  { byTx, latestTx }: Transfers,
): Transfer | undefined {
  const prepared = Object.values(nodes).flatMap((node) => inDoubt(logOf(node)).map(({ tx }) => tx))
  if (prepared.length > 0) return byTx.get(Math.min(...prepared))
  const open = oldestTransaction(nodes.coordinator)
  if (!open) return byTx.get(latestTx)
  const oldest = byTx.get(txOf(open.tx))
  const { unacknowledged } = open
  const awaitsOnlyCrashed =
    unacknowledged.length > 0 && unacknowledged.every((bank) => nodes[bank]?.status === 'crashed')
  if (!oldest?.isDecided || !awaitsOnlyCrashed) return oldest
  const newest = byTx.last()?.value
  // After a lost disk, the highest id may belong to an earlier transfer.
  return newest && newest.crashes >= oldest.crashes ? newest : oldest
}

/** A decision counts only once it is on the disk. For a commit, that is the commit point. A presumed abort is not forced. */
export function loggedDecision(
  { nodes: { coordinator } }: RunSnapshot<TraceTypes>,
  tx: number,
): 'commit' | 'abort' | undefined {
  const entry = recordOf(logOf<CoordinatorRecord>(coordinator), tx)
  return entry && (entry.record === 'end' || coordinator?.disk[keyOf(entry.slot)]?.synced) ? entry.decided : undefined
}

/** The money created (or lost, if negative) by the logged transfers that some banks have committed and others aborted. */
export function discrepancyOf({ nodes }: RunSnapshot<TraceTypes>, { byTx }: Transfers): number {
  const records = Object.values(nodes).flatMap((node) =>
    logOf(node).map(({ tx, record }) => ({ bank: node.id, tx, record })),
  )
  const aborted = new Set(records.flatMap(({ tx, record }) => (record === 'aborted' ? tx : [])))
  return records
    .filter(({ tx, record }) => record === 'committed' && aborted.has(tx))
    .flatMap(({ tx, bank }) => byTx.get(tx)?.work[bank] ?? [])
    .reduce((sum, [, by]) => sum + by, 0)
}

/** The time at which the node took the oldest lock that it still holds (µs). */
export function lockedSince(node: NodeSnapshot): number | null {
  const held = heldLocks(participantFields.of(node))
  const changedAt = participantFields.changedAt(node)
  return held.length === 0 ? null : Math.min(...held.map((field) => changedAt[field] ?? 0))
}
