// The sentence above two compared runs.
import { describe, expect, test } from 'vitest'
import { countReading } from '../../../drawing/reading.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { defaultRun, situationRun, stepRun } from '../../../pattern-api/initialRuns.ts'
import { findStory } from '../../../pattern-api/prediction.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import breaker from '../../../patterns/circuit-breaker/pattern.ts'
import models from '../../../patterns/consistency-models/pattern.ts'
import store from '../../../patterns/quorum-store/pattern.ts'
import { twinOf } from '../../../runs/comparison.ts'
import { createRecording } from '../../../sim/replay/recording.ts'
import { createTraceBuffer } from '../../../sim/replay/traceBuffer.ts'
import type { Run } from '../../../sim/run.ts'
import { createSimulation } from '../../../sim/simulation.ts'
import { createChartRecorder } from '../../../view/charts/chartRecorder.ts'
import { comparedFieldsOf, describeTwin, nameSides } from '../../display/narration/comparedFields.ts'
import { en, fr } from '../../ui/i18n/allTexts.ts'
import { describeDifferences, listUnsharedClaims, operationsChart, type SideData } from './differences.ts'

const situation = breaker.situations.find(({ id }) => id === 'cascade-stopped')
const withoutBreaker = { parameters: { breaker: false } }

function simulateSide(run: Run, pattern: Pattern) {
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const simulation = createSimulation(run, pattern, settings)
  simulation.advance(run.until)
  const recording = createRecording(pattern.topology(settings, run.variant, run.seed).nodes.map(({ id }) => id))
  recording.append(0, [...simulation.trace])
  const charts = [...pattern.charts(settings, run.variant), operationsChart]
  const recorder = createChartRecorder(charts)
  recorder.advance(createTraceBuffer([...simulation.trace]), simulation.trace.length)
  return (t: number): SideData => ({
    run,
    snapshot: recording.snapshotAt(t),
    charts,
    chartData: recorder.data,
    readings: [],
  })
}

describe('with a twin that has no circuit breaker', () => {
  const run = situationRun(breaker, situation as NonNullable<typeof situation>)
  const twin = twinOf(run, withoutBreaker, breaker)
  const openSide = simulateSide(run, breaker)
  const twinSide = simulateSide(twin, breaker)
  const differences = (t: number, m: typeof en) => describeDifferences(openSide(t), twinSide(t), t, breaker, m)

  test('reports no difference at the start', () => {
    expect(differences(0, en)).toEqual([])
  })

  const withThreads = (side: SideData, count: number): SideData => ({
    ...side,
    readings: [
      countReading(count, {
        en: ['thread is waiting', 'threads are waiting'],
        fr: ['thread attend', 'threads attendent'],
      }),
    ],
  })
  const [guarded, unguarded] = [openSide(run.until), twinSide(run.until)]
  const atEnd = (open: SideData, other: SideData, m = en) => describeDifferences(open, other, run.until, breaker, m)

  test('leads with the figure that the change improves, then names the claim', () => {
    const sides = [withThreads(unguarded, 6), withThreads(guarded, 1)] as const
    expect(atEnd(...sides)).toEqual([
      '1 thread is waiting instead of 6',
      '“Protection of the failing service” is no longer violated',
    ])
    expect(atEnd(...sides, fr)).toEqual([
      '1 thread attend au lieu de 6',
      'la propriété «\u202fProtection du service défaillant\u202f» n’est plus violée',
    ])
  })

  test('does not lead with a figure that points the other way', () => {
    expect(atEnd(withThreads(unguarded, 1), withThreads(guarded, 6))).toEqual([
      '“Protection of the failing service” is no longer violated',
    ])
    expect(atEnd(withThreads(guarded, 6), withThreads(unguarded, 1))).toEqual([
      '“Protection of the failing service” is violated',
    ])
  })

  test('says that a claim is still violated when only a figure improves', () => {
    expect(atEnd(withThreads(unguarded, 9), withThreads(unguarded, 2))).toEqual([
      '2 threads are waiting instead of 9',
      '“Protection of the failing service” is still violated',
    ])
  })

  test('names the runs by what differs, and tells equal ones apart', () => {
    expect(nameSides(run, twin, withoutBreaker, breaker, en)).toEqual({
      open: 'Circuit breaker: on',
      twin: 'Circuit breaker: off',
    })
    expect(nameSides(twin, twin, withoutBreaker, breaker, en).twin).toBe('Circuit breaker: off (2)')
  })

  test('describes the settings of the twin', () => {
    const fields = comparedFieldsOf({ parameters: { breaker: false, threadPool: 5 } }, breaker)
    const twinRun = twinOf(run, { parameters: { breaker: false, threadPool: 5 } }, breaker)
    expect(describeTwin(twinRun, fields, breaker, en)).toBe(
      'without “Circuit breaker” and with “Client thread pool size: 5”',
    )
    expect(describeTwin(twinRun, fields, breaker, fr)).toBe(
      'sans «\u202fDisjoncteur\u202f» et avec «\u202fTaille du pool de threads\u202f: 5\u202f»',
    )
  })
})

