// The test suite that every pattern runs from its situations.test.ts. It simulates each situation once, for both the
// common checks and the pattern's own tests. It also plays the walkthroughs and solves the challenges.

import { describe, expect, test } from 'vitest'
import { lastWritten } from '../../src/app/display/narration/describeRecords.ts'
import type { Chart } from '../../src/pattern-api/chart.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import type { Role } from '../../src/pattern-api/role.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import {
  type RunResult,
  type RunSpec,
  simulateSituation,
  simulateSpec,
} from '../../src/pattern-parts/testing/simulate.ts'
import { checkRun } from '../../src/runs/reading/checkRun.ts'
import { assumptionsHold } from '../../src/sim/assumptions.ts'
import { mergeCoverage } from '../../src/sim/coverage.ts'
import type { Intervention } from '../../src/sim/intervention.ts'
import { parseScript } from '../../src/sim/interventions/syntax/parse.ts'
import { activeStates, inferTransitions, stimulusOf } from '../../src/sim/machine/inferTransitions.ts'
import { createTraceBuffer } from '../../src/sim/replay/traceBuffer.ts'
import type { Run } from '../../src/sim/run.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'
import { createChartRecorder } from '../../src/view/charts/chartRecorder.ts'
import { findTakenArrows } from '../../src/view/statechart/arrows.ts'
import { testPins } from '../compat/pins.ts'
import { testCrossCheck } from '../crosscheck/testCrossCheck.ts'
import { testRecovery } from '../recovery/testRecovery.ts'
import { testStatuses } from '../status/testStatuses.ts'
import { sample } from '../tools/level.ts'
import { testChallenges } from './challenges.ts'
import { findCoverageProblems, findMissedTargets, testCoverageOf } from './coverage.ts'
import { findDrawingProblems, SIDEWAYS_VIEWS, VIEWS } from './drawings.ts'
import { testExplanations } from './explanations.ts'
import { extremeRunsOf, samplesOfRun } from './extremes.ts'
import { testFigures } from './figures.ts'
import { findGrammarFaults } from './grammar.ts'
import { testHarms } from './harms.ts'
import { testImpacts } from './impacts.ts'
import { findInstanceProblems } from './instances.ts'
import { loadPicture, toRecordedRun } from './pictures.ts'
import { chartWith, findRuledOutTaken, wholeCoverage } from './ruledOut.ts'
import { type PictureSample, samplesAt } from './sample.ts'
import { findUnstyledMessages } from './shape/roles.ts'
import { testShowMe } from './showMe.ts'
import { testWalkthroughs } from './walkthroughs.ts'
import { testYourTurn } from './yourTurn.ts'

type SeriesByChart = ReturnType<typeof createChartRecorder>['data']

/** The data points of one chart series. */
export type ChartSeries = SeriesByChart[number][string]

interface ChartedResult extends RunResult {
  readonly charts: readonly Chart[]
  getSeries(chartId: string, seriesId: string): ChartSeries
}

/**
 * Registers the tests common to all patterns. Returns a function that looks up a simulated situation by id, for the
 * pattern's own tests.
 */
