// Measurements that the stories quote and check.
import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { bankFields } from '../../protocol/bank.ts'
import type { GlobalState } from '../../protocol/messages.ts'
import { resultIn, type SnapshotTrace } from '../../protocol/trace.ts'

/** The result of the run's first snapshot, once it has finished. */
export function resultOf({ trace }: RunInstant<SnapshotTrace>): GlobalState | undefined {
  return [...trace].flatMap((event) => resultIn(event) ?? [])[0]
}

export const totalOf = (now: RunInstant<SnapshotTrace> | undefined) => (now && resultOf(now)?.total) ?? 0
export const isFinished = ({ metrics }: RunInstant) => Number(metrics.snapshots) > 0
export const recordedBy = ({ nodes }: RunInstant, bank: string) => Number(bankFields.of(nodes[bank]).recorded)
export const balanceOf = ({ nodes }: RunInstant, bank: string) => bankFields.of(nodes[bank]).balance
export const isViolated = ({ claims }: RunInstant, claim: string) => claims[claim]?.verdict === 'violated'

/** True if, at some point so far, the banks held exactly the balances that the snapshot recorded. */
export function hasRecordedStateOccurred(now: RunInstant<SnapshotTrace>): boolean {
  const recorded = resultOf(now)?.balances.join()
  const balances = new Map<string, number>()
  for (const event of now.trace) {
    const { balance } = bankFields.changedBy(event)
    if (event.type !== 'node.context' || balance === undefined) continue
    balances.set(event.node, balance)
    if ([...balances.values()].join() === recorded) return true
  }
  return false
}
