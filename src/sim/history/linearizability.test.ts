// Tests the linearizability check on hand-written histories, and on random ones against a brute-force oracle.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkRegisterLinearizability } from '../../../tests/crosscheck/linearizability.ts'
import { HELD, type Monitor, NOT_EXERCISED } from '../claim.ts'
import { pick, randomStream } from '../random.ts'
import type { TraceEvent } from '../trace.ts'
import { checkLinearizability, linearizabilityMonitor } from './linearizable.ts'
import { type CallSpec, parseHistory, toyAccess, traceOf } from './testHistories.ts'

function judgeTrace<State>(monitor: Monitor<State>, trace: readonly TraceEvent[]) {
  return monitor.judge(trace.reduce((state, event, id) => monitor.next(state, event, id), monitor.start))
}

/** Returns the ids of the operations that the evidence refers to. */
function operationIds(trace: readonly TraceEvent[], evidence: readonly number[]): number[] {
  const ids = evidence.map((id) => (trace[id] as TraceEvent & { type: 'operation.invoked' }).id)
  return [...new Set(ids)].sort((a, b) => a - b)
}

/** Returns the verdict or, for a violation, the operations that prove it. */
function checkHistory(text: string): unknown {
  const trace = parseHistory(text)
  const result = checkLinearizability(trace, toyAccess)
  return result.verdict === 'not linearizable' ? operationIds(trace, result.evidence) : result.verdict
}

describe('the linearizability check accepts', () => {
  test.each([
    ['sequential calls', 'a get x - | 0-1\n a put x 1 | 2-3\n b get x 1 | 4-5\n a put x 2 | 6-7\n b get x 2 | 8-9'],
    ['either value while a write is pending', 'a put x 1 | 0-10\n b get x - | 2-4\n b get x 1 | 5-7'],
    ['concurrent writes in either order', 'a put x 1 | 0-10\n b put x 2 | 0-10\n c get x 2 | 1-5\n c get x 1 | 12-14'],
    [
      'a write that is overwritten before any read',
      'a put x 1 | 0-20\n b put x 2 | 1-5\n c get x 2 | 6-8\n c get x 2 | 22-24',
    ],
    [
      'a write of unknown outcome that takes effect late',
      'a put x 1 | 0-5?\n b get x - | 10-12\n b put x 2 | 13-15\n b get x 1 | 20-22',
    ],
    ['a write of unknown outcome that never takes effect', 'a put x 1 | 0-5?\n b get x - | 10-12\n b get x - | 20-22'],
    ['a read of a write that never completes', 'a put x 1 | 0-\n b get x 1 | 10-12'],
    ['a failed write that is never read', 'a put x 1 | 0-1\n a put x 2 | 2-3!\n b get x 1 | 4-5'],
    ['any result from a read that failed or timed out', 'a put x 1 | 0-1\n b get x - | 2-3!\n b get x - | 4-5?'],
    ['independent keys', 'a put x 1 | 0-1\n b get y - | 2-3\n a put y 2 | 4-5\n b get x 1 | 6-7'],
    // Herlihy and Wing 1990, figure 1 (a), for registers: reads that overlap a write agree with one order.
    ['overlapping reads that agree', 'a put x 1 | 0-30\n b get x - | 1-5\n c get x 1 | 6-10\n b get x 1 | 11-15'],
  ])('%s', (_, text) => expect(checkHistory(text)).toBe('linearizable'))
})

