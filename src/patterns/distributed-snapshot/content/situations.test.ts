// The checks that every pattern's situations must pass, and the totals that these situations promise.
import { expect, test } from 'vitest'
import { testSafeguardsOff } from '../../../../tests/patterns/safeguards.ts'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { simulateSituation } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { resultIn, type SnapshotTrace } from '../protocol/trace.ts'

const getSituation = testSituations(pattern)
testSafeguardsOff(pattern)

const resultsOf = (id: string) =>
  simulateSituation<SnapshotTrace>(pattern, id).trace.flatMap((event) => resultIn(event) ?? [])

test.each([
  ['banks-keep-working', [300]],
  ['money-in-transit', [300]],
  ['polling-counts-twice', [330]],
  ['slow-channel', [300]],
  ['balances-only', [280]],
  ['late-markers', [310]],
  ['overtaken-marker', [330]],
  ['lost-marker', []],
  ['overlapping-snapshots', [300, 300]],
])('the snapshots of %s add up to %j', (id, totals) => {
  expect(resultsOf(id).map(({ total }) => total)).toEqual(totals)
})

test('under steady traffic, snapshots catch money in transit and none is wrong', () => {
  const { metrics } = getSituation('steady-traffic')
  expect(metrics.snapshots).toBeGreaterThanOrEqual(8)
  expect(metrics.recordedTransfers).toBeGreaterThan(0)
  expect(metrics.wrongSnapshots).toBe(0)
})

test('the chart shows the balances dipping while the snapshot finds all the money', () => {
  const { getSeries } = getSituation('money-in-transit')
  expect(Math.min(...getSeries('money', 'balances').values)).toBe(280)
  expect(getSeries('money', 'snapshot').values.at(-1)).toBe(300)
})
