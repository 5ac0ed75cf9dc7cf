// Tests the checks on examples from the literature, and against brute-force oracles written from the definitions.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { TraceEvent } from '../trace.ts'
import {
  type Check,
  checkCausal,
  checkEventual,
  checkLinearizable,
  checkSerializable,
  checkSnapshotIsolation,
  findingOf,
  isViolation,
  monitorOf,
} from './consistencyModels.ts'
import { type ByKey, INITIAL_VERSION, NO_HISTORY, nextHistory, type TransactionTrace, WINDOW } from './transactions.ts'

/**
 * A transaction with its version numbers by key, where 0 is the initial version. `to` is Infinity if it never
 * completed.
 */
interface TransactionSpec {
  readonly client: string
  readonly from: number
  readonly to: number
  readonly reads: ByKey<number>
  readonly writes: ByKey<number>
}

function traceOf(rows: readonly TransactionSpec[]): TraceEvent<TransactionTrace>[] {
  const versions = (clocks: ByKey<number>) =>
    Object.fromEntries(
      Object.entries(clocks).map(([key, clock]) => [
        key,
        { clock, op: rows.findIndex(({ writes }) => writes[key] === clock) },
      ]),
    )
  return rows
    .flatMap(({ client, from, to, reads, writes }, id): TraceEvent<TransactionTrace>[] => [
      { t: from, type: 'operation.invoked', client, id, operation: { type: 'transaction' } },
      {
        t: to,
        type: 'operation.completed',
        client,
        id,
        outcome: 'ok',
        value: { reads: versions(reads), writes: versions(writes) },
      },
    ])
    .filter(({ t }) => t < Infinity)
    .sort((a, b) => a.t - b.t)
}

/**
 * Parses transactions separated by semicolons. For example, `a 0-10 rx0 wx1` means that between times 0 and 10, client
 * a reads version 0 of x and writes version 1.
 */
function parse(text: string): TransactionSpec[] {
  return text.split('; ').map((line) => {
    const [client = '', from, to, ...steps] = line.split(/[ -]/)
    const versionsOf = (kind: string) =>
      Object.fromEntries(steps.filter((step) => step[0] === kind).map((step) => [step[1], Number(step.slice(2))]))
    return { client, from: Number(from), to: Number(to), reads: versionsOf('r'), writes: versionsOf('w') }
  })
}

function anomalyIn(rows: readonly TransactionSpec[], check: Check): string {
  let history = NO_HISTORY
  for (const [id, event] of traceOf(rows).entries()) {
    history = nextHistory(history, event, id)
    const finding = findingOf(check, history)
    if (finding) return isViolation(finding) ? finding.anomaly : finding
  }
  return '-'
}

function verdictOn(rows: readonly TransactionSpec[], check: Check, window: number): string {
  const { start, next, judge } = monitorOf(check, window)
  const judgement = judge(traceOf(rows).reduce(next, start))
  return 'undecided' in judgement ? 'undecided' : judgement.verdict
}

describe('anomalies found by the linearizable, causal, snapshot isolation and serializable checks', () => {
  // The last column has one anomaly per check, in that order. "-" means none.
  test.each([
    ['write skew', 'a 0-5 rx0 ry0 wx1; b 1-6 rx0 ry0 wy1', '- - - writeSkew'],
    ['lost update', 'a 0-5 rx0 wx1; b 1-6 rx0 wx2', '- - lostUpdate lostUpdate'],
    ['read-only anomaly', 'a 1-2 ry0 wy1; b 0-9 rx0 ry0 wx1; c 3-4 rx0 ry1', '- - - readOnlyAnomaly'],
    ['the read-only anomaly without its reader', 'a 1-2 ry0 wy1; b 0-9 rx0 ry0 wx1', '- - - -'],
    ['stale read', 'a 0-10 wx1; b 20-30 rx0', 'staleRead - - -'],
    ['a later write gets an older version', 'a 0-10 wx2; b 20-30 wx1', 'staleWrite - - -'],
    ['read your writes', 'a 0-20 wx1; a 50-70 rx0', 'staleRead causalityViolation - -'],
    ['monotonic reads', 'a 0-99 wx1; b 30-40 rx1; b 50-60 rx0', 'staleRead causalityViolation - -'],
    ['read skew', 'a 0-5 wx1 wy1; b 1-6 rx0 ry1', '- causalityViolation readSkew readSkew'],
    [
      'two transactions that read each other’s writes',
      'a 0-5 ry1 wx1; b 1-6 rx1 wy1',
      '- causalityViolation circularFlow circularFlow',
    ],
    [
      'long fork: readers see xyz = 000, 110, 112 and 101 (jepsen-io/jepsen #507)',
      'a 0-9 wx1; b 0-9 wy1; c 0-9 wz1; d 0-9 wz2; e 1-8 rx0 ry0 rz0; f 1-8 rx1 ry1 rz0; g 1-8 rx1 ry1 rz2; h 1-8 rx1 ry0 rz1',
      '- - longFork longFork',
    ],
  ])('%s', (_, text, expected) => {
    const checks = [checkLinearizable, checkCausal, checkSnapshotIsolation, checkSerializable]
    expect(checks.map((check) => anomalyIn(parse(text), check)).join(' ')).toBe(expected)
  })
})

