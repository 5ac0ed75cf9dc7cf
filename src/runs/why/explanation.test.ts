// What is called a cause or a remedy must be what the variations of the run show.
import { describe, expect, test } from 'vitest'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { type RunSpec, simulateSpec, situationSpec } from '../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import type { Claim } from '../../sim/claim.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { accountIn, accountOf } from './account.ts'
import { explain, testViolation } from './explanation.ts'

const balancing = (await loadPattern('load-balancing')) as Pattern
const claimOf = ({ claims }: Pattern, id: string) => claims.find((claim) => claim.id === id) as Claim

function explainSpec(pattern: Pattern, claim: Claim, spec: RunSpec, eventsMax?: number) {
  const { run, trace } = simulateSpec(pattern, spec)
  const { t } = trace.find((event) => event.type === 'claim.violated' && event.claim === claim.id) as TraceEvent
  const findings = testViolation(run, pattern, claim, t, eventsMax)
  const explanation = explain(run, pattern, accountIn(run, pattern, trace, claim), findings)
  const faults = findings.neededFaults?.map(({ fault, otherwise }) => [printIntervention(fault), otherwise === 'holds'])
  return { ...explanation, faults, changes: explanation.remedies.map(({ comparison }) => comparison.parameters) }
}

const withoutChecks = (interventions: readonly string[], parameters = {}): RunSpec => ({
  parameters: { healthChecks: false, requestRate: 10, ...parameters },
  interventions,
  untilMs: 20_000,
})
const onlyHealthy = claimOf(balancing, 'only-healthy-served')
const requestsSucceed = claimOf(balancing, 'requests-succeed')

describe('the needed faults', () => {
  test('leave out a harmless fault, a crash that is repaired in time, and a later fault', () => {
    const lines = [
      'crash s1 at 500ms',
      'restart s1 at 600ms',
      'skew s3 +1s at 1s',
      'crash s2 at 2s',
      'skew s1 +1s at 9s',
    ]
    const { faults, steps } = explainSpec(balancing, onlyHealthy, withoutChecks(lines))
    expect(faults).toEqual([['crash s2 at 2s', true]])
    expect(steps[0]).toMatchObject({ at: 2_000_000, says: { en: 'Server 2 crashes.' }, note: expect.anything() })
  })

  test.each([onlyHealthy, requestsSucceed])(
    'of $id are those of this violation, if either of two is enough',
    (claim) => {
      const { faults, steps } = explainSpec(balancing, claim, withoutChecks(['crash s2 at 2s', 'crash s3 at 2.5s']))
      const servers = new Set(steps.flatMap(({ says }) => says.en.match(/Server [23]/g) ?? []))
      expect(faults).toEqual([[expect.stringMatching(/^crash/), false]])
      expect(servers.size).toBe(1)
      expect(steps.flatMap(({ note }) => note?.en ?? [])).toEqual([expect.stringContaining('a different violation')])
    },
  )

  test('are none if the settings are enough', { tags: 'long' }, () => {
    const spec = withoutChecks(['skew s1 +1s at 0s'], { servers: 1, requestRate: 200 })
    const { faults, faultsNote } = explainSpec(balancing, requestsSucceed, spec)
    expect(faults).toEqual([])
    expect(faultsNote?.en).toMatch(/even without a fault/)
  })
})

describe('the remedies', () => {
  test('include two changes together, if neither guarantees the claim alone', () => {
    const spec = withoutChecks(['crash s2 at 2s'], { panicThreshold: 90 })
    const claim = { ...onlyHealthy, candidates: [] }
    expect(explainSpec(balancing, claim, spec).changes).toEqual([{ healthChecks: true, panicThreshold: 0 }])
  })

  test('include a change without a guarantee only if the claim names it', { tags: 'long' }, () => {
    const text = { en: 'Check', fr: 'Vérifier' }
    const remedies = [{ id: 'checks', title: text, cost: text, parameters: { healthChecks: true } }]
    const neverGuaranteed = { ...onlyHealthy, promised: () => false, candidates: [] }
    const [pattern, spec] = [{ ...balancing, remedies, claims: [neverGuaranteed] }, withoutChecks(['crash s2 at 2s'])]
    expect(explainSpec(pattern, neverGuaranteed, spec)).toMatchObject({ remedies: [], remediesNote: expect.anything() })
    const named = explainSpec(pattern, { ...neverGuaranteed, candidates: ['checks'] }, spec)
    expect(named.remedies).toMatchObject([{ text, guaranteed: false }])
  })

  test('are not hidden by a later fault that is outside the claim’s assumptions', () => {
    const claim = { ...onlyHealthy, candidates: [] }
    const { remedies } = explainSpec(balancing, claim, withoutChecks(['crash s2 at 2s', 'crash balancer at 19s']))
    expect(remedies).toMatchObject([{ comparison: { parameters: { healthChecks: true } }, guaranteed: false }])
  })

  test('are the same if a later fault leaves the claim untested', { tags: 'long' }, () => {
    const { changes } = explainSpec(balancing, requestsSucceed, withoutChecks(['crash s2 at 2s']))
    const endsWithFault = withoutChecks(['crash s2 at 2s', 'crash balancer at 19s'])
    expect(changes).not.toEqual([])
    expect(explainSpec(balancing, requestsSucceed, endsWithFault).changes).toEqual(changes)
  })

  test('say which claim they violate instead', async () => {
    const cap = (await loadPattern('cap')) as Pattern
    const tradeOffs = cap.claims.flatMap((claim) =>
      explainSpec(cap, claim, situationSpec(cap, claim.counterexample)).remedies.flatMap(({ violates }) => violates),
    )
    expect(tradeOffs).not.toEqual([])
    expect(cap.claims.map(({ id }) => id)).toEqual(expect.arrayContaining(tradeOffs))
  })
})

