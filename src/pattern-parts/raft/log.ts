// A Raft log, reduced to the indexes and terms of its entries. That is all that voting, the consistency check and the
// commit rule need (Ongaro and Ousterhout 2014, figure 2, §5.3, §5.4). The content of the entries is stored beside it,
// by index (see state.ts).
// Simplified: the terms of entries that a snapshot has replaced (§7 of the extended paper) are kept. They take little
// space, and an old message can be checked against them.

/** Consecutive entries of one term, and the index of the last of them. */
export type TermRun = { readonly term: number; readonly lastIndex: number }

/** The terms of a log's entries, run-length encoded. The first entry has index 1, and terms never decrease. */
export type Log = readonly TermRun[]

export const EMPTY_LOG: Log = []

export type LastEntry = {
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

/** Returns the index and term of the last entry. Both are 0 for an empty log. */
export function lastEntry(log: Log): LastEntry {
  const last = log.at(-1)
  return { lastLogIndex: last?.lastIndex ?? 0, lastLogTerm: last?.term ?? 0 }
}

/**
 * Returns the position of the `TermRun` that contains `index`, or `log.length` if `index` is beyond the last entry.
 * Searches from the end, because nearly all lookups are for recent entries.
 */
function findRun(log: Log, index: number): number {
  let position = log.length
  while (position > 0 && (log[position - 1] as TermRun).lastIndex >= index) position -= 1
  return position
}

/** The term of the entry at `index`; 0 if there is none. */
export function termAt(log: Log, index: number): number {
  return index > 0 ? (log[findRun(log, index)]?.term ?? 0) : 0
}

/** "At least as up-to-date" (§5.4.1): the later last term wins; within one term, the longer log. */
export function isUpToDate(candidate: LastEntry, voter: LastEntry): boolean {
  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm
  return candidate.lastLogIndex >= voter.lastLogIndex
}

/** Appends one entry of the leader's own term. */
export function withEntry(log: Log, term: number): Log {
  return concatLogs(log, [{ term, lastIndex: lastEntry(log).lastLogIndex + 1 }])
}

function concatLogs(log: Log, entries: Log): Log {
  const isSameTerm = log.at(-1)?.term === entries[0]?.term
  return [...(isSameTerm ? log.slice(0, -1) : log), ...entries]
}

/** The log fields of AppendEntries: the entries that follow the one at `prevLogIndex`. */
export type LogSuffix = {
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: Log
}

/** The entries from `nextIndex` on. There are none if the follower is up to date. */
export function entriesFrom(log: Log, nextIndex: number): LogSuffix {
  const prevLogIndex = nextIndex - 1
  const entries = log.slice(findRun(log, nextIndex))
  return { prevLogIndex, prevLogTerm: termAt(log, prevLogIndex), entries }
}

/** The log up to and including the entry at `index`. */
export function logPrefix(log: Log, index: number): Log {
  const before = log.filter(({ lastIndex }) => lastIndex < index)
  return index === 0 ? EMPTY_LOG : [...before, { term: termAt(log, index), lastIndex: index }]
}

/**
 * The consistency check (§5.3): true if the log has an entry at `prevLogIndex` with term `prevLogTerm`. Logs that agree
 * on an entry's index and term also agree on all earlier entries.
 */
export function isConsistent(log: Log, { prevLogIndex, prevLogTerm }: LogSuffix): boolean {
  return termAt(log, prevLogIndex) === prevLogTerm
}

/**
 * Returns the follower's log after a consistent AppendEntries. A conflicting entry is deleted with all that follow it,
 * and new entries are appended. A stale message, whose entries the follower already has, changes nothing.
 */
export function withEntries(log: Log, { prevLogIndex, prevLogTerm, entries }: LogSuffix): Log {
  const last = entries.at(-1)
  // By the Log Matching property, a follower that has the last entry also has all the earlier ones.
  if (!last || termAt(log, last.lastIndex) === last.term) return log
  if (prevLogIndex === 0) return entries
  const before = log.filter(({ lastIndex }) => lastIndex < prevLogIndex)
  return concatLogs([...before, { term: prevLogTerm, lastIndex: prevLogIndex }], entries)
}

/**
 * Returns the `nextIndex` for a follower's response. After a success, it is the index after the entries received. After
 * a rejection it is the first index of the conflicting term, so that the leader backs up one term at a time (end of
 * §5.3), or the index after the follower's last entry if its log is too short.
 */
export function nextIndexAfter(log: Log, appended: LogSuffix): number {
  const { prevLogIndex, entries } = appended
  if (isConsistent(log, appended)) return (entries.at(-1)?.lastIndex ?? prevLogIndex) + 1
  return (log.findLast(({ lastIndex }) => lastIndex < prevLogIndex)?.lastIndex ?? 0) + 1
}
