// Searches the recent transactions of a history for a cycle of dependencies (see dependencies.ts).
import { isOlderVersion, lowestClock, mustPrecede } from './dependencies.ts'
import type { History, KeyVersion, Transaction } from './transactions.ts'

/**
 * Describes the cycles that a consistency model forbids, as a two-state automaton. Given the state at `a`, it returns
 * the state at `b`, or null if the path cannot continue to `b`. Any step that is allowed in state 1 is also allowed in
 * state 0.
 */
export type CycleRule = (a: Transaction, b: Transaction, state: 0 | 1) => 0 | 1 | null

/**
 * Creates the pruning function for one search. That function returns the indexes in `recent` that a step from `current`
 * may reach for the first time. It is called once per transaction and state, in search order, and may omit anything
 * that earlier calls covered.
 */
export type NeighbourFinder = (recent: readonly Transaction[]) => (current: number, state: 0 | 1) => readonly number[]

/**
 * Prunes a search along dependencies between versions. The older a transaction's versions, the more transactions depend
 * on it. So if its versions are no older than those already visited, it can only lead back to the transactions that had
 * those versions.
 */
export const neighboursByVersion: NeighbourFinder = (recent) => {
  const oldestReads: [KeyVersion[], KeyVersion[]] = [[], []]
  const oldestWrites: [KeyVersion[], KeyVersion[]] = [[], []]
  const visited: number[] = []
  return (current, state) => {
    const { readList, writeList } = recent[current] as Transaction
    const hasOlderRead = updateOldestVersions(oldestReads[state], readList)
    const hasNewOldest = updateOldestVersions(oldestWrites[state], writeList) || hasOlderRead
    if (hasNewOldest) visited.push(current)
    return hasNewOldest ? possibleDependents(recent, current) : visited
  }
}

/**
 * Returns the indexes of the transactions that have a version at least as new as the oldest version of `current`. No
 * others can depend on it.
 */
function possibleDependents(recent: readonly Transaction[], current: number): number[] {
  const { readList, writeList } = recent[current] as Transaction
  const lowest = Math.min(lowestClock(readList), lowestClock(writeList))
  const indexes: number[] = []
  for (let i = 0; i < recent.length; i++) if ((recent[i] as Transaction).highestClock >= lowest) indexes.push(i)
  return indexes
}

/** Updates `oldest`, which holds the oldest version of each key so far. Returns true if it changed. */
function updateOldestVersions(oldest: KeyVersion[], versions: readonly KeyVersion[]): boolean {
  let hasNewOldest = false
  for (let i = 0; i < versions.length; i++) {
    const version = versions[i] as KeyVersion
    let slot = 0
    while (slot < oldest.length && (oldest[slot] as KeyVersion).key !== version.key) slot += 1
    if (slot < oldest.length && !isOlderVersion(version, oldest[slot] as KeyVersion)) continue
    oldest[slot] = version
    hasNewOldest = true
  }
  return hasNewOldest
}

const NONE: readonly number[] = []

/**
 * Prunes a search for causal cycles. In state 1, a path can only follow `causes`. So once a client's later transactions
 * have been reached, only the transactions that read from `current` are new.
 */
export const neighboursByCausality: NeighbourFinder = (recent) => {
  // For each client, the earliest completion (a trace event id) among its transactions visited in state 1.
  const earliest = new Map<string, number>()
  let readersByWrite: ReturnType<typeof indexReaders> | undefined
  return (current, state) => {
    const { op, client, knownAt, isCompleted } = recent[current] as Transaction
    const isEarliest = isCompleted && knownAt.id < (earliest.get(client) ?? Number.POSITIVE_INFINITY)
    if (state === 0) return mergeSorted(possibleDependents(recent, current), laterTransactionsOfClient(recent, current))
    if (isEarliest) earliest.set(client, knownAt.id)
    readersByWrite ??= indexReaders(recent)
    const readers = readersByWrite.get(op) ?? NONE
    return isEarliest ? mergeSorted(readers, laterTransactionsOfClient(recent, current)) : readers
  }
}

function laterTransactionsOfClient(recent: readonly Transaction[], current: number): number[] {
  const { client } = recent[current] as Transaction
  const indexes: number[] = []
  for (let i = current + 1; i < recent.length; i++) if ((recent[i] as Transaction).client === client) indexes.push(i)
  return indexes
}

/** Merges two ascending lists, without duplicates. */
function mergeSorted(a: readonly number[], b: readonly number[]): readonly number[] {
  if (a.length === 0 || b.length === 0) return a.length === 0 ? b : a
  const merged: number[] = []
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    const takesA = j === b.length || (i < a.length && (a[i] as number) < (b[j] as number))
    const next = (takesA ? a[i++] : b[j++]) as number
    if (merged.length === 0 || next !== merged[merged.length - 1]) merged.push(next)
  }
  return merged
}

/** Maps each writing operation to the indexes of the transactions that read from it, in ascending order. */
function indexReaders(recent: readonly Transaction[]): ReadonlyMap<number, readonly number[]> {
  const readers = new Map<number, number[]>()
  for (let i = 0; i < recent.length; i++) {
    for (const { op } of (recent[i] as Transaction).readList) {
      const indexes = readers.get(op)
      if (!indexes) readers.set(op, [i])
      else if (indexes[indexes.length - 1] !== i) indexes.push(i)
    }
  }
  return readers
}

/** Marks a transaction that the search has reached in neither state (0 or 1). */
const UNREACHED = 2

/**
 * Finds the shortest cycle that leaves `start` in state `first` and returns to it in state `last` or lower, by
 * breadth-first search. `start` must be a recent transaction. Returns 'undecided' if there is no cycle among the recent
 * transactions, but a path leads to those that have left the window (`forgotten`).
 */
export function findCycleThrough(
  { recent, forgotten }: History,
  start: Transaction,
  rule: CycleRule,
  neighbours: NeighbourFinder,
  [first, last]: readonly [0 | 1, 0 | 1] = [0, 1],
): readonly Transaction[] | 'undecided' | null {
  const origin = recent.lastIndexOf(start)
  const queue: Path[] = [{ transaction: start, index: origin, state: first, previous: null }]
  // The lowest state in which each transaction has been reached, by index.
  const reached: number[] = new Array(recent.length).fill(UNREACHED)
  const candidatesOf = neighbours(recent)
  for (const path of queue) {
    const { transaction, state } = path
    const candidates = candidatesOf(path.index, state)
    for (let i = 0; i < candidates.length; i++) {
      const index = candidates[i] as number
      const lowestState = reached[index]
      if (lowestState === 0 || index === path.index) continue
      const other = recent[index] as Transaction
      const next = rule(transaction, other, state)
      if (next === null || next === lowestState) continue
      if (index === origin && next <= last) return transactionsOn(path)
      reached[index] = next
      queue.push({ transaction: other, index, state: next, previous: path })
    }
  }
  return queue.some(({ transaction }) => mustPrecede(transaction, forgotten)) ? 'undecided' : null
}

interface Path {
  readonly transaction: Transaction
  readonly index: number
  readonly state: 0 | 1
  readonly previous: Path | null
}

function transactionsOn({ transaction, previous }: Path): Transaction[] {
  return previous ? [...transactionsOn(previous), transaction] : [transaction]
}