test('a run that exceeds the budget says what was not tested, and blames nothing', () => {
  const explanation = explainSpec(balancing, onlyHealthy, withoutChecks(['crash s2 at 2s']), 100)
  expect(explanation).toMatchObject({ faults: undefined, remedies: [] })
  expect(explanation.steps.filter(({ fault }) => fault)).toEqual([])
  expect(explanation.faultsNote?.en).toMatch(/too long/)
  expect(explanation.remediesNote?.en).toMatch(/not tested/)
})

test('a violation is only named if the start of its trace is no longer in memory', () => {
  const { run, trace } = simulateSpec(balancing, withoutChecks(['crash s2 at 2s']))
  const id = trace.findIndex((event) => event.type === 'claim.violated' && event.claim === requestsSucceed.id)
  const window = { length: trace.length, at: (index: number) => (index < 10 ? undefined : trace[index]) }
  expect(accountOf(run, balancing, window, id)).toMatchObject({
    what: { en: `Violated: ${requestsSucceed.title.en}.` },
  })
})

test('a lost message is named with its two ends, at the time when it was sent', async () => {
  const retry = (await loadPattern('retry')) as Pattern
  const spec = { ...situationSpec(retry, 'ordered-twice'), interventions: [] }
  const response = simulateSpec(retry, spec).trace.find(
    (event) => event.type === 'message.sent' && event.to === 'client',
  )
  const interventions = [`drop message ${response?.type === 'message.sent' && response.id}`]
  const { steps } = explainSpec(retry, claimOf(retry, 'no-double-effect'), { ...spec, interventions })
  expect(steps.find(({ fault }) => fault)).toMatchObject({
    at: response?.t,
    says: { en: 'The service sends a response to the client, but the network loses it.' },
  })
})

test('an operator’s action is blamed only if the run without it has no violation', { tags: 'long' }, async () => {
  const breaker = (await loadPattern('circuit-breaker')) as Pattern
  const interventions = ['pause breaker from 100ms to 5.5s', 'do breaker forceClose at 500ms']
  const spec = { variant: 'count', interventions, untilMs: 9000 }
  expect(explainSpec(breaker, claimOf(breaker, 'failing-service-shielded'), spec).faults).toEqual(
    interventions.map((line) => [line, true]),
  )
  const sharding = (await loadPattern('sharding')) as Pattern
  const hotKey = explainSpec(sharding, claimOf(sharding, 'requests-succeed'), situationSpec(sharding, 'hot-key'))
  expect(hotKey.faults).toEqual([])
})

describe('a candidate that leaves its claim untested', async () => {
  const commit = (await loadPattern('two-phase-commit')) as Pattern
  const explainBlocking = (...interventions: string[]) =>
    explainSpec(commit, claimOf(commit, 'decides'), { interventions, untilMs: 10_000 })

  test('is offered if the blocked work finishes, without saying that the claim holds', () => {
    const { remedies, changes } = explainBlocking(
      'cut coordinator->p2 from 810ms to 1500ms',
      'crash coordinator at 850ms',
    )
    expect(changes).toEqual([{ cooperativeTermination: true }])
    expect(remedies[0]?.gain.en).toMatch(/^In this run, Bank B learns the decision from Bank A at 1\.240\ss\.$/)
    expect(remedies[0]?.guaranteed).toBe(false)
  })

  test('is not offered if every bank stays in doubt', () => {
    expect(explainBlocking('crash coordinator at 800ms').changes).toEqual([])
  })
})