describe('the linearizability check detects', () => {
  test.each([
    ['a stale read', 'a put x 1 | 0-1\n a put x 2 | 2-3\n b get x 1 | 4-5', [0, 1, 2]],
    ['a lost write', 'a put x 1 | 0-1\n b get x - | 4-5', [0, 1]],
    ['a value that was never written', 'a put x 1 | 0-1\n b get x 1 | 2-3\n b get x 7 | 4-5', [2]],
    ['a failed write that is read', 'a put x 1 | 0-1!\n b get x 1 | 4-5', [1]],
    ['a read before the write', 'b get x 1 | 0-1\n a put x 1 | 2-3', [0]],
    [
      'a new value and then the old one, while the write is pending',
      'a put x 1 | 0-30\n b get x 1 | 1-5\n c get x - | 6-10',
      [0, 1, 2],
    ],
    [
      'two concurrent writes seen in two orders',
      'a put x 1 | 0-10\n b put x 2 | 0-10\n c get x 1 | 11-12\n c get x 2 | 13-14\n d get x 1 | 1-2',
      [0, 1, 2, 3],
    ],
    [
      'a write of unknown outcome that takes effect twice',
      'a put x 1 | 0-1?\n b get x 1 | 2-3\n b put x 2 | 4-5\n b get x 2 | 6-7\n b get x 1 | 8-9',
      [0, 1, 2, 4],
    ],
    ['a write that is undone', 'a put x 1 | 0-\n b get x 1 | 2-3\n b get x - | 4-5', [0, 1, 2]],
    ['siblings, which a register cannot hold', 'a put x 1 | 0-9\n b put x 2 | 0-9\n c get x 1,2 | 10-12', [2]],
  ])('%s', (_, text, proof) => expect(checkHistory(text)).toEqual(proof))

  test('a violation among many unrelated calls', () => {
    const unrelatedCalls = Array.from(
      { length: 200 },
      (_, i) => `c put y ${i} | ${i * 20}-${i * 20 + 9}\n d get x 2 | ${i * 20 + 10}-${i * 20 + 19}`,
    )
    const first = 'a put x 1 | 0-1\n a put x 2 | 2-3\n'
    expect(checkHistory(`${first}${unrelatedCalls.join('\n')}\n b get x 1 | 9000-9001`)).toEqual([0, 1, 402])
  })

  test('a violation as soon as the offending call completes', () => {
    const trace = parseHistory('a put x 1 | 0-1\n a put x 2 | 2-3\n b get x 1 | 4-5\n b get x 2 | 6-7')
    const monitor = linearizabilityMonitor(toyAccess)
    expect(judgeTrace(monitor, trace.slice(0, 5)).verdict).toBe('held')
    expect(judgeTrace(monitor, trace.slice(0, 6)).verdict).toBe('violated')
  })
})

test('the claim is not exercised until a key that has been written is read', () => {
  const trace = parseHistory('a get x - | 0-1\n a put x 1 | 2-3\n a get y - | 4-5\n a get x 1 | 6-7')
  expect(judgeTrace(linearizabilityMonitor(toyAccess), trace.slice(0, -1))).toEqual(NOT_EXERCISED)
  expect(judgeTrace(linearizabilityMonitor(toyAccess), trace)).toEqual(HELD)
})

describe('when the search for a repeated value runs out of budget', () => {
  const overwrittenDuplicate = 'a put x 1 | 0-1?\n b put x 1 | 2-3\n b get x 1 | 4-5\n b put x 2 | 6-7'
  const historyNeedingSearch =
    'a put x 1 | 0-10\n b put x 1 | 0-11\n c put x 2 | 0-9\n c get x 2 | 12-13\n c get x 1 | 14-15'

  test('the verdict is undecided, and its evidence is the read that could not be matched', () => {
    const trace = parseHistory(historyNeedingSearch)
    const { verdict, evidence } = checkLinearizability(trace, toyAccess, 1)
    expect([verdict, operationIds(trace, evidence)]).toEqual(['not decided', [4]])
    expect(checkLinearizability(trace, toyAccess).verdict).toBe('not linearizable')
  })

  test('a later stale read of the same key is still found', () => {
    const trace = parseHistory(`${historyNeedingSearch}\n a put x 3 | 20-21\n b get x 2 | 22-23`)
    expect(operationIds(trace, checkLinearizability(trace, toyAccess, 1).evidence)).toEqual([2, 5, 6])
  })

  test('an overwritten write does not use any of the budget', () => {
    const trace = parseHistory(`${overwrittenDuplicate}\n b get x 1 | 8-9`)
    expect(checkLinearizability(trace, toyAccess, 1).verdict).toBe('linearizable')
  })
})

