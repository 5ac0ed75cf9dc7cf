// The log of a Raft node as far as the places and terms of its entries go, which is all that votes, the consistency check
// and the rule of commitment look at (Ongaro and Ousterhout 2014, figure 2, §5.3, §5.4). Pure functions, for every
// pattern that runs Raft. What an entry holds beside its term is kept by the pattern, by index.
// Simplified: the terms of entries that a snapshot has replaced (§7 of the extended version) stay. They take hardly any room,
// and an old message can be checked against them.

/** Entries of one term that follow one another, and the index of the last of them. */
export type Stretch = { readonly term: number; readonly lastIndex: number }

/** From the first entry on, whose index is 1; terms only rise. */
export type Log = readonly Stretch[]

export const EMPTY_LOG: Log = []

export interface LastEntry {
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

/** 0 and 0 where there is none. */
export function lastEntry(log: Log): LastEntry {
  const last = log.at(-1)
  return { lastLogIndex: last?.lastIndex ?? 0, lastLogTerm: last?.term ?? 0 }
}

/** How many stretches end before the entry at `index`. Searches from the end, where nearly all that is asked for lies. */
function stretchOf(log: Log, index: number): number {
  let at = log.length
  while (at > 0 && (log[at - 1] as Stretch).lastIndex >= index) at -= 1
  return at
}

/** The term of the entry at `index`; 0 where there is none. */
export function termAt(log: Log, index: number): number {
  return index > 0 ? (log[stretchOf(log, index)]?.term ?? 0) : 0
}

/** "At least as up-to-date" (§5.4.1): the later last term wins; within one term, the longer log. */
export function isUpToDate(theirs: LastEntry, mine: LastEntry): boolean {
  if (theirs.lastLogTerm !== mine.lastLogTerm) return theirs.lastLogTerm > mine.lastLogTerm
  return theirs.lastLogIndex >= mine.lastLogIndex
}

/** With one more entry, of the leader's own term. */
export function withEntry(log: Log, term: number): Log {
  return joined(log, [{ term, lastIndex: lastEntry(log).lastLogIndex + 1 }])
}

function joined(log: Log, entries: Log): Log {
  const isSameTerm = log.at(-1)?.term === entries[0]?.term
  return [...(isSameTerm ? log.slice(0, -1) : log), ...entries]
}

/** What AppendEntries says of the log: the entries that follow the one at `prevLogIndex`. */
export interface Appended {
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: Log
}

/** The entries from `nextIndex` on, for a follower that lacks them; none for one that has them all. */
export function entriesFrom(log: Log, nextIndex: number): Appended {
  const prevLogIndex = nextIndex - 1
  const entries = log.slice(stretchOf(log, nextIndex))
  return { prevLogIndex, prevLogTerm: termAt(log, prevLogIndex), entries }
}

/** Its beginning, the entry at `index` included. */
export function upTo(log: Log, index: number): Log {
  const before = log.filter(({ lastIndex }) => lastIndex < index)
  return index === 0 ? EMPTY_LOG : [...before, { term: termAt(log, index), lastIndex: index }]
}

/** The consistency check (§5.3): logs that agree on an entry's index and term agree on all before it. */
export function isConsistent(log: Log, { prevLogIndex, prevLogTerm }: Appended): boolean {
  return termAt(log, prevLogIndex) === prevLogTerm
}

/**
 * The follower's log after a consistent AppendEntries: what conflicts is deleted with all that follows it, what is new is
 * appended, and an old message that tells of entries it already has changes nothing.
 */
export function withEntries(log: Log, { prevLogIndex, prevLogTerm, entries }: Appended): Log {
  const last = entries.at(-1)
  if (!last || termAt(log, last.lastIndex) === last.term) return log
  if (prevLogIndex === 0) return entries
  const before = log.filter(({ lastIndex }) => lastIndex < prevLogIndex)
  return joined([...before, { term: prevLogTerm, lastIndex: prevLogIndex }], entries)
}

/**
 * Which entry a follower wants next, as its answer says: the one after those it was told of; or, having refused, the
 * first of the term that conflicts, so that a leader goes back a term at a time and not an entry (§5.3, at its end).
 */
export function nextIndexAfter(log: Log, appended: Appended): number {
  const { prevLogIndex, entries } = appended
  if (isConsistent(log, appended)) return (entries.at(-1)?.lastIndex ?? prevLogIndex) + 1
  return (log.findLast(({ lastIndex }) => lastIndex < prevLogIndex)?.lastIndex ?? 0) + 1
}
