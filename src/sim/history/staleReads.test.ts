// Tests stale reads and the session guarantees on hand-written histories, and on random ones against a
// literal implementation of the definitions.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { HELD, type Monitor, NOT_EXERCISED } from '../claim.ts'
import type { TraceEvent } from '../trace.ts'
import { monotonicReads } from './monotonicReads.ts'
import { noStaleReads, readYourWrites } from './staleReads.ts'
import { type CallSpec, parseHistory, toyAccess, traceOf } from './testHistories.ts'

const staleMonitor = noStaleReads(toyAccess)
const countsOf = (trace: readonly TraceEvent[]) => trace.reduce(staleMonitor.next, staleMonitor.start)

/** Returns 'held' or, for a violation, the ids of the operations in the evidence. */
function verdictOf<State>({ start, next, judge }: Monitor<State>, trace: readonly TraceEvent[]): unknown {
  const judgement = judge(trace.reduce((state, event, id) => next(state, event, id), start))
  if (judgement.verdict !== 'violated') return judgement.verdict
  const ids = judgement.evidence.map((id) => (trace[id] as TraceEvent & { type: 'operation.invoked' }).id)
  return [...new Set(ids)].sort((a, b) => a - b)
}

describe('stale reads', () => {
  const checkStale = (text: string) => verdictOf(noStaleReads(toyAccess), parseHistory(text))

  test.each([
    ['the last write', 'a put x 1 | 0-1\n a put x 2 | 2-3\n b get x 2 | 4-5', 'held'],
    ['a write before the last one', 'a put x 1 | 0-1\n a put x 2 | 2-3\n b get x 1 | 4-5', [0, 1, 2]],
    ['nothing, after a write', 'a put x 1 | 0-1\n b get x - | 2-3', [0, 1]],
    ['nothing, before any write', 'b get x - | 0-1\n a put x 1 | 2-3', 'held'],
    ['the old value while the new one is being written', 'a put x 1 | 0-1\n a put x 2 | 2-9\n b get x 1 | 4-5', 'held'],
    [
      'the old value, if the new one is acknowledged during the read',
      'a put x 1 | 0-1\n a put x 2 | 2-5\n b get x 1 | 4-6',
      'held',
    ],
    [
      'either of two concurrent writes',
      'a put x 1 | 0-9\n b put x 2 | 1-8\n c get x 1 | 10-11\n c get x 2 | 12-13',
      'held',
    ],
    ['a write of unknown outcome', 'a put x 1 | 0-1?\n a put x 2 | 2-3\n b get x 1 | 4-5', 'held'],
    ['the value before a write of unknown outcome', 'a put x 1 | 0-1\n a put x 2 | 2-3?\n b get x 1 | 4-5', 'held'],
    ['the value before a failed write', 'a put x 1 | 0-1\n a put x 2 | 2-3!\n b get x 1 | 4-5', 'held'],
    ['a failed write in place of the last one', 'a put x 1 | 0-1\n a put x 2 | 2-3!\n b get x 2 | 4-5', [0, 2]],
    ['a pending write that later succeeds', 'a put x 1 | 0-1\n a put x 2 | 2-8\n b get x 2 | 4-5', 'held'],
    ['a pending write whose outcome stays unknown', 'a put x 1 | 0-1\n a put x 2 | 2-8?\n b get x 2 | 4-5', 'held'],
    ['a pending write that later fails', 'a put x 1 | 0-1\n a put x 2 | 2-8!\n b get x 2 | 4-5', [0, 2]],
    [
      'a write that later fails, together with the last write',
      'a put x 1 | 0-1\n a put x 2 | 2-8!\n b get x 1,2 | 4-5',
      'held',
    ],
    [
      'a write that later fails, together with another pending write',
      'a put x 1 | 0-1\n a put x 2 | 2-8!\n b put x 3 | 2-9\n c get x 2,3 | 4-5',
      'held',
    ],
    [
      'two pending writes that both fail later',
      'a put x 1 | 0-1\n a put x 2 | 2-8!\n b put x 3 | 2-9!\n c get x 2,3 | 4-5',
      [0, 3],
    ],
    ['a write that later fails, if no write was acknowledged', 'a put x 1 | 0-8!\n b get x 1 | 4-5', 'held'],
    ['a value that was never written', 'a put x 1 | 0-1\n b get x 7 | 4-5', [0, 1]],
    ['siblings with the last write among them', 'a put x 1 | 0-1\n a put x 2 | 2-3\n b get x 1,2 | 4-5', 'held'],
    [
      'siblings that are all too old',
      'a put x 1 | 0-2\n b put x 2 | 1-3\n a put x 3 | 4-5\n c get x 1,2 | 6-7',
      [0, 1, 2, 3],
    ],
    ['nothing, for a different key', 'a put x 1 | 0-1\n b get y - | 2-3', 'held'],
    ['nothing, after a delete', 'a put x 1 | 0-1\n a put x - | 2-3\n b get x - | 4-5', 'held'],
    ['nothing, after an overwritten delete', 'a put x - | 0-1\n a put x 1 | 2-3\n b get x - | 4-5', [0, 1, 2]],
    ['a value written again', 'a put x 1 | 0-1\n a put x 2 | 2-3\n a put x 1 | 4-5\n b get x 1 | 6-7', 'held'],
  ])('judges a read that returns %s', (_, text, expected) => expect(checkStale(text)).toEqual(expected))

  test('only successful reads are counted', () => {
    const text =
      'a put x 1 | 0-1\n b get x - | 2-3\n b get x 1 | 4-5\n b get x - | 6-7?\n b get x - | 8-9\n b get x - | 10-'
    expect(countsOf(parseHistory(text))).toMatchObject({ reads: 3, missed: 2 })
  })

  test('a read counts as stale once the write that it returned has failed, and not before', () => {
    const trace = parseHistory(
      'a put x 1 | 0-1\n a put x 2 | 2-8!\n b get x 2 | 4-5\n c get x 2 | 5-6\n c get x 1 | 6-7',
    )
    expect(countsOf(trace.slice(0, -1))).toMatchObject({ reads: 3, missed: 0 })
    expect(countsOf(trace)).toMatchObject({ reads: 3, missed: 2 })
  })
})

