import { describe, expect, test } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import {
  captionsOf,
  type RunResult,
  simulateSituation,
  simulateSpec,
  situationSpec,
} from '../../../pattern-parts/testing/simulate.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import type { Json } from '../../../sim/json.ts'
import type { Settings } from '../../../sim/run.ts'
import type { ShopSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import { capacityOf } from './architectures.ts'
import { isMigrated } from './facade.ts'

function simulateRequests(variant: string, interventions: readonly string[], parameters: Settings = {}): RunResult {
  return simulateSpec(pattern, { variant, parameters: { requestRate: 0, ...parameters }, interventions, untilMs: 8000 })
}

function valuesOf({ trace }: RunResult): Json[] {
  return trace.flatMap((event) => (event.type === 'operation.completed' ? [event.value] : []))
}

describe.each([
  { variant: 'monolith', limit: 20, programs: 1, pageMs: 60 },
  { variant: 'services', limit: 25, programs: 3, pageMs: 80 },
  { variant: 'copies', limit: 100, programs: 8, pageMs: 90 },
  { variant: 'cache', limit: 500, programs: 9, pageMs: 100 },
  { variant: 'cachedMonolith', limit: 100, programs: 2, pageMs: 70 },
])('$variant', ({ variant, limit, programs, pageMs }) => {
  test(`serves the calculated ${limit} pages per second, and falls behind above that`, () => {
    const served = (requestRate: number) =>
      simulateSpec(pattern, { variant, parameters: { requestRate, arrivals: 'regular' }, untilMs: 1500 }).metrics
        .servedLastSecond
    expect(capacityOf(resolveSettings(pattern, variant, {}) as ShopSettings, variant)).toBe(limit)
    expect(served(limit)).toBe(limit)
    expect(served(limit * 1.2)).toBeLessThan(limit * 1.19)
  })

  test(`gives the same page as the others, in ${pageMs} ms`, () => {
    const result = simulateRequests(variant, [
      'ask client request user=u2 at 0s',
      'ask client order user=u2 at 1s',
      'ask client request user=u2 at 2s',
    ])
    expect(valuesOf(result).at(-1)).toEqual({ orders: 1, price: 20 })
    expect(result.metrics).toMatchObject({ programs, lastLatencyMs: pageMs, emails: 1 })
  })
})

test('the calculated capacity allows for variable service times', () => {
  const { metrics, settings } = simulateSpec(pattern, { parameters: { requestRate: 25, jitter: 1 }, untilMs: 30_000 })
  expect(Number(metrics.ok) / 30).toBeCloseTo(capacityOf(settings as ShopSettings, 'monolith'), 0)
})

test('the cache serves the public page until it expires', () => {
  const requests = [0, 1059, 1060].map((ms) => `ask client request at ${ms}ms`)
  const page = { orders: 0, price: 20 }
  expect(valuesOf(simulateRequests('cachedMonolith', requests, { maxAge: 1 }))).toEqual([
    page,
    { ...page, ageMs: 999 },
    page,
  ])
})

describe('a migration', () => {
  test('moves about its share of 1,000 users, and a larger share keeps them all', () => {
    const moved = (share: number) => ids('u', 1000).filter((user) => isMigrated(user, share))
    expect([moved(10).length, moved(25).length]).toEqual([101, 237])
    expect(moved(25)).toEqual(expect.arrayContaining(moved(10)))
  })

  test('is caught losing an order that was seen but never confirmed, though a new one makes up the count', () => {
    const lines = [
      'cut gateway->client from 0s to 1s',
      'ask client order user=u1 at 500ms',
      'ask client request user=u1 at 2s',
      'do gateway rollBack at 3s',
      'ask client order user=u1 at 4s',
      'ask client request user=u1 at 5s',
    ]
    expect(simulateRequests('migration', lines, { movedShare: 100 }).verdicts['same-answers']).toBe('violated')
  })

  test('that crashes between its two writes leaves the new side one order short', () => {
    expect(valuesOf(simulateSituation(pattern, 'crash-between-writes')).slice(-2)).toMatchObject([
      { orders: 2 },
      { orders: 1 },
    ])
    expect(captionsOf(pattern, situationSpec(pattern, 'crash-between-writes')).at(-1)).toContain('shows 1 of 2 orders')
  })

  test.each([
    ['crash-between-writes', 'dualWrite', 'violated'],
    ['crash-between-writes', 'oneOwner', 'held'],
    ['rolled-back', 'separate', 'violated'],
    ['rolled-back', 'dualWrite', 'held'],
    ['rolled-back', 'oneOwner', 'held'],
  ])('%s with %s: same-answers is %s', (id, orderData, verdict) => {
    const situation = situationSpec(pattern, id)
    const { verdicts } = simulateSpec(pattern, { ...situation, parameters: { ...situation.parameters, orderData } })
    expect(verdicts['same-answers']).toBe(verdict)
  })

  test.each([
    [false, 2],
    [true, 1],
  ])('that mirrors an order with muteCopy=%s sends %i emails', (muteCopy, emails) => {
    const { metrics } = simulateRequests('migration', ['ask client order at 0s'], { orderData: 'dualWrite', muteCopy })
    expect(metrics).toMatchObject({ orders: 1, emails })
  })

  test('that imitates shadow traffic fails an order while the new service is down, although the monolith stores it', () => {
    const lines = ['crash users at 0s', 'ask client order at 1s']
    const { metrics } = simulateRequests('migration', lines, { orderData: 'dualWrite', movedShare: 0 })
    expect(metrics).toMatchObject({ ok: 0, emails: 1 })
  })

  test('whose gateway adds 5 ms makes 12 calls take 60 ms longer', () => {
    const requests = Array.from({ length: 12 }, (_, at) => `ask client request at ${at * 100}ms`)
    const totalMs = (variant: string) => {
      const { trace } = simulateRequests(variant, requests, { latency: 2.5, movedShare: 0 })
      const ends = trace.filter(({ type }) => type === 'operation.completed')
      return ends.reduce((sum, { t }, at) => sum + t / 1000 - at * 100, 0)
    }
    expect(totalMs('migration') - totalMs('monolith')).toBe(60)
  })

  test('keeps its share over a restart of the gateway', () => {
    const lines = [
      'do gateway rollBack at 0s',
      'ask client order at 1s',
      'crash gateway at 2s',
      'restart gateway at 3s',
      'ask client request user=u1 at 4s',
    ]
    expect(valuesOf(simulateRequests('migration', lines, { movedShare: 100 })).at(-1)).toMatchObject({ orders: 1 })
  })
})

test('requests-succeed has no grace period in a run without faults', () => {
  const { verdicts } = simulateSpec(pattern, { parameters: { requestRate: 100 }, untilMs: 1500 })
  expect(verdicts['requests-succeed']).toBe('violated')
})