describe('the linearizability check reaches a verdict', () => {
  test('on a burst of 500 concurrent writes, with a search budget of one attempt per read', () => {
    const burst = Array.from({ length: 500 }, (_, i) => `c${i} put x ${i} | 0-${100 + i}`).join('\n')
    const verdictOf = (reads: string) => checkLinearizability(parseHistory(`${burst}\n${reads}`), toyAccess, 1).verdict
    expect(verdictOf('a get x 499 | 50-60\n a get x 7 | 700-701')).toBe('linearizable')
    expect(verdictOf('a get x 7 | 700-701\n a get x 8 | 702-703')).toBe('not linearizable')
  })

  test('on deletes of unknown outcome: 12 of them explain 12 empty reads, but not 13', () => {
    const deletes = Array.from({ length: 12 }, (_, i) => `c${i} put x - | ${i}-20?`)
    const rounds = Array.from(
      { length: 13 },
      (_, i) => `a put x ${i} | ${i + 3}0-${i + 3}1\n a get x - | ${i + 3}2-${i + 3}3`,
    )
    expect(checkLinearizability(parseHistory([...deletes, ...rounds.slice(0, 12)].join('\n')), toyAccess).verdict).toBe(
      'linearizable',
    )
    expect(checkLinearizability(parseHistory([...deletes, ...rounds].join('\n')), toyAccess).verdict).toBe(
      'not linearizable',
    )
  })

  test('on many writes of unknown outcome, because only those that are read matter', () => {
    const unknown = Array.from({ length: 300 }, (_, i) => `c${i} put x ${i} | ${i}-${i + 20}?`).join('\n')
    const reads = Array.from({ length: 50 }, (_, i) => `a get x ${i * 3} | ${400 + i * 10}-${405 + i * 10}`).join('\n')
    expect(checkHistory(`${unknown}\n${reads}`)).toBe('linearizable')
    expect(checkHistory(`${unknown}\n${reads}\n a get x - | 2000-2001`)).toEqual([147, 349, 350])
    expect(checkHistory(`${unknown}\n${reads}\n a get x 999 | 2000-2001`)).toEqual([350])
  })
})

/** Short random histories with distinct event times. Some calls fail, some never complete, and values repeat. */
const histories = fc
  .array(
    fc.record({
      client: fc.constantFrom('a', 'b', 'c'),
      type: fc.constantFrom('put' as const, 'get' as const),
      value: fc.constantFrom(null, 1, 2, 3),
      at: fc.tuple(fc.nat(30), fc.nat(30)),
      ending: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'unknown', 'fail', 'open'),
    }),
    { maxLength: 6 },
  )
  .map((drawn) =>
    traceOf(
      drawn.map(({ client, type, value, at: [a, b], ending }, i): CallSpec => {
        const from = Math.min(a, b) * 100 + i
        const to = Math.max(a, b) * 100 + 50 + i
        const end = ending === 'open' ? {} : { to }
        return {
          client,
          type,
          key: 'x',
          value,
          from,
          ...end,
          outcome: ending === 'open' ? 'ok' : (ending as 'ok'),
        }
      }),
    ),
  )

test('agrees with an oracle that tries every order of every subset of the calls', async () => {
  let violations = 0
  await fc.assert(
    fc.property(histories, (trace) => {
      if (!hasLinearization(trace)) violations += 1
      expect(checkLinearizability(trace, toyAccess).verdict).toBe(
        hasLinearization(trace) ? 'linearizable' : 'not linearizable',
      )
      // The monitor must report the violation at the first prefix that has no linearization, whatever is still pending.
      const prefixes = trace.map((_, i) => trace.slice(0, i + 1))
      const first = prefixes.findIndex((prefix) => !hasLinearization(prefix))
      expect(checkRegisterLinearizability(trace) !== 'violated').toBe(hasLinearization(trace))
      const monitor = linearizabilityMonitor(toyAccess)
      expect(prefixes.findIndex((prefix) => judgeTrace(monitor, prefix).verdict === 'violated')).toBe(first)
    }),
    { numRuns: 400 },
  )
  expect(violations).toBeGreaterThan(50)
})

