// Runs in which a verdict depends on typed keys, lasting faults or late replies.
import { expect, test } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import {
  countMessages,
  type RunSpec,
  runMonitor,
  simulateSituation,
  simulateSpec,
} from '../../../pattern-parts/testing/simulate.ts'
import { HELD, NOT_EXERCISED } from '../../../sim/claim.ts'
import pattern from '../pattern.ts'
import { invalidatedWithin } from './staleness.ts'

const simulate = (spec: Partial<RunSpec>) => simulateSpec(pattern, { untilMs: 10_000, ...spec })
const MANUAL = { requestRate: 0, jitter: 0 }

test.each([true, false])('a stale copy is served until its TTL ends, if values expire: %s', (expiry) => {
  const parameters = { oldCopies: true, ttl: 1, leaseTime: 10_000, writeShare: 0, expiry }
  const { trace, verdicts } = simulate({
    variant: 'leases',
    parameters,
    interventions: ['ask client put price=12 at 500ms'],
  })
  const lastStale = trace.findLast((event) => event.type === 'operation.completed' && event.value === 10)
  expect(Number(lastStale?.t) < 1_500_000).toBe(expiry)
  expect(verdicts['stale-at-most-ttl']).toBe(expiry ? 'held' : 'violated')
})

test('a cut that never heals does not excuse a stale value', () => {
  const parameters = { expiry: false, ttl: 2, writeShare: 0 }
  const interventions = ['cut app2--cache from 1s', 'ask client put price=12 at 2s']
  const { verdicts } = simulate({ parameters, interventions })
  expect(verdicts).toMatchObject({ 'never-stale-for-good': 'violated', 'stale-at-most-ttl': 'violated' })
})

test('a value that expires soon after its delete was lost has not been invalidated', () => {
  const interventions = [
    'ask client get at 100ms',
    'cut app2--cache from 800ms to 1s',
    'ask client put price=12 at 800ms',
  ]
  const { verdicts } = simulate({ parameters: { ...MANUAL, ttl: 1 }, interventions })
  expect(verdicts).toMatchObject({ 'never-stale-for-good': 'violated', 'stale-at-most-ttl': 'held' })
})

test('a stale value that the cache rejects tests the invalidation, but a fresh one does not', () => {
  const { run, trace } = simulateSituation(pattern, 'late-store-refused')
  const monitor = invalidatedWithin(500, false)
  expect(runMonitor(monitor, trace)).toEqual(HELD)
  const withoutWrite = simulate({ variant: 'leases', parameters: run.parameters })
  expect(runMonitor(monitor, withoutWrite.trace)).toEqual(NOT_EXERCISED)
})

test.each(['constructor', '__proto__', 'unknown'])(
  'the missing key %s is a miss, and caching its absence is not stale',
  (key) => {
    const interventions = [`ask client get key=${key} at 100ms`, `ask client get key=${key} at 1s`]
    const { trace, verdicts, metrics } = simulate({ variant: 'leases', parameters: MANUAL, interventions })
    expect(countMessages(trace)).toMatchObject({ miss: 1, hit: 1 })
    expect(metrics).toMatchObject({ ok: 2, shownOld: 0 })
    expect(Object.values(verdicts)).not.toContain('violated')
  },
)

test('a late reply from the cache does not acknowledge a write that the database then fails', () => {
  const interventions = [
    'delay +190ms on cache->app2 from 0s',
    'fail 100% at db from 0s',
    'ask client put price=12 at 1s',
  ]
  const { metrics } = simulate({ variant: 'deleteFirst', parameters: MANUAL, interventions })
  expect(metrics).toMatchObject({ ok: 0, failed: 1 })
})

test('a cache that wakes from a pause does not serve a value that has expired meanwhile', () => {
  const interventions = [
    'ask client get at 100ms',
    'cut app2--cache from 0s',
    'ask client put price=12 at 300ms',
    'pause cache from 500ms to 5s',
    'ask client get at 600ms',
  ]
  const { trace, verdicts } = simulate({ parameters: { ...MANUAL, ttl: 1 }, interventions })
  expect(countMessages(trace).hit).toBeUndefined()
  expect(verdicts['stale-at-most-ttl']).toBe('held')
})

test.each([
  { latency: 110, serviceTime: 20, leaseTime: 1000 },
  { latency: 10, serviceTime: 500, leaseTime: 100 },
])('%o: the cache stays empty, and a warning says why', (chosen) => {
  const parameters = { ...chosen, jitter: 0, writeShare: 0 }
  expect(countMessages(simulate({ variant: 'leases', parameters, untilMs: 2000 }).trace).hit).toBeUndefined()
  expect(pattern.warnings?.(resolveSettings(pattern, 'leases', parameters), 'leases')).toHaveLength(1)
})

test('warns that readers will wait if the lease outlasts the TTL', () => {
  const { settings, metrics } = simulate({
    variant: 'leases',
    parameters: { ttl: 1, leaseTime: 10_000, writeShare: 0 },
  })
  expect(metrics.ok).toBeLessThan(Number(metrics.operations) / 2)
  expect(pattern.warnings?.(settings, 'leases')).toMatchObject([{ parameters: ['leaseTime', 'ttl'] }])
  expect(pattern.warnings?.({ ...settings, leaseTime: 1000 }, 'leases')).toEqual([])
})
