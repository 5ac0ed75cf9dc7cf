// Positions in a log. They are ordered by epoch first, so an entry from a newer leader outranks a longer log (Ongaro and
// Ousterhout 2014, §5.4.1). PostgreSQL's timelines play the same role.

import { isUpToDate, type LastEntry, type Log, lastEntry, termAt } from '../../../pattern-parts/raft/log.ts'

export type Position = LastEntry

export const LOG_START: Position = { lastLogIndex: 0, lastLogTerm: 0 }

export const positionAt = (log: Log, index: number): Position => ({
  lastLogIndex: index,
  lastLogTerm: termAt(log, index),
})

export const laterPosition = (one: Position, other: Position): Position => (isUpToDate(one, other) ? one : other)

/** If two logs agree on an entry, they agree on all earlier ones. */
export function commonPrefixLength(one: Log, other: Log): number {
  let index = Math.min(lastEntry(one).lastLogIndex, lastEntry(other).lastLogIndex)
  while (termAt(one, index) !== termAt(other, index)) index -= 1
  return index
}
