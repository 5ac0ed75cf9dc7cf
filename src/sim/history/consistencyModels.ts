// One check per consistency model, all working on the same history (transactions.ts). Each names the anomaly that it
// finds.
import { exercisedBy, type Judgement, type Monitor } from '../claim.ts'
import type { EventRef } from '../interventions/disturbance.ts'
import { type CycleRule, findCycleThrough, neighboursByCausality, neighboursByVersion } from './cycles.ts'
import {
  causes,
  hasAntiDependency,
  hasOlderVersion,
  isOverwrittenBy,
  isVisibleTo,
  lowestClock,
  mustPrecede,
} from './dependencies.ts'
import {
  type History,
  isOlder,
  isReadOnly,
  type KeyVersion,
  NO_HISTORY,
  nextHistory,
  type ReadWriteSet,
  type Transaction,
  type TransactionTrace,
  WINDOW,
} from './transactions.ts'

export type Anomaly =
  | 'staleRead'
  | 'staleWrite'
  | 'causalityViolation'
  | 'divergence'
  | 'lostUpdate'
  | 'readSkew'
  | 'longFork'
  | 'circularFlow'
  | 'writeSkew'
  | 'readOnlyAnomaly'

export interface Violation {
  readonly anomaly: Anomaly
  readonly proof: readonly Transaction[]
}

/** Null means no anomaly. 'undecided' means that the result depends on transactions that have left the window. */
export type Finding = Violation | 'undecided' | null

/** Looks for an anomaly in which this transaction takes part. */
export type Check = (history: History, transaction: Transaction) => Finding

export const isViolation = (finding: Finding): finding is Violation => finding !== null && finding !== 'undecided'

/**
 * Checks that each key is a linearizable register: no operation reads or writes an older version than an operation that
 * ended before it began (Lynch, "Distributed algorithms", 1996, lemma 13.16). This does not require transactions to be
 * atomic.
 */
export const checkLinearizable: Check = (history, transaction) => {
  const isEarlier = ({ id }: EventRef) => id < transaction.invoked.id
  return mostSevere([
    findOutdatedVersion(history, transaction, 'readList', isEarlier, 'staleRead'),
    findOutdatedVersion(history, transaction, 'writeList', isEarlier, 'staleWrite'),
  ])
}

/**
 * Checks eventual consistency. No finite history can refute "eventually", so this adds a deadline: a read must reflect
 * every version that was known `withinUs` before it began.
 */
export function checkEventual(withinUs: number): Check {
  return (history, transaction) =>
    findOutdatedVersion(
      history,
      transaction,
      'readList',
      ({ t }) => t + withinUs <= transaction.invoked.t,
      'divergence',
    )
}

const hasNewerVersion = ({ readList, writeList }: ReadWriteSet, versions: readonly KeyVersion[]) =>
  hasOlderVersion(versions, writeList) || hasOlderVersion(versions, readList)

function findOutdatedVersion(
  { recent, forgotten }: History,
  transaction: Transaction,
  side: 'readList' | 'writeList',
  isEarlyEnough: (knownAt: EventRef) => boolean,
  anomaly: Anomaly,
): Finding {
  const versions = transaction[side]
  if (versions.length === 0) return null
  const lowest = lowestClock(versions)
  const witness = recent.find(
    (other) => other.highestClock >= lowest && isEarlyEnough(other.knownAt) && hasNewerVersion(other, versions),
  )
  if (witness) return { anomaly, proof: [witness, transaction] }
  if (!hasNewerVersion(forgotten, versions)) return null
  return isEarlyEnough(forgotten.knownAt) ? { anomaly, proof: [transaction] } : 'undecided'
}

/**
 * Checks causal consistency with a single order of versions ("causal+": Lloyd et al., COPS, 2011): no operation reads
 * or writes an older version than a write that happens before it. A violation is a cycle of causal edges plus at most
 * one other dependency.
 */