describe('read your writes', () => {
  const checkOwnWrites = (text: string) => verdictOf(readYourWrites(toyAccess), parseHistory(text))

  test.each([
    ['a client reads its own write', 'a put x 1 | 0-1\n a get x 1 | 2-3', 'held'],
    ['a client misses its own write', 'a put x 1 | 0-1\n a get x - | 2-3', [0, 1]],
    ['a client misses another client’s write', 'a put x 1 | 0-1\n b get x - | 2-3', 'held'],
    ['a client reads a write that replaced its own', 'a put x 1 | 0-1\n b put x 2 | 2-3\n a get x 2 | 4-5', 'held'],
    ['a client reads another client’s pending write', 'a put x 1 | 0-1\n b put x 2 | 2-8\n a get x 2 | 4-5', 'held'],
    [
      'a client reads another client’s pending write, which later fails',
      'a put x 1 | 0-1\n b put x 2 | 2-8!\n a get x 2 | 4-5',
      [0, 2],
    ],
    [
      'a client reads the value from before its own write',
      'b put x 1 | 0-1\n a put x 2 | 2-3\n a get x 1 | 4-5',
      [0, 1, 2],
    ],
    [
      'a client misses its own pending, unknown or failed writes',
      'a put x 1 | 0-9\n a get x - | 2-3\n a put x 2 | 10-11?\n a get x 1 | 12-13\n a put x 3 | 14-15!\n a get x 1 | 16-17',
      'held',
    ],
  ])('judges a history in which %s', (_, text, expected) => expect(checkOwnWrites(text)).toEqual(expected))

  test('applies until the client crashes', () => {
    const before = parseHistory('a put x 1 | 0-1')
    const after = parseHistory('a put x 1 | 0-1\n a get x - | 5-6').slice(2)
    const crash = (node: string): TraceEvent => ({ t: 2000, type: 'node.crashed', node })
    expect(verdictOf(readYourWrites(toyAccess), [...before, crash('b'), ...after])).toEqual([0, 1])
    expect(verdictOf(readYourWrites(toyAccess), [...before, crash('a'), ...after])).toBe('held')
  })
})