export function testSituations(pattern: Pattern): (id: string) => ChartedResult {
  const getSituation = (id: string) => withCharts(pattern, simulateSituation(pattern, id))

  describe('every situation', () => {
    test.each(pattern.situations.map(({ id }) => id))(
      '%s: guaranteed claims hold, and every message, disk and state change is declared',
      (id) => {
        const result = getSituation(id)
        expect(result.trace.find(({ type }) => type === 'limit')).toBeUndefined()
        expect(findGuaranteeViolations(pattern, result)).toEqual([])
        expect(findUnstyledMessages(pattern, result)).toEqual([])
        expect(findUndeclaredDisks(pattern, result), 'Set `usesDisk` on these roles.').toEqual([])
        expect(findUnexplainedStateChanges(pattern, result)).toEqual([])
        expect(findRuledOutTaken(pattern, result)).toEqual([])
        expect(findInstanceProblems(result)).toEqual([])
        expect(findUndeclaredNearMisses(pattern, result)).toEqual([])
      },
    )

    test('the captions of the first situation put names into grammatical sentences', () => {
      const [first] = pattern.situations
      expect(first && findGrammarFaults(allCaptionsOf(pattern, getSituation(first.id)))).toEqual([])
    })

    const viewsBySituation = pattern.situations.map(({ id }, index) => [id, sampleViews(index)] as const)
    test.each(viewsBySituation)('%s: the picture is legible', { tags: 'long' }, async (id, views) => {
      const picture = await loadPicture(pattern.card.id)
      if (picture) expect(findDrawingProblems(picture, pictureSamplesOf(pattern, getSituation(id)), views)).toEqual([])
    })

    test.each(extremeRunsOf(pattern))('the picture stays tidy with $label', { tags: 'long' }, async (spec) => {
      const picture = await loadPicture(pattern.card.id)
      if (picture) expect(findDrawingProblems(picture, samplesOfRun(pattern, spec), sampleViews(0))).toEqual([])
    })

    test.each(pattern.claims.map(({ id, counterexample }) => [id, counterexample]))(
      'claim %s is violated in situation %s, which breaks its assumptions or turns off a safeguard',
      (id, counterexample) => expectViolated(pattern, getSituation(counterexample), id),
    )

    test.each([...new Set(pattern.claims.map(({ counterexample }) => counterexample))])(
      '%s: the charts are the same whether computed in one pass, incrementally or across a fork',
      (id) => expectIncrementalCharts(getSituation(id)),
    )
  })

  if (Object.values(pattern.roles).some(({ losesDisk }) => losesDisk))
    test('the caption of a lost disk is not replaced by that of its crash', () => expectDiskLossCaptioned(pattern))
  test.each(pattern.variants.map(({ id }) => id))('%s: every role restarts from a corrupted disk', (variant) =>
    expectRestartsWithCorruptDisk(pattern, variant),
  )
  test.each(pattern.variants.map(({ id }) => id))(
    '%s: no liveness claim is reported as held while all servers are down',
    (variant) => expect(findLivenessClaimsHeldWhileDown(pattern, variant)).toEqual([]),
  )
  test('every transition is taken or listed in `unreached`', () => expectTransitionsCovered(pattern))
  testPins(pattern)
  testExplanations(pattern)
  testStatuses(pattern)
  testImpacts(pattern)
  testYourTurn(pattern)
  testShowMe(pattern)
  testHarms(pattern)
  testCrossCheck(pattern)
  testRecovery(pattern)
  testWalkthroughs(pattern)
  testFigures(pattern)
  testChallenges(pattern)
  return getSituation
}

function expectDiskLossCaptioned(pattern: Pattern): void {
  const { settings, run } = simulateSpec(pattern, { untilMs: 1 })
  const { nodes } = pattern.topology(settings, run.variant, run.seed)
  for (const { id } of nodes.filter(({ role, member }) => pattern.roles[role]?.losesDisk && member !== 'away')) {
    const result = simulateSpec(pattern, {
      interventions: [`disk lose ${id} at 2s`, `crash ${id} at 2s`],
      untilMs: 2000,
    })
    const crash = result.trace.findIndex(({ type }) => type === 'node.crashed')
    expect(allCaptionsOf(pattern, { ...result, trace: result.trace.slice(0, crash + 1) }).at(-1)?.en, id).toMatch(
      /disk.* is wiped/,
    )
  }
}

function findUndeclaredDisks({ roles, topology }: Pattern, { trace, settings, run }: RunResult): string[] {
  const writers = new Set(trace.filter((event) => event.type === 'disk.written').map(({ node }) => node))
  const { nodes } = topology(settings, run.variant, run.seed)
  return nodes.filter(({ id, role }) => writers.has(id) && !roles[role]?.usesDisk).map(({ role }) => role)
}