export const checkCausal: Check = (history, transaction) =>
  toFinding(findCycleThrough(history, transaction, causalRule, neighboursByCausality), () => 'causalityViolation')

const causalRule: CycleRule = (a, b, otherDependencies) => {
  if (causes(a, b)) return otherDependencies
  return otherDependencies === 0 && (hasAntiDependency(a, b) || isOverwrittenBy(a, b)) ? 1 : null
}

/**
 * Checks snapshot isolation, which allows a dependency cycle only if it has two anti-dependencies in a row (Cerone and
 * Gotsman, "Analysing snapshot isolation", 2016). As in Berenson et al. 1995, a snapshot may be old: session order and
 * real-time order are not enforced.
 */
export const checkSnapshotIsolation: Check = memoizeSearch((history, transaction) => {
  // Every cycle that snapshot isolation forbids is a dependency cycle, so first search for any dependency cycle.
  const cycle = findDependencyCycle(history, transaction)
  if (cycle === null) return null
  if (cycle === 'undecided')
    return mustPrecede(transaction, history.forgotten) ? cycle : findSnapshotCycle(history, transaction, 0)
  // The edge that closes the cycle may be an anti-dependency (state 1) or not (state 0), so try both.
  const finding = findSnapshotCycle(history, transaction, 0)
  return isViolation(finding) ? finding : mostSevere([finding, findSnapshotCycle(history, transaction, 1)])
})

/**
 * Finds a cycle that snapshot isolation forbids. The last and first edges of a cycle are also consecutive, so the cycle
 * must end in the automaton state in which it began.
 */
function findSnapshotCycle(history: History, transaction: Transaction, state: 0 | 1): Finding {
  return toFinding(
    findCycleThrough(history, transaction, snapshotRule, neighboursByVersion, [state, state]),
    classifySnapshotCycle,
  )
}

const snapshotRule: CycleRule = (a, b, antiDependenciesInARow) => {
  if (isVisibleTo(a, b)) return 0
  return antiDependenciesInARow === 0 && hasAntiDependency(a, b) ? 1 : null
}

const anyDependency: CycleRule = (a, b) => (mustPrecede(a, b) ? 0 : null)

const findDependencyCycle = memoizeSearch((history, transaction) =>
  findCycleThrough(history, transaction, anyDependency, neighboursByVersion),
)

/** Checks serializability: there must be no cycle of dependencies at all (Adya's PL-3). */
export const checkSerializable: Check = (history, transaction) => {
  const cycle = findDependencyCycle(history, transaction)
  // An anomaly that snapshot isolation also forbids keeps its own name: a lost update is not write skew.
  return cycle && mostSevere([checkSnapshotIsolation(history, transaction), toFinding(cycle, classifySerialCycle)])
}

/** Caches the results for the latest history, because two checks need the same searches. */
function memoizeSearch<T>(search: (history: History, transaction: Transaction) => T): typeof search {
  let latest: History | undefined
  let results = new Map<Transaction, T>()
  return (history, transaction) => {
    if (history !== latest) [latest, results] = [history, new Map()]
    if (!results.has(transaction)) results.set(transaction, search(history, transaction))
    return results.get(transaction) as T
  }
}

function classifySnapshotCycle(cycle: readonly Transaction[]): Anomaly {
  if (hasLostUpdate(cycle)) return 'lostUpdate'
  const antiDependencies = cycle.filter((b, index) => !isVisibleTo(cycle.at(index - 1) ?? b, b)).length
  if (antiDependencies === 0) return 'circularFlow'
  return antiDependencies === 1 ? 'readSkew' : 'longFork'
}

function hasLostUpdate(cycle: readonly Transaction[]): boolean {
  return cycle.some((a) => cycle.some((b) => overwritesUnreadVersion(a, b)))
}

/** True if `b` wrote a version of some key between the version that `a` read and the one that `a` wrote. */
function overwritesUnreadVersion(a: Transaction, b: Transaction): boolean {
  return Object.entries(b.writes).some(([key, lost]) => isOlder(a.reads[key], lost) && isOlder(lost, a.writes[key]))
}