describe('with a twin that has a larger read quorum', () => {
  const situation = store.situations.find(({ id }) => id === 'stale-reads')
  const run = situationRun(store, situation as NonNullable<typeof situation>)
  const comparison = { parameters: { R: 2 } }
  const twin = twinOf(run, comparison, store)
  const openSide = simulateSide(run, store)(run.until)
  const twinSide = simulateSide(twin, store)(run.until)

  test('falls back on a chart if the pictures have no figure that differs', () => {
    const [chart] = describeDifferences(openSide, twinSide, run.until, store, en)
    expect(chart).toMatch(/^“Stale reads so far” is at \d\d(\.\d)?% instead of \d\d(\.\d)?%$/)
  })

  test('ignores differences of a few milliseconds or operations', () => {
    const latency = store
      .charts(resolveSettings(store, 'cassandra', {}), 'cassandra')
      .find(({ unit }) => unit === 'ms') as SideData['charts'][number]
    const sideWith = (ms: number, ok: number): SideData => ({
      ...openSide,
      charts: [latency, operationsChart],
      chartData: [
        Object.fromEntries(latency.series.map(({ id }) => [id, { times: [0], values: [ms], slopes: [0] }])),
        { ok: { times: [0], values: [ok], slopes: [0] }, asked: { times: [0], values: [40], slopes: [0] } },
      ],
    })
    expect(describeDifferences(sideWith(20, 35), sideWith(22, 36), run.until, store, en)).toEqual([])
    expect(describeDifferences(sideWith(20, 35), sideWith(420, 12), run.until, store, en)[0]).toBe(
      '12 requests have succeeded instead of 35',
    )
  })

  test("omits the part of a parameter's title that follows its colon", () => {
    const fields = comparedFieldsOf(comparison, store)
    expect(describeTwin(twin, fields, store, en)).toBe('with “R: 2”')
    expect(describeTwin(twin, fields, store, fr)).toBe('avec «\u202fR\u202f: 2\u202f»')
  })
})

test('counts apart the claims that the twin guarantees, and those that it only does not violate', () => {
  const run = stepRun(models, findStory(models, 'one-chat-three-judges') as Walkthrough, 0)
  const atEnd = (version: Run) => simulateSide(version, models)(run.until)
  const compareWith = (variant: string, m = en) =>
    describeDifferences(atEnd(run), atEnd(twinOf(run, { variant, parameters: {} }, models)), run.until, models, m)
  expect(compareWith('strong')).toEqual(['4 claims are no longer violated'])
  expect(compareWith('causal')).toEqual([
    '2 claims are no longer violated, though they are not guaranteed with these settings',
    '“Causal consistency” is no longer violated',
  ])
  expect(compareWith('causal', fr)[0]).toBe('2 propriétés ne sont plus violées, sans être garanties avec ces réglages')
})

test('lists the claims that only one of the variants makes', () => {
  const run = defaultRun(store, 'cassandra')
  expect(listUnsharedClaims(run, twinOf(run, { variant: 'dynamo', parameters: {} }, store), store, en)).toEqual([
    '“Linearizability”',
  ])
  expect(listUnsharedClaims(run, run, store, en)).toEqual([])
})