/** Returns the claims that have `hasNoNearMisses`, although a caption explains them while they still hold. */
function findUndeclaredNearMisses(pattern: Pattern, { trace, settings, run }: RunResult): string[] {
  const holding = new Set(pattern.claims.filter(({ hasNoNearMisses }) => hasNoNearMisses).map(({ id }) => id))
  if (holding.size === 0) return []
  const { start, next } = pattern.captions(settings, run.variant)
  const found: string[] = []
  let state = start
  for (const [id, event] of trace.entries()) {
    if (event.type === 'claim.violated') holding.delete(event.claim)
    state = next(state, event, ({ explains = [] }) => found.push(...explains.filter((claim) => holding.has(claim))), id)
  }
  return found
}

function allCaptionsOf(pattern: Pattern, { trace, settings, run }: RunResult): LocalizedText[] {
  const { start, next } = pattern.captions(settings, run.variant)
  const captions: LocalizedText[] = []
  let state = start
  for (const [id, event] of trace.entries()) state = next(state, event, ({ says }) => captions.push(says), id)
  return captions
}

export function simulateWithCharts(pattern: Pattern, spec: RunSpec): ChartedResult {
  return withCharts(pattern, simulateSpec(pattern, spec))
}

/** Adds the charts to a result. Their data is computed from the trace on first use. */
function withCharts(pattern: Pattern, result: RunResult): ChartedResult {
  const charts = pattern.charts(result.settings, result.run.variant)
  let seriesData: SeriesByChart | null = null
  const getSeries = (chartId: string, seriesId: string) => {
    seriesData ??= foldCharts(charts, result.trace)
    const data = seriesData[charts.findIndex(({ id }) => id === chartId)]?.[seriesId]
    if (!data) throw new Error(`there is no chart ${chartId} with a series ${seriesId}`)
    return data
  }
  return { ...result, charts, getSeries }
}

/** The points at which the picture is checked, as fractions of the run's duration. */
const SAMPLE_FRACTIONS = [0.1, 0.3, 0.6, 1]

const sampleViews = (turn: number) => [...sample(VIEWS, 1, turn), ...sample(SIDEWAYS_VIEWS, 1, turn)]

function pictureSamplesOf(pattern: Pattern, result: RunResult): PictureSample[] {
  return samplesAt(toRecordedRun(pattern, result), SAMPLE_FRACTIONS)
}

function foldCharts(charts: readonly Chart[], trace: readonly TraceEvent[]): SeriesByChart {
  const recorder = createChartRecorder(charts)
  expect(recorder.advance(createTraceBuffer(trace), Number.POSITIVE_INFINITY)).toBe(true)
  return recorder.data
}

/**
 * Checks transition coverage over the situations and the targeted runs in coverage.ts. The targeted runs reach states
 * that no situation does, so their claims are checked as well.
 */
function expectTransitionsCovered(pattern: Pattern): void {
  const file = `src/patterns/${pattern.card.id}/content/coverage.ts`
  const declared = testCoverageOf(pattern.card.id)
  const targeted = (declared.runs ?? []).map((run, index) => {
    const result = simulateSpec(pattern, run)
    const problems = [
      ...checkRun(result.run, pattern).map(({ why }) => why.en),
      ...result.trace.filter(({ type }) => type === 'limit'),
      ...findGuaranteeViolations(pattern, result).map((claim) => `${claim} is violated although its assumptions hold.`),
      ...findRuledOutTaken(pattern, result),
      ...findInstanceProblems(result),
      ...findMissedTargets(pattern, run.reaches ?? {}, wholeCoverage(pattern, result)),
    ]
    expect.soft(problems, `${file}, run ${index + 1}`).toEqual([])
    return result
  })
  const results = [...pattern.situations.map(({ id }) => simulateSituation(pattern, id)), ...targeted]
  const coverage = results.map((result) => wholeCoverage(pattern, result)).reduce(mergeCoverage, {})
  const where = `${file} (export const coverage: TestCoverage = { runs, unreached })`
  expect(findCoverageProblems(pattern, declared, coverage), where).toEqual([])
}