/**
 * Names the anomaly in a cycle that only serializability forbids. It is the read-only anomaly (Fekete, O'Neil and
 * O'Neil, 2004) if there would be no cycle without the read-only transactions.
 */
function classifySerialCycle(cycle: readonly Transaction[]): Anomaly {
  if (hasLostUpdate(cycle)) return 'lostUpdate'
  const writers = { ...NO_HISTORY, recent: cycle.filter((transaction) => !isReadOnly(transaction)) }
  return writers.recent.some((transaction) =>
    findCycleThrough(writers, transaction, anyDependency, neighboursByVersion),
  )
    ? 'writeSkew'
    : 'readOnlyAnomaly'
}

function toFinding(
  cycle: ReturnType<typeof findCycleThrough>,
  classify: (cycle: readonly Transaction[]) => Anomaly,
): Finding {
  return cycle === null || cycle === 'undecided' ? cycle : { anomaly: classify(cycle), proof: cycle }
}

function mostSevere(findings: readonly Finding[]): Finding {
  return findings.find(isViolation) ?? (findings.includes('undecided') ? 'undecided' : null)
}

/** Runs the check on the transactions that the latest event changed. */
export function findingOf(check: Check, history: History): Finding {
  return mostSevere([
    ...history.changed.map((transaction) => check(history, transaction)),
    history.isIncomplete ? 'undecided' : null,
  ])
}

/**
 * Returns the judgement after a finding at trace event `id`. The first violation is final, and the first undecided
 * result is remembered.
 */
export function judgementAfter(before: Judgement, finding: Finding, id: number): Judgement {
  if (finding === null || before.verdict !== 'held') return before
  if (finding === 'undecided') return before.undecided ? before : { verdict: 'held', undecided: [id] }
  const events = new Set(finding.proof.flatMap(({ invoked, knownAt }) => [invoked.id, knownAt.id]))
  return { verdict: 'violated', evidence: [...events].sort((a, b) => a - b) }
}

/**
 * True if the transaction read or wrote a key that another, completed transaction wrote at a time that satisfies
 * `isEarlyEnough`.
 */
export function followsWrite(
  { recent, forgotten }: History,
  transaction: Transaction,
  isEarlyEnough: (knownAt: EventRef) => boolean,
): boolean {
  const hasEarlierWrite = ({ writeList, knownAt }: ReadWriteSet) =>
    isEarlyEnough(knownAt) && writeList.some(({ key }) => key in transaction.reads || key in transaction.writes)
  return (
    hasEarlierWrite(forgotten) ||
    recent.some((other) => other !== transaction && other.isCompleted && hasEarlierWrite(other))
  )
}

/**
 * Turns a check into a monitor. It reports "not tested" until a transaction has accessed a key that another transaction
 * wrote. For linearizability, the two must also not overlap in time.
 */
export function monitorOf(
  check: Check,
  window = WINDOW,
): Monitor<{ readonly state: { readonly history: History } }, TransactionTrace> {
  const exercisesCheck = (history: History, transaction: Transaction) =>
    transaction.isCompleted &&
    followsWrite(history, transaction, ({ id }) => check !== checkLinearizable || id < transaction.invoked.id)
  return exercisedBy<{ history: History; judgement: Judgement }, TransactionTrace>(
    (event, { history }) =>
      event.type === 'operation.completed' &&
      history.changed.some((transaction) => exercisesCheck(history, transaction)),
    {
      start: { history: NO_HISTORY, judgement: { verdict: 'held' } },
      next: (before, event, id) => {
        const history = nextHistory(before.history, event, id, window)
        if (history === before.history) return before
        return { history, judgement: judgementAfter(before.judgement, findingOf(check, history), id) }
      },
      judge: ({ judgement }) => judgement,
    },
  )
}
