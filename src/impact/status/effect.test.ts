import { expect, test } from 'vitest'
import type { Mark, Present } from '../../pattern-api/status.ts'
import { READS, WRITES } from '../../pattern-parts/status/requestKinds.ts'
import { faultsAt } from '../../sim/interventions/activeFaults.ts'
import { parseScript } from '../../sim/interventions/syntax/parse.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { describeHarm } from './effect.ts'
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
    countWaiting: (test = () => true) => waiting.filter(({ kind, duration }) => test(kind, duration)).length,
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
  ['there is no baseline', recentOf(some(5, 'succeeded', 5000), some(3, 'waiting', 9000)), NO_BASELINE],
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

test.each([
  ['degraded', '', recentOf([...some(2, 'failed'), ...some(1, 'succeeded')])],
  [null, '', recentOf(some(9, 'failed'))],
  [null, '', recentOf(some(3, 'succeeded', 900), some(12, 'waiting'))],
  ['degraded', 'drop 30% on * from 0s', recentOf(some(3, 'succeeded', 900), some(12, 'waiting'))],
  [null, 'drop 30% on * from 0s', recentOf([], some(12, 'waiting'))],
  ['stopped', '', recentOf(some(10, 'failed'))],
  // At a high rate, ten failures in a row are only a moment.
  ['degraded', '', recentOf([...some(10, 'failed'), ...some(1, 'succeeded')], [], 2)],
  ['degraded', 'drop 30% on * from 0s', recentOf(some(9, 'failed'))],
  [null, 'drop 30% on * from 0s', recentOf(some(10, 'failed'))],
])('harm gives the level %s (case %#)', (level, script, recent) => {
  const present = { t: NOW, faults: faultsAt(parseScript(script).interventions, NOW) } as Present
  expect(levelOfMarks(recent, present)).toBe(level)
})
