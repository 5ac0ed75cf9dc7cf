// Messages take exactly 100 ms, so times can be worked out by hand.

import { expect, test } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import {
  captionsOf,
  countMessages,
  type RunResult,
  type RunSpec,
  simulateSituation,
  simulateSpec,
  situationSpec,
} from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import { isViolation } from '../../../sim/history/consistencyModels.ts'
import { checkLinearizability } from '../../../sim/history/linearizable.ts'
import type { TransactionResult } from '../../../sim/history/transactions.ts'
import { checkedHistoryFold, MODELS } from '../claims/checkers.ts'
import { convergenceMonitor } from '../claims/convergence.ts'
import { SCRIPTED } from '../content/situations.ts'
import type { ConsistencySettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import type { Entry } from './store.ts'
import type { ConsistencyTrace } from './trace.ts'

const scripted = (variant: string, ...interventions: string[]): RunSpec => ({
  variant,
  interventions,
  parameters: SCRIPTED,
  untilMs: 8000,
})
const violated = ({ verdicts }: RunResult) => MODELS.filter((model) => verdicts[model] === 'violated')

/** When each operation ended (ms), how, and what it read. */
function responses({ trace }: RunResult): string[] {
  return trace.flatMap((event) => {
    if (event.type !== 'operation.completed') return []
    const reads = event.outcome === 'ok' ? Object.values((event.value as TransactionResult<Entry>).reads) : []
    return [[event.t / 1000, event.outcome, ...reads.map(({ value }) => String(value))].join(' ')]
  })
}

test.each([
  ['stale-read', { linearizable: 'staleRead' }],
  // Cleo sees x without y, and Dan y without x: to checkers that know nothing of sessions, that is a long fork.
  [
    'answer-before-question',
    {
      linearizable: 'staleRead',
      causal: 'causalityViolation',
      snapshotIsolation: 'longFork',
      serializable: 'longFork',
    },
  ],
  ['held-back', { linearizable: 'staleRead' }],
  ['never-repaired', { linearizable: 'staleRead', eventual: 'divergence' }],
  ['long-fork', { linearizable: 'staleRead', snapshotIsolation: 'longFork', serializable: 'longFork' }],
  ['lost-update', { snapshotIsolation: 'lostUpdate', serializable: 'lostUpdate' }],
  ['write-skew', { serializable: 'writeSkew' }],
  ['read-only-anomaly', { serializable: 'readOnlyAnomaly' }],
  ['one-must-abort', {}],
  ['cut-off', {}],
])('%s: exactly these models are violated, by these anomalies', (id, expected) => {
  const result = simulateSituation(pattern, id)
  const findings = foldTrace(
    checkedHistoryFold(result.settings as ConsistencySettings),
    result.trace,
  ).operations.flatMap((one) => Object.entries(one.findings ?? {}))
  const named = findings.flatMap(([model, finding]) => (isViolation(finding) ? [[model, finding.anomaly]] : []))
  expect(Object.fromEntries(named)).toEqual(expected)
  expect(violated(result)).toEqual(Object.keys(expected))
})

test.each([
  ['lost update', 'deposit x=10', 'deposit x=20'],
  ['write skew', 'withdraw x=80', 'withdraw y=80'],
])('a reader who sees one half of a %s does not make it a read-only anomaly', (name, bens, cleos) => {
  const before = ['ask ann put x=100 at 0s', 'partition ann,ben | cleo,dan at 500ms']
  const run = scripted('causal', ...before, `ask ben ${bens} at 1s`, `ask cleo ${cleos} at 2s`, 'ask ann get at 4s')
  expect(captionsOf(pattern, run).at(-1)).toContain(
    `sees the result of only some of the conflicting transactions (${name})`,
  )
})

test('a commit that times out is said to be in doubt, not given up', () => {
  const run = scripted('strong', 'cut ann->ben from 0s', 'ask ben put x=1 at 1s')
  expect(captionsOf(pattern, run).at(-1)).toContain('cannot tell whether the write took effect')
})

test('anti-entropy makes up for the lost message', () => {
  const result = simulateSpec(pattern, { ...situationSpec(pattern, 'never-repaired'), parameters: SCRIPTED })
  expect(responses(result).at(-1)).toBe('8000 ok 1 null')
  expect(violated(result)).toEqual(['linearizable'])
})

test.each([
  ['strong', ['1200 ok', '2200 ok 7', '3200 ok', '4200 ok null']],
  ['causal', ['1000 ok', '2000 ok 7', '3000 ok', '4000 ok null']],
])('%s: put, get, delete, get', (variant, expected) => {
  const lines = ['ben put x=7', 'dan get key=x', 'dan delete key=x', 'ben get key=x'].map(
    (line, index) => `ask ${line} at ${index + 1}s`,
  )
  expect(responses(simulateSpec(pattern, scripted(variant, ...lines)))).toEqual(expected)
})

test('a duplicated commit writes once', () => {
  const { trace } = simulateSpec(
    pattern,
    scripted('strong', 'duplicate 100% on ben->ann from 0s', 'ask ben put x=1 at 1s'),
  )
  expect(countMessages(trace)).toMatchObject({ committed: 1, update: 3 })
})

test('a write whose response is lost may be read without violating any model', () => {
  const result = simulateSpec(
    pattern,
    scripted('strong', 'cut ann->ben from 0s', 'ask ben put x=1 at 1s', 'ask dan get at 6s'),
  )
  expect(responses(result)).toEqual(['4000 unknown', '6200 ok 1 null'])
  expect(violated(result)).toEqual([])
})

test.each(['put z=1', 'get x=1', 'delete'])('“%s” is rejected with a hint', (line) => {
  expect(captionsOf(pattern, scripted('causal', `ask ben ${line} at 1s`)).at(-1)).toContain('the keys are x and y')
})

test.each([
  ['strong', 'linearizable', 'held'],
  ['causal', 'not linearizable', 'violated'],
])('%s: the search that knows only values agrees with the checker', (variant, searched, verdict) => {
  const accessToX: AccessOf = ({ type, key, value = null }, result) => {
    if (type === 'put') return key === 'x' ? { kind: 'write', key, value } : null
    const read = (result as TransactionResult<Entry> | null)?.reads.x?.value ?? null
    return { kind: 'read', key: 'x', values: read === null ? [] : [read] }
  }
  const { trace, verdicts } = simulateSpec(pattern, {
    ...situationSpec(pattern, 'cut-off'),
    variant,
    parameters: { requestRate: 8 },
  })
  expect([checkLinearizability(trace, accessToX).verdict, verdicts.linearizable]).toEqual([searched, verdict])
})

test.each([
  ['readCommitted', ['snapshotIsolation', 'serializable']],
  ['snapshot', ['serializable']],
  ['serializable', []],
])('random transactions at the level %s break exactly %j', (isolation, expected) => {
  const parameters = { workload: 'transactions', isolation, requestRate: 8 }
  expect(violated(simulateSpec(pattern, { variant: 'strong', parameters, untilMs: 20_000 }))).toEqual(expected)
})

test('a timeout below the round trip to the primary is explained', () => {
  const warned = (variant: string, latency: number) =>
    pattern.warnings?.(resolveSettings(pattern, variant, { latency }), variant).length
  expect([warned('strong', 100), warned('strong', 1500), warned('causal', 1500)]).toEqual([0, 1, 0])
})

test.each([
  [[], 'notExercised'],
  [['ask ben get at 2500ms'], 'tooEarly'],
  [['ask ben get at 9s'], undefined],
])('eventual consistency after a fault, with the reads %j: untested is %s', (reads, untested) => {
  const interventions = ['ask ann put x=1 at 500ms', 'cut ann--ben from 1s to 2s', ...reads]
  const spec = { variant: 'eventual', parameters: { requestRate: 0 }, interventions, untilMs: 10_000 }
  const { trace, settings } = simulateSpec<ConsistencyTrace>(pattern, spec)
  const { start, next, judge } = convergenceMonitor(settings as ConsistencySettings)
  expect(judge(trace.reduce(next, start))).toEqual({ verdict: 'held', untested })
})