/** Returns the claims that were violated although their assumptions held and all safeguards were on. */
function findGuaranteeViolations(pattern: Pattern, { run, settings, verdicts }: RunResult): string[] {
  if (hasSafeguardOff(pattern, run)) return []
  const claims = pattern.claims.filter((claim) => assumptionsHold(run, claim, settings))
  return claims.map(({ id }) => id).filter((id) => verdicts[id] === 'violated')
}

function hasSafeguardOff({ parameters }: Pattern, run: Run): boolean {
  return parameters.some(
    ({ id, safeguard, default: defaultValue }) =>
      safeguard && id in run.parameters && run.parameters[id] !== defaultValue,
  )
}

/** Returns the state changes that light no arrow out of the state that was left, which the inspector could not explain. */
function findUnexplainedStateChanges(pattern: Pattern, { run, settings, trace }: RunResult): string[] {
  const { nodes } = pattern.topology(settings, run.variant, run.seed)
  const charts = new Map(
    nodes.flatMap(({ id, role }) => {
      const chart = chartWith(pattern.roles[role] as Role, settings, run)
      return chart ? [[id, chart]] : []
    }),
  )
  const problems = new Set<string>()
  const seen = new Set<string>()
  for (const event of trace) {
    if (event.type !== 'node.state') continue
    const chart = charts.get(event.node)
    if (!chart) continue
    const trigger = stimulusOf(trace[event.cause ?? -1])
    const change = `${chart.id}: ${event.previous} → ${event.state} on ${trigger?.kind} ${trigger?.name}`
    if (seen.has(change)) continue
    seen.add(change)
    if (activeStates(chart, event.state).size === 0) problems.add(`${event.state} is not a state of ${chart.id}`)
    // No transition is involved when a node starts, restarts or joins.
    if (event.previous === null || event.previous === 'crashed' || event.previous === 'away') continue
    const { triggered, eventless } = inferTransitions(chart, event.previous, event.state, trigger)
    const left = activeStates(chart, event.previous)
    const arrows = findTakenArrows(chart, [...triggered, ...eventless], left)
    if (!arrows.some(({ source }) => left.has(source))) problems.add(change)
  }
  return [...problems]
}

function expectViolated(pattern: Pattern, { run, settings, trace, verdicts }: RunResult, id: string): void {
  expect(verdicts[id]).toBe('violated')
  const evidence = trace.flatMap((event) =>
    event.type === 'claim.violated' && event.claim === id ? event.evidence : [],
  )
  expect(evidence).not.toEqual([])
  expect(findUnwordedRecords(pattern, trace, evidence), 'Add `describeRecord` to the pattern.').toEqual([])
  expect(
    findUnwordedChanges(pattern, { trace, run, settings }, evidence),
    'Add `describeChange` to the pattern.',
  ).toEqual([])
  const claim = pattern.claims.find((candidate) => candidate.id === id)
  if (!hasSafeguardOff(pattern, run)) expect(claim && assumptionsHold(run, claim, settings)).toBe(false)
}

/** Returns the changes that the evidence cites, and that would be shown as a list of raw fields. */
function findUnwordedChanges(
  pattern: Pattern,
  { trace, run, settings }: Pick<RunResult, 'trace' | 'run' | 'settings'>,
  evidence: readonly number[],
): TraceEvent[] {
  const topology = pattern.topology(settings, run.variant, run.seed)
  return evidence.flatMap((id) => {
    const event = trace[id]
    return event?.type === 'node.context' && !pattern.describeChange?.(event.changes, topology) ? [event] : []
  })
}

/** Returns the keys of the records that the evidence cites, but that the pattern cannot put into words. */
function findUnwordedRecords(pattern: Pattern, trace: readonly TraceEvent[], evidence: readonly number[]): string[] {
  return evidence.flatMap((id) => {
    const event = trace[id]
    if (event?.type !== 'disk.written' && event?.type !== 'disk.synced') return []
    const keys = 'key' in event ? [event.key] : event.keys
    return keys.some((key) => pattern.describeRecord?.(key, lastWritten(trace, id, event.node, key) ?? null))
      ? []
      : keys
  })
}