test('returns as evidence a set of calls that is not linearizable and, if values are unique, contains no unnecessary read', async () => {
  await fc.assert(
    fc.property(histories, (trace) => {
      const result = checkLinearizability(trace, toyAccess)
      if (result.verdict !== 'not linearizable') return
      const proof = operationIds(trace, result.evidence)
      const eventsOf = (ids: readonly number[]) => trace.filter((event) => 'id' in event && ids.includes(event.id))
      expect(hasLinearization(eventsOf(proof))).toBe(false)
      const written = trace.flatMap((event) =>
        event.type === 'operation.invoked' && event.operation.type === 'put' ? [event.operation.value] : [],
      )
      // Stop here if a value was written twice. The initial null counts as a write.
      if (new Set([null, ...written]).size <= written.length) return
      for (const removedId of proof) {
        const rest = eventsOf(proof.filter((id) => id !== removedId))
        const isRead = trace.some(
          (event) => event.type === 'operation.invoked' && event.id === removedId && event.operation.type === 'get',
        )
        if (isRead) expect(hasLinearization(rest)).toBe(true)
      }
    }),
    { numRuns: 300 },
  )
})

/**
 * Returns a random history of a register with `values` distinct values. The register is correct, except that one read
 * in 20 returns a random value.
 */
function nearlyCorrectHistory(seed: number, values: number): TraceEvent[] {
  const random = randomStream(seed, 'history')
  const maxOffset = pick(random, [15, 40, 80])
  let stored: CallSpec['value'] = null
  const lines = Array.from({ length: 24 }, (_, i): CallSpec => {
    const at = 100 + 10 * i
    const span = { client: 'a', key: 'x', from: at - random.int(1, maxOffset), to: at + random.int(1, maxOffset) }
    // The value 0 stands for null: a delete, or a read that finds nothing.
    const value = random.int(0, values - 1) || null
    if (random.chance(50)) return { ...span, type: 'get', value: random.chance(5) ? value : stored, outcome: 'ok' }
    const outcome = pick(random, ['ok', 'ok', 'ok', 'unknown', 'unknown', 'fail'] as const)
    if (outcome === 'ok' || (outcome === 'unknown' && random.chance(70))) stored = value
    return { ...span, type: 'put', value, outcome }
  })
  return traceOf(lines)
}

test.each([2, 3, 6, 1000])(
  'agrees with an exhaustive search on longer histories with %i values',
  { tags: 'long' },
  (values) => {
    const verdicts = Array.from({ length: 400 }, (_, seed) => {
      const trace = nearlyCorrectHistory(seed, values)
      const expected = checkRegisterLinearizability(trace) === 'violated' ? 'not linearizable' : 'linearizable'
      expect(checkLinearizability(trace, toyAccess).verdict, `seed ${seed}`).toBe(expected)
      return expected
    })
    expect(new Set(verdicts).size).toBe(2)
  },
)

interface Span {
  readonly isWrite: boolean
  readonly value: unknown
  readonly from: number
  readonly to: number
  readonly isRequired: boolean
}

/**
 * Checks the definition of linearizability by brute force: some order of the calls that may have taken effect explains
 * every read.
 */
function hasLinearization(trace: readonly TraceEvent[]): boolean {
  const spans = trace.flatMap((event, from): Span[] => {
    if (event.type !== 'operation.invoked') return []
    const to = trace.findIndex((other) => other.type === 'operation.completed' && other.id === event.id)
    const end = trace[to] as (TraceEvent & { type: 'operation.completed' }) | undefined
    const isWrite = event.operation.type === 'put'
    const isRequired = end?.outcome === 'ok'
    if (end?.outcome === 'fail' || (!isWrite && !isRequired)) return []
    return [
      {
        isWrite,
        value: isWrite ? event.operation.value : end?.value,
        from,
        to: isRequired ? to : Infinity,
        isRequired,
      },
    ]
  })
  return orderedSubsets(spans).some(
    (order) =>
      spans.every((span) => !span.isRequired || order.includes(span)) && respectsRealTime(order) && isLegal(order),
  )
}

function orderedSubsets(spans: readonly Span[]): Span[][] {
  return [
    [],
    ...spans.flatMap((span) => orderedSubsets(spans.filter((other) => other !== span)).map((rest) => [span, ...rest])),
  ]
}

function respectsRealTime(order: readonly Span[]): boolean {
  return order.every((span, i) => order.slice(i + 1).every((later) => later.to > span.from))
}

/** True if every read in this order returns the value of the latest write before it. */
function isLegal(order: readonly Span[]): boolean {
  let stored: unknown = null
  for (const { isWrite, value } of order) {
    if (isWrite) stored = value
    else if (value !== stored) return false
  }
  return true
}