describe('monotonic reads', () => {
  const checkMonotonic = (text: string) => verdictOf(monotonicReads(toyAccess), parseHistory(text))
  const twoWrites = 'w put x 1 | 0-1\n w put x 2 | 2-3\n'
  const concurrent = 'v put x 1 | 0-3\n w put x 2 | 0-3\n'

  test.each([
    ['forwards', `${twoWrites} a get x 1 | 4-5\n a get x 2 | 6-7`, 'held'],
    ['backwards', `${twoWrites} a get x 2 | 4-5\n a get x 1 | 6-7`, [0, 1, 2, 3]],
    [
      'forwards from a value that was written twice',
      `${twoWrites} w put x 1 | 4-5\n a get x 1 | 6-7\n a get x 2 | 8-9`,
      'held',
    ],
    [
      'backwards from the second write of a value',
      `${twoWrites} w put x 1 | 4-5\n a get x 2 | 6-7\n a get x 1 | 8-9\n a get x 2 | 10-11`,
      [1, 2, 4, 5],
    ],
    ['back to nothing', `${twoWrites} a get x 2 | 4-5\n a get x - | 6-7`, [1, 2, 3]],
    ['backwards, but in another session', `${twoWrites} a get x 2 | 4-5\n b get x 1 | 6-7`, 'held'],
    ['backwards in reads that overlap', `${twoWrites} a get x 2 | 4-7\n a get x 1 | 5-8`, 'held'],
    ['from one concurrent write to the other', `${concurrent} a get x 1 | 4-5\n a get x 2 | 6-7`, 'held'],
    [
      'from one concurrent write to the other and back',
      `${concurrent} a get x 1 | 4-5\n a get x 2 | 6-7\n a get x 1 | 8-9`,
      [0, 3, 4],
    ],
    [
      'to the other write and back, when the first two reads overlap',
      `${concurrent} a get x 1 | 4-6\n a get x 2 | 5-7\n a get x 1 | 8-9`,
      'held',
    ],
    [
      'from siblings to one of them and back',
      `${concurrent} a get x 1,2 | 4-5\n a get x 2 | 6-7\n a get x 1,2 | 8-9`,
      'held',
    ],
    [
      'to a write of unknown outcome that takes effect late',
      'w put x 1 | 0-1?\n w put x 2 | 2-3\n a get x 2 | 4-5\n a get x 1 | 6-7',
      'held',
    ],
  ])('judges reads that go %s', (_, text, expected) => expect(checkMonotonic(text)).toEqual(expected))
})

test.each<[string, Monitor<unknown>, string]>([
  ['stale reads', noStaleReads(toyAccess), 'a get x - | 0-1\n a put x 1 | 2-3\n b get x 1 | 4-5'],
  ['read your writes', readYourWrites(toyAccess), 'a put x 1 | 0-1\n b get x 1 | 2-3\n a get x 1 | 4-5'],
  ['monotonic reads', monotonicReads(toyAccess), 'a put x 1 | 0-1\n a get x 1 | 2-3\n a get x 1 | 4-5'],
])('%s: the claim is not exercised until a read is required to see a write', (_, { start, next, judge }, text) => {
  const trace = parseHistory(text)
  expect(judge(trace.slice(0, -1).reduce(next, start))).toEqual(NOT_EXERCISED)
  expect(judge(trace.reduce(next, start))).toEqual(HELD)
})

/** Random histories of distinct writes, in which a read returns one value, siblings or nothing. */
const histories = (clients: readonly string[], lengths: { minLength?: number; maxLength: number }) =>
  fc
    .array(
      fc.record({
        client: fc.constantFrom(...clients),
        write: fc.boolean(),
        values: fc.array(fc.nat(9), { maxLength: 2 }),
        at: fc.tuple(fc.nat(40), fc.nat(12)),
        outcome: fc.constantFrom('ok' as const, 'ok' as const, 'ok' as const, 'unknown' as const, 'fail' as const),
      }),
      lengths,
    )
    .map((drawn) =>
      traceOf(
        drawn.map(({ client, write, values, at: [a, b], outcome }, i): CallSpec => {
          // Adding `i` gives every event a distinct time.
          const span = { from: a * 100 + i, to: (a + b) * 100 + 50 + i }
          return { client, type: write ? 'put' : 'get', key: 'x', value: write ? i : values, ...span, outcome }
        }),
      ),
    )

interface OracleCall {
  readonly client: string
  readonly write: boolean
  readonly values: readonly unknown[]
  readonly from: number
  readonly to: number
  readonly ok: boolean
  /** The id of the trace event at which the call failed, or Infinity if it did not fail. */
  readonly failedAt: number
}

