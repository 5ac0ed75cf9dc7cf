// Why one transaction must come before another (Adya, "Weak consistency", 1999, chapter 3), and the search for a cycle of
// such dependencies. Each one holds across any versions in between, so a cycle in a part of a history is one in the whole.
import { type ByKey, type History, isOlder, type Result, type Transaction } from './transactions.ts'

/** Whether `a` has an older version of some key than `b`. */
export function isBehind(a: ByKey, b: ByKey): boolean {
  for (const key in a) if (isOlder(a[key], b[key])) return true
  return false
}

/** Write-write: `b` replaced what `a` wrote. */
export const isOverwrittenBy = (a: Result, b: Result): boolean => isBehind(a.writes, b.writes)

/** Read-write, the anti-dependency: `a` did not see what `b` wrote. */
export const misses = (a: Result, b: Result): boolean => isBehind(a.reads, b.writes)

/** Write-write or write-read: `b` wrote or read a version at least as new as one that `a` wrote. */
export function isVisibleTo(a: Result, b: Result): boolean {
  for (const key in a.writes) if (b.reads[key] && !isOlder(b.reads[key], a.writes[key])) return true
  return isOverwrittenBy(a, b)
}

export const mustPrecede = (a: Result, b: Result): boolean => isVisibleTo(a, b) || misses(a, b)

/** One step of happens-before: `b` read what `a` wrote, or the same client began `b` after `a` was answered. */
export function causes(a: Transaction, b: Transaction): boolean {
  for (const key in b.reads) if (b.reads[key]?.op === a.op) return true
  return a.client === b.client && a.isAnswered && a.known.id < b.invoked.id
}

/**
 * The cycles that a model forbids, as an automaton of two states: from the state at `a`, the state at `b`, or null where
 * the path cannot go on to `b`. Whatever is possible in state 1 is possible in state 0.
 */
export type Step = (a: Transaction, b: Transaction, state: 0 | 1) => 0 | 1 | null

/**
 * The shortest cycle that leaves `start` in state `first` and returns in state `last` or lower, by breadth-first search.
 * `undecided`: there is none among the recent transactions, but a path leads on into the forgotten ones.
 */
export function cycleThrough(
  { recent, forgotten }: History,
  start: Transaction,
  step: Step,
  [first, last]: readonly [0 | 1, 0 | 1] = [0, 1],
): readonly Transaction[] | 'undecided' | null {
  const queue = [{ at: start, state: first, path: [start] }]
  const reached = new Map<Transaction, 0 | 1>()
  for (const { at, state, path } of queue) {
    for (const other of recent) {
      const best = reached.get(other)
      const next = other === at || best === 0 ? null : step(at, other, state)
      if (next === null || next === best) continue
      if (other === start && next <= last) return path
      reached.set(other, next)
      queue.push({ at: other, state: next, path: [...path, other] })
    }
  }
  return queue.some(({ at }) => mustPrecede(at, forgotten)) ? 'undecided' : null
}