const KEYS = ['x', 'y']

/**
 * Random histories of up to five transactions. Each transaction may read any version whose writer started before it
 * ended, and may never complete. If it also writes the key, it reads a version older than its own.
 */
const histories = fc
  .array(
    fc.record({
      client: fc.constantFrom('a', 'b', 'c'),
      start: fc.nat(6),
      length: fc.constantFrom(0, 0, 1, 2, 5, Infinity),
      rank: fc.nat(4),
      written: fc.constantFrom('', '', 'x', 'y', 'x', 'y', 'xy'),
      read: fc.constantFrom('', 'x', 'y', 'xy', 'xy'),
      picks: fc.tuple(fc.nat(11), fc.nat(11)),
    }),
    { minLength: 2, maxLength: 5 },
  )
  .map((drawn): TransactionSpec[] => {
    const timed = drawn.map((spec, index) => {
      const from = spec.start * 10 + index
      return { ...spec, from, to: from + spec.length * 10 + 5, clock: spec.rank * 10 + index + 1 }
    })
    const rows = timed.map(({ client, from, to, clock, written, read, picks }): TransactionSpec => {
      const pick = (key: string, index: number) => {
        const writers = timed.filter(
          (other) => other.written.includes(key) && other.from < to && (!written.includes(key) || other.clock < clock),
        )
        return [key, writers[(picks[index] ?? 0) % (writers.length + 1)]?.clock ?? 0]
      }
      const reads = to < Infinity ? Object.fromEntries([...read].map(pick)) : {}
      return { client, from, to, reads, writes: Object.fromEntries([...written].map((key) => [key, clock])) }
    })
    // An unfinished transaction keeps only the writes that were read, because the trace reveals no others.
    const isRead = ([key, clock]: [string, number]) => rows.some(({ reads }) => reads[key] === clock)
    return rows.map((row) =>
      row.to < Infinity ? row : { ...row, writes: Object.fromEntries(Object.entries(row.writes).filter(isRead)) },
    )
  })

/** True if the transactions can be ordered so that `fits` accepts each of them, given those before it. */
function hasValidOrder(
  remaining: readonly TransactionSpec[],
  fits: (row: TransactionSpec, before: readonly TransactionSpec[]) => boolean,
  before: readonly TransactionSpec[] = [],
): boolean {
  const canComeNext = (row: TransactionSpec) =>
    fits(row, before) &&
    hasValidOrder(
      remaining.filter((other) => other !== row),
      fits,
      [...before, row],
    )
  return remaining.length === 0 || remaining.some(canComeNext)
}

const latestVersion = (rows: readonly TransactionSpec[], key: string) =>
  Math.max(0, ...rows.map(({ writes }) => writes[key] ?? 0))
const readsLatest = ({ reads }: TransactionSpec, before: readonly TransactionSpec[]) =>
  Object.entries(reads).every(([key, clock]) => clock === latestVersion(before, key))
const writesNewer = ({ writes }: TransactionSpec, before: readonly TransactionSpec[]) =>
  Object.entries(writes).every(([key, clock]) => clock > latestVersion(before, key))