function callsOf(trace: readonly TraceEvent[]): OracleCall[] {
  return trace.flatMap((event, from): OracleCall[] => {
    if (event.type !== 'operation.invoked') return []
    const to = trace.findIndex((other) => other.type === 'operation.completed' && other.id === event.id)
    const end = trace[to] as (TraceEvent & { type: 'operation.completed' }) | undefined
    const ok = end?.outcome === 'ok'
    const write = event.operation.type === 'put'
    const values = write ? [event.operation.value] : ok ? (end.value as number[]) : []
    const failedAt = end?.outcome === 'fail' ? to : Number.POSITIVE_INFINITY
    return [{ client: event.client, write, values, from, to: ok ? to : Number.POSITIVE_INFINITY, ok, failedAt }]
  })
}

/** True if every value that the read returned comes from a write that completed before `write` began. */
function isTooOld(read: OracleCall, write: OracleCall, calls: readonly OracleCall[]): boolean {
  return calls
    .filter(
      (call) =>
        call.write && call.from < read.to && !Number.isFinite(call.failedAt) && read.values.includes(call.values[0]),
    )
    .every((call) => call.to < write.from)
}

const precedes = (a: OracleCall, b: OracleCall) => a.ok && a.to < b.from

test('the checks for stale reads and read-your-writes agree with their definitions', async () => {
  const counts = { stale: 0, own: 0 }
  await fc.assert(
    fc.property(histories(['a', 'b'], { maxLength: 10 }), (trace) => {
      const calls = callsOf(trace)
      const reads = calls.filter(({ write, ok }) => !write && ok)
      const missed = reads.filter((read) =>
        calls.some((call) => call.write && precedes(call, read) && isTooOld(read, call, calls)),
      )
      expect(countsOf(trace)).toMatchObject({ reads: reads.length, missed: missed.length })
      const missesOwnWrite = reads.some((read) =>
        calls.some(
          (call) => call.write && call.client === read.client && precedes(call, read) && isTooOld(read, call, calls),
        ),
      )
      expect(verdictOf(readYourWrites(toyAccess), trace) !== 'held').toBe(missesOwnWrite)
      counts.stale += missed.length
      counts.own += missesOwnWrite ? 1 : 0
    }),
    { numRuns: 1000 },
  )
  // Make sure that the random histories contained enough violations for the comparison to mean something.
  expect(counts.own).toBeGreaterThan(20)
  expect(counts.stale).toBeGreaterThan(counts.own)
})

/** Replaces the result of each successful read with a value that had been written by then, or with nothing. */
function withPlausibleReads(trace: readonly TraceEvent[]): TraceEvent[] {
  const calls = callsOf(trace)
  return trace.map((event, to) => {
    if (event.type !== 'operation.completed' || !Array.isArray(event.value)) return event
    const written = calls
      .filter(({ write, from, failedAt }) => write && from < to && failedAt > to)
      .flatMap(({ values }) => values as number[])
    const value = written[Number(event.value[0] ?? 0) % (written.length + 1)]
    return { ...event, value: value === undefined ? [] : [value] }
  })
}

test('monotonic reads holds exactly when each session moves forwards through some order of the writes', async () => {
  let violations = 0
  await fc.assert(
    fc.property(histories(['a', 'a', 'a', 'b'], { minLength: 6, maxLength: 9 }).map(withPlausibleReads), (trace) => {
      const calls = callsOf(trace)
      const writes = calls.filter(({ write }) => write)
      fc.pre(writes.length <= 5)
      const orders = permutations(writes).filter(respectsRealTime)
      const isMonotonic = ['a', 'b'].every((client) => {
        const session = calls.filter((call) => !call.write && call.ok && call.client === client)
        return orders.some((order) => movesForwards(order, session))
      })
      if (!isMonotonic) violations += 1
      expect(verdictOf(monotonicReads(toyAccess), trace) === 'held').toBe(isMonotonic)
    }),
    { numRuns: 600 },
  )
  expect(violations).toBeGreaterThan(15)
})

function respectsRealTime(order: readonly OracleCall[]): boolean {
  return order.every((call, i) => order.slice(i + 1).every((later) => !precedes(later, call)))
}

/** True if no read of the session returns a write that comes earlier in `order` than what a preceding read saw. */
function movesForwards(order: readonly OracleCall[], session: readonly OracleCall[]): boolean {
  const positionOf = (read: OracleCall) => order.findIndex(({ values }) => values[0] === read.values[0])
  return session.every((a) => session.every((b) => !precedes(a, b) || positionOf(a) <= positionOf(b)))
}

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]))
}
