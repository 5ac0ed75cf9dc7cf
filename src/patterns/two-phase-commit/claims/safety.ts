// The monitors of atomicity and of the total balance.

import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { OPENING_BALANCE } from '../protocol/accounts.ts'
import type { Response } from '../protocol/messages.ts'
import { participantRecords } from '../protocol/participant.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import { type Disks, disksFold, entriesOf } from './disks.ts'

interface Outcomes {
  readonly disks: Disks
  /** By operation: the transaction that carried it out, and the trace event in which the coordinator announced that. */
  readonly committed: SortedMap<{ readonly tx: number; readonly id: number }>
  /** By transaction: the trace event in which the coordinator announced the commit. */
  readonly announced: SortedMap<number>
  /** By operation: the trace event in which the client learned that it was aborted. */
  readonly failed: SortedMap<number>
}

type Report = (...evidence: readonly number[]) => void

/**
 * No two nodes decide differently, and none reverses its decision (Bernstein et al. 1987, §7.3: AC1, AC2). An unforced decision
 * that a crash erases does not count, because presumed abort does not force aborts. In addition, no request is carried out
 * twice, or carried out although its client saw it fail.
 */
export const atomic = safetyMonitor<Outcomes, TwoPhaseTrace>(
  { disks: disksFold.start, committed: SortedMap.EMPTY, announced: SortedMap.EMPTY, failed: SortedMap.EMPTY },
  (before, event, id, report) => {
    if (event.type === 'message.sent' && event.message.type === 'response')
      return afterResponse(before, event.message, id, report)
    if (event.type === 'operation.completed' && event.outcome === 'fail') {
      const commit = before.committed.get(event.id)
      if (commit) report(commit.id, id)
      return { ...before, failed: before.failed.set(event.id, id) }
    }
    const disks = disksFold.next(before.disks, event, id)
    if (disks === before.disks) return before
    const after = { ...before, disks }
    const written = participantRecords.writtenBy(event)
    if (event.type === 'disk.written' && written) {
      const previous = before.disks.banks[event.node]?.now.records.get(written.tx)
      const isDecided = previous && previous.record !== 'prepared' && !previous.isLost
      if (isDecided && previous.record !== written.record) report(previous.id, id)
      checkAgreement(after, written.tx, report)
    } else if (event.type !== 'disk.written' && event.type !== 'disk.synced') {
      for (const { tx } of before.disks.doubts.toSorted((a, b) => a.tx - b.tx)) checkAgreement(after, tx, report)
    }
    return after
  },
)

/** The claim is tested once two participants have decided the same transaction. */
export const atomicOnceTested = exercisedBy((event, { state }) => {
  const written = participantRecords.writtenBy(event)
  return !!written && entriesOf(state.disks, written.tx).filter(({ record }) => record !== 'prepared').length > 1
}, atomic)

function checkAgreement({ disks, announced }: Outcomes, tx: number, report: Report): void {
  const entries = entriesOf(disks, tx)
  const commit = entries.find(({ record }) => record === 'committed')?.id ?? announced.get(tx)
  const abort = entries.find(({ record }) => record === 'aborted')?.id
  if (commit !== undefined && abort !== undefined) report(Math.min(commit, abort), Math.max(commit, abort))
}

/** Every commit passes through here, because the coordinator responds once the decision is forced, even after a crash. */
function afterResponse(before: Outcomes, { op, tx, outcome }: Response, id: number, report: Report): Outcomes {
  if (outcome !== 'committed' || tx === null) return before
  const earlier = before.committed.get(op)
  if (earlier?.tx === tx) return before
  const contradiction = earlier?.id ?? before.failed.get(op)
  if (contradiction !== undefined) report(contradiction, id)
  const after = { ...before, committed: before.committed.set(op, { tx, id }), announced: before.announced.set(tx, id) }
  checkAgreement(after, tx, report)
  return after
}

/**
 * The balances add up to their initial total. Once one participant has committed a transaction, its changes count at the
 * participants that are still in doubt too. The sum is checked after a node's last write in a batch (`lastWrite`).
 */
export const moneyConserved = safetyMonitor<{ readonly disks: Disks; readonly lastWrite: number | null }>(
  { disks: disksFold.start, lastWrite: null },
  (before, event, id, report) => {
    const disks = disksFold.next(before.disks, event, id)
    if (event.type === 'disk.written') return disks === before.disks ? before : { disks, lastWrite: id }
    if (disks === before.disks && before.lastWrite === null) return before
    if (netChange(disks) !== 0) report(before.lastWrite ?? id)
    return { disks, lastWrite: null }
  },
)

/** The money created, or lost if negative. */
export function netChange(disks: Disks): number {
  const balances = Object.values(disks.banks).flatMap(({ now }) => Object.values(now.balances))
  const applied = balances.map((balance) => balance - OPENING_BALANCE)
  const isCommitted = (tx: number) => entriesOf(disks, tx).some(({ record }) => record === 'committed')
  const pending = disks.doubts.flatMap(({ tx, work }) => (isCommitted(tx) ? work.map(([, by]) => by) : []))
  return [...applied, ...pending].reduce((sum, amount) => sum + amount, 0)
}