/**
 * Checks that the chart data is the same when it is computed incrementally, as the page does, and is still correct
 * after a fork in the middle of the trace.
 */
function expectIncrementalCharts({ charts, trace }: ChartedResult): void {
  const expected = foldCharts(charts, trace)
  // Every value must be finite or NaN, which marks a gap in a series.
  for (const seriesData of expected)
    for (const { values } of Object.values(seriesData))
      expect(values.every((value) => Number.isFinite(value) || Number.isNaN(value))).toBe(true)
  expect(Object.values(expected[0] ?? {}).some(({ times }) => times.length > 0)).toBe(true)

  const recorder = createChartRecorder(charts)
  const buffer = createTraceBuffer(trace)
  // The batch size is arbitrary. It only needs to split the trace into many batches.
  while (!recorder.advance(buffer, 97)) {}
  expect(recorder.data).toEqual(expected)
  const half = Math.floor(trace.length / 2)
  // Simulate a fork: the events after it are copies, since a new branch produces new event objects.
  const branch = [...trace.slice(0, half), ...trace.slice(half, half + 10).map((event) => ({ ...event }))]
  buffer.truncate(half)
  buffer.append(branch.slice(half))
  recorder.advance(buffer, Number.POSITIVE_INFINITY)
  expect(recorder.data).toEqual(foldCharts(charts, branch))
}

/**
 * Permanently crashes every node except the clients, and returns the liveness claims that are still reported as held.
 */
function findLivenessClaimsHeldWhileDown(pattern: Pattern, variant: string): string[] {
  const settings = resolveSettings(pattern, variant, {})
  const run = defaultRun(pattern, variant)
  const { nodes } = pattern.topology(settings, variant, run.seed)
  const interventions = nodes
    .filter(({ role }) => role !== 'client')
    .map(({ id }): Intervention => ({ kind: 'crash', node: id, at: Math.round(run.until / 4) }))
  const simulation = createSimulation({ ...run, interventions }, pattern, settings)
  simulation.advance(run.until)
  const livenessIds = pattern.claims.filter(({ kind }) => kind === 'liveness').map(({ id }) => id)
  return simulation
    .verdicts()
    .filter(({ id, verdict, untested }) => livenessIds.includes(id) && verdict === 'held' && !untested)
    .map(({ id }) => id)
}

/** Crashes one node of each role twice, with more corrupted records each time, and expects it to restart. */
function expectRestartsWithCorruptDisk(pattern: Pattern, variant: string): void {
  const { nodes } = pattern.topology(resolveSettings(pattern, variant, {}), variant, 1)
  const onePerRole = Object.keys(pattern.roles).flatMap((role) => nodes.find((node) => node.role === role) ?? [])
  const lines = onePerRole.flatMap(({ id }, index) => {
    const ms = 1000 + index * 200
    return [
      `disk corrupt ${id} at ${ms}ms`,
      `crash ${id} at ${ms + 50}ms`,
      `restart ${id} at ${ms + 150}ms`,
      `disk corrupt ${id} at ${ms + 2000}ms`,
      `disk corrupt ${id} at ${ms + 2001}ms`,
      `crash ${id} at ${ms + 2050}ms`,
      `restart ${id} at ${ms + 2150}ms`,
    ]
  })
  const { interventions } = parseScript(lines.join('\n'))
  expect(interventions).toHaveLength(lines.length)
  const run = { ...defaultRun(pattern, variant), until: 5 * US_PER_S, interventions }
  const { trace, advance } = createSimulation(run, pattern, resolveSettings(pattern, variant, {}))
  advance(run.until)
  expect(trace.find(({ type }) => type === 'limit')).toBeUndefined()
  expect(trace.filter(({ type }) => type === 'node.restarted')).toHaveLength(2 * onePerRole.length)
}
