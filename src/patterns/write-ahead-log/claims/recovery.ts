// Compares the table that the store has after a restart with the records that were written to its disk.

import { ownValue } from '../../../pattern-parts/node/records.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { NodeContext } from '../../../sim/trace.ts'
import { applyChange, type Table } from '../protocol/changes.ts'
import { storeFields } from '../protocol/store.ts'
import type { Entry, LogHistory, Recovery } from './historyState.ts'

const applyAll = (table: Table, entries: readonly Entry[]) =>
  entries.reduce((before, { change }) => applyChange(before, change), table)

/** The table up to this record, as it was written. */
export function tableAt({ entries, base }: LogHistory, last: number): Table {
  const isIncluded = ({ number, status }: Entry) => status === 'kept' && number > base.last && number <= last
  return applyAll(base.table, entries.values().filter(isIncluded))
}

export function afterRecovery(now: LogHistory, event: NodeContext, id: number): LogHistory {
  const history = now.unrepaired ?? now
  const { isDamaged, badKeys } = now
  const { base, checkpoint, acknowledged } = history
  // A node shows all its fields when it starts.
  const { records: last = 0, table: rows = [] } = storeFields.changedBy(event)
  const table = rows.reduce(applyChange, {})
  const inLog = [...history.entries]
    .filter(
      ([index, { key, number, status }]) => status === 'kept' && number <= last && lookUp(history.log, key) === index,
    )
    .map(([, entry]) => entry)
  // The store's own record count only selects the table to compare with.
  const covered = Math.max(last, checkpoint.last)
  const sinceCheckpoint = inLog.filter(({ number }) => number > checkpoint.last)
  const expected = covered < base.last ? applyAll(checkpoint.table, sinceCheckpoint) : tableAt(history, covered)
  const doubled = applyAll(checkpoint.table, inLog)
  const wrongKeys = Object.keys({ ...expected, ...table }).filter((key) => table[key] !== expected[key])
  const hadOverlap = inLog.length > sinceCheckpoint.length
  const unexplained = wrongKeys.filter((key) => !hadOverlap || table[key] !== doubled[key])
  const restart: Recovery = {
    id,
    isDamaged,
    lost: [...acknowledged].flatMap(([number, answer]) => (number > covered ? [answer] : [])),
    isMisread: !isDamaged && unexplained.length > 0 && badKeys.length > 0,
    // Replaying only the start of what the table file contains brings back older values.
    isValueAltered: (last < covered ? wrongKeys : unexplained).some((key) => key in expected),
    isReplayedTwice: wrongKeys.length > unexplained.length,
    wrongValues: wrongKeys.map((key) => ({
      key,
      found: ownValue(table, key),
      expected: ownValue(expected, key),
      isDoubled: !unexplained.includes(key),
    })),
    hadAcknowledged: acknowledged.size > 0,
    hadBadBytes: badKeys.length > 0,
    hadOverlap,
  }
  return {
    ...history,
    entries: markStatuses(history.entries, last, restart.isMisread ? table : {}),
    acknowledged: acknowledged
      .keys()
      .reduce((left, number) => (number > last ? left.delete(number) : left), acknowledged),
    atRisk: SortedMap.EMPTY,
    base: { last, table },
    checkpoint: { ...checkpoint, last: Math.min(checkpoint.last, last) },
    last,
    isDamaged,
    badKeys,
    restart,
    isStarting: false,
    unsyncedTable: null,
    unrepaired: isDamaged ? history : null,
  }
}

/** Marks the records after `last` as lost, and the last assignment to a key as misread if `found` has another value. */
function markStatuses(entries: LogHistory['entries'], last: number, found: Table): LogHistory['entries'] {
  const seen = new Set<string>()
  let marked = entries
  for (const [index, entry] of [...entries].reverse()) {
    if (entry.status === 'lost') continue
    if (entry.number > last) {
      marked = marked.set(index, { ...entry, status: 'lost' })
      continue
    }
    const [, key = '', sign] = /^([^+=]+)(\+?=)/.exec(entry.change) ?? []
    const change = `${key}=${found[key]}`
    if (sign === '=' && !seen.has(key) && key in found && change !== entry.change)
      marked = marked.set(index, { ...entry, change, status: 'misread', isOnDisk: true })
    seen.add(key)
  }
  return marked
}
