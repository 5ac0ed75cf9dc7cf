import { expect, test } from 'vitest'
import { orderedCalls, searchLinearization } from '../../../../tests/crosscheck/linearizability.ts'
import { simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { pick, randomStream } from '../../../sim/random.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import pattern from '../pattern.ts'
import { type AccountOperation, changeOf, INITIAL_BALANCE, respondTo } from '../protocol/account.ts'
import { historyFold } from './history.ts'

const judge = (trace: readonly TraceEvent[]) => foldTrace(historyFold([...'abcde']), trace)

/** The history of a correct account, except that some failed requests take effect and some answers are off by €50. */
function nearlyCorrectHistory(seed: number): TraceEvent[] {
  const random = randomStream(seed, 'account')
  const reach = pick(random, [15, 50])
  const amounts = pick(random, [[50], [20, 30, 50, 100]])
  let balance = INITIAL_BALANCE
  const events = Array.from({ length: 12 }, (_, id): TraceEvent[] => {
    const client = pick(random, ['a', 'b'])
    const t = 100 + 10 * id
    const operation = { type: pick(random, ['balance', 'withdraw', 'deposit'] as const), amount: pick(random, amounts) }
    const outcome = pick(random, ['ok', 'ok', 'ok', 'ok', 'unknown', 'fail'] as const)
    const { done, left } = respondTo(balance, changeOf(operation))
    if (random.chance({ ok: 100, unknown: 60, fail: 15 }[outcome])) balance = left
    const value = { done, left: random.chance(4) ? left + 50 : left }
    return [
      { t: t - random.int(1, reach), type: 'operation.invoked', client, id, operation },
      { t: t + random.int(1, reach), type: 'operation.completed', client, id, outcome, value },
    ]
  })
  return events.flat().sort((a, b) => a.t - b.t)
}

test('the account checker agrees with an exhaustive search', () => {
  const verdicts = Array.from({ length: 600 }, (_, seed) => {
    const trace = nearlyCorrectHistory(seed)
    const expected = searchLinearization(orderedCalls(trace), {
      initial: INITIAL_BALANCE,
      apply: (balance, { operation, outcome, value }) => {
        const answer = respondTo(Number(balance), changeOf(operation as AccountOperation))
        return outcome !== 'ok' || JSON.stringify(answer) === JSON.stringify(value) ? answer.left : undefined
      },
    })
    const { proof, undecided } = judge(trace)
    expect(undecided ? 'undecided' : proof ? 'violated' : 'held', `seed ${seed}`).toBe(expected)
    return expected
  })
  expect(new Set(verdicts)).toEqual(new Set(['held', 'violated']))
})

test.each([2, 3, 5])(
  'a minute of queued requests and partitions at %i machines is decided',
  { tags: 'long' },
  (machines) => {
    const { trace } = simulateSpec(pattern, {
      parameters: { machines, requestRate: 5, patience: 10_000 },
      interventions: ['cut a--b from 5s to 25s', 'drop 40% on a--b from 30s to 50s'],
      untilMs: 60_000,
    })
    expect(judge(trace)).toMatchObject({ proof: null, undecided: null })
  },
)

test('the true balance includes deposits that were booked but never confirmed', () => {
  const parameters = { patience: 100, arrivals: 'regular' }
  const { trace, metrics, verdicts } = simulateSpec(pattern, { parameters, seed: 463, untilMs: 20_000 })
  const answers = trace.filter((event) => event.type === 'operation.completed' && event.outcome === 'ok')
  expect(verdicts.linearizable).toBe('held')
  expect(answers.at(-1)).toMatchObject({ value: { left: metrics.trueBalance } })
  expect(metrics.trueBalance).toBeGreaterThanOrEqual(0)
})
