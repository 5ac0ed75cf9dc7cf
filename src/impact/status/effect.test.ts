import { expect, test } from 'vitest'
import type { Mark } from '../../pattern-api/status.ts'
import { READS, WRITES } from '../../pattern-parts/status/requestKinds.ts'
import { faultsAt } from '../../sim/interventions/activeFaults.ts'
import { parseScript } from '../../sim/interventions/syntax/parse.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { describeHarm, describeSlowShare } from './effect.ts'
import { levelOfMarks } from './levelOfMarks.ts'
import { type Baseline, type Ended, NO_BASELINE, type Recent } from './recentRequests.ts'
import { REQUESTS } from './requestLog.ts'

const NOW = 100 * US_PER_S

const some = (count: number, mark: Mark, ms = 650, kind: Ended['kind'] = REQUESTS) =>
  Array.from({ length: count }, () => ({ kind, mark, duration: ms * US_PER_MS }))

/** The requests ended `gapMs` apart, the latest first. */
function recentOf(ended: ReturnType<typeof some>, waiting: ReturnType<typeof some> = [], gapMs = 1000): Recent {
  return {
    ended: ended.map((request, index) => ({ ...request, endedAt: NOW - index * gapMs * US_PER_MS })),
    countWaiting: (test) => waiting.filter(({ kind, duration }) => test(kind, duration)).length,
  }
}

const usual = (ms: number, failureShare = 0) => ({ failureShare, median: ms * US_PER_MS, high: ms * US_PER_MS })
const BASELINE: Baseline = new Map([
  ['requests', usual(650)],
  ['reads', usual(100)],
  ['writes', usual(800)],
])

test.each([
  ['6 of the last 20 requests failed', [...some(4, 'failed'), ...some(2, 'unknown'), ...some(30, 'succeeded')]],
  ['2 of the last 5 requests were incomplete', [...some(2, 'partial'), ...some(3, 'succeeded')]],
  ['the last 3 requests failed', some(3, 'failed')],
  ['the last request failed', some(1, 'failed')],
  ['1 of the last 51 requests failed', [...some(50, 'succeeded'), ...some(1, 'failed')]],
  ['requests take about 1.1 s instead of 650 ms', [...some(10, 'succeeded', 1050), ...some(10, 'succeeded')]],
  ['a request took 1.1 s instead of 650 ms', some(1, 'succeeded', 1050)],
  ['the last 2 writes failed', [...some(2, 'failed', 800, WRITES), ...some(8, 'succeeded', 100, READS)]],
  ['the last 4 requests failed', [...some(2, 'failed', 800, WRITES), ...some(2, 'failed', 100, READS)]],
  [
    'reads take about 500 ms instead of 100 ms',
    [...some(5, 'succeeded', 800, WRITES), ...some(3, 'succeeded', 500, READS)],
  ],
])('the marks show that %s', (expected, ended) => {
  expect(describeHarm(recentOf(ended), BASELINE)?.en).toBe(expected)
})

test.each([
  ['only some are slow', recentOf([...some(3, 'succeeded', 2300), ...some(3, 'succeeded')]), BASELINE],
  ['a request is simply on its way', recentOf([], some(3, 'waiting', 600)), BASELINE],
  ['there is no baseline', recentOf(some(5, 'succeeded', 5000), some(3, 'waiting', 4000)), NO_BASELINE],
  ['the failures are no harm', recentOf(some(5, 'failed', 650, null)), BASELINE],
  [
    'as many failed before the fault',
    recentOf([...some(5, 'failed'), ...some(15, 'succeeded')]),
    new Map([['requests', usual(650, 0.25)]]),
  ],
])('they show no harm if %s', (_, recent, baseline) => {
  expect(describeHarm(recent, baseline)).toBeUndefined()
})

test('a single failure gives way to the duration of the others', () => {
  const slow = some(9, 'succeeded', 2000)
  expect(describeHarm(recentOf([...slow, ...some(1, 'failed')]), BASELINE)?.en).toMatch(/^requests take about 2 s/)
  expect(describeHarm(recentOf([...slow, ...some(2, 'failed')]), BASELINE)?.en).toBe('2 of the last 11 requests failed')
})

test('a request is overdue once it has waited longer than usual, and than the others take now', () => {
  expect(describeHarm(recentOf([], some(2, 'waiting', 900)), BASELINE)?.en).toBe('2 requests are overdue')
  const slow = some(5, 'succeeded', 2000)
  expect(describeHarm(recentOf(slow, some(4, 'waiting', 1500)), BASELINE)?.en).toMatch(/^requests take about 2 s/)
  expect(describeHarm(recentOf(slow, some(4, 'waiting', 5000)), BASELINE)?.en).toBe('4 requests are overdue')
})

test('one overdue request does not hide several failures', () => {
  const recent = recentOf([...some(30, 'succeeded'), ...some(4, 'failed')], some(1, 'waiting', 900))
  expect(describeHarm(recent, BASELINE)?.en).toBe('4 of the last 34 requests failed')
})

test('the share of the slow requests is counted until none is left', () => {
  const slow = some(2, 'succeeded', 2000)
  expect(describeSlowShare(recentOf([...some(8, 'succeeded'), ...slow]), BASELINE)).toEqual({
    en: '2 of the last 10 requests were slow',
    fr: '2 des 10 dernières requêtes ont été lentes',
  })
  expect(describeSlowShare(recentOf([...some(20, 'succeeded'), ...slow]), BASELINE)).toBeUndefined()
})

test.each([
  ['degraded', '', []],
  ['degraded', '', some(9, 'failed')],
  ['stopped', '', some(10, 'failed')],
  ['degraded', '', [...some(19, 'failed'), ...some(1, 'partial')]],
  ['stopped', '', [...some(20, 'failed'), ...some(1, 'succeeded')]],
  ['degraded', 'drop 30% on * from 0s', some(50, 'failed')],
  ['stopped', 'drop 100% on * from 0s', some(10, 'unknown')],
])('harm gives the level %s (case %#)', (level, script, ended) => {
  const faults = faultsAt(parseScript(script).interventions, NOW)
  expect(levelOfMarks(recentOf(ended).ended, { t: NOW, faults })).toBe(level)
})

test('at a high rate, twenty failures in a row are only a moment', () => {
  const { ended } = recentOf([...some(20, 'failed'), ...some(1, 'succeeded')], [], 2)
  expect(levelOfMarks(ended, { t: NOW, faults: faultsAt([], NOW) })).toBe('degraded')
})