const canRunAfter = (row: TransactionSpec, before: readonly TransactionSpec[]) =>
  readsLatest(row, before) && writesNewer(row, before)

const isSerializable = (rows: readonly TransactionSpec[]) => hasValidOrder(rows, canRunAfter)

/**
 * True if each transaction reads from a prefix of the commit order, and none of the keys it writes was written after
 * that prefix.
 */
const isSnapshotIsolated = (rows: readonly TransactionSpec[]) =>
  hasValidOrder(rows, (row, before) => {
    const isSnapshot = (_: TransactionSpec, end: number) =>
      readsLatest(row, before.slice(0, end)) &&
      Object.keys(row.writes).every((key) => latestVersion(before.slice(end), key) === 0)
    return writesNewer(row, before) && [...before, row].some(isSnapshot)
  })

/** True if the individual reads and writes of each key have a serial order that respects real time. */
const isLinearizable = (rows: readonly TransactionSpec[]) =>
  KEYS.every((key) => {
    const steps = rows.flatMap((row) =>
      (['reads', 'writes'] as const)
        .filter((side) => key in row[side])
        .map((side): TransactionSpec => ({ ...row, reads: {}, writes: {}, [side]: { [key]: row[side][key] } })),
    )
    return hasValidOrder(
      steps,
      (step, before) => canRunAfter(step, before) && before.every(({ from }) => from < step.to),
    )
  })

/** True if each transaction could have run on a replica that holds exactly its causal past. */
const isCausal = (rows: readonly TransactionSpec[]) =>
  rows.every((row) => {
    const causesOf = (b: TransactionSpec) =>
      rows.filter(
        (a) =>
          (a.client === b.client && a.to < b.from) ||
          KEYS.some((key) => key in a.writes && a.writes[key] === b.reads[key]),
      )
    const past = new Set(causesOf(row))
    for (const other of past) for (const cause of causesOf(other)) past.add(cause)
    return !past.has(row) && canRunAfter(row, [...past])
  })

const DEADLINE = 10

const isEventual = (rows: readonly TransactionSpec[]) =>
  rows.every(({ from, reads }) => {
    const settled = rows.filter(({ to }) => to + DEADLINE <= from).flatMap((other) => [other.reads, other.writes])
    return Object.entries(reads).every(([key, clock]) => settled.every((seen) => clock >= (seen[key] ?? 0)))
  })

describe.each([
  ['linearizable', checkLinearizable, isLinearizable],
  ['causal', checkCausal, isCausal],
  ['eventual', checkEventual(DEADLINE), isEventual],
  ['snapshot isolation', checkSnapshotIsolation, isSnapshotIsolated],
  ['serializable', checkSerializable, isSerializable],
] as const)('%s', (_, check, oracle) => {
  test('agrees with its oracle, and is undecided rather than wrong when the window is too small', {
    tags: 'long',
  }, async () => {
    const seen = new Set<string>()
    const agrees = fc.property(histories, fc.integer({ min: 1, max: 4 }), (rows, window) => {
      const expected = oracle(rows) ? 'held' : 'violated'
      const smallWindowVerdict = verdictOn(rows, check, window)
      seen.add(smallWindowVerdict)
      return verdictOn(rows, check, WINDOW) === expected && [expected, 'undecided'].includes(smallWindowVerdict)
    })
    await fc.assert(agrees, { numRuns: 1500, plugins: [fc.unbiased()] })
    expect([...seen].sort()).toEqual(['held', 'undecided', 'violated'])
  })

  test('reaches a verdict on a long history, and keeps only the transactions in its window', () => {
    const { start, next, judge } = monitorOf(check)
    let state = start
    let x = INITIAL_VERSION
    for (let op = 0; op < 10 * WINDOW; op++) {
      const call = { t: op, client: 'a', id: op }
      const value = { reads: { x }, writes: { x: { clock: op + 1, op } } }
      state = next(state, { ...call, type: 'operation.invoked', operation: { type: 'transaction' } }, 2 * op)
      state = next(state, { ...call, type: 'operation.completed', outcome: 'ok', value }, 2 * op + 1)
      x = value.writes.x
    }
    expect(judge(state)).toEqual({ verdict: 'held' })
    expect(state.state.history.recent).toHaveLength(WINDOW)
  })
})
