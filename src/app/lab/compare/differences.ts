// Says how the twin (the second run of a comparison) differs from the open run at one instant: a figure, then a claim.
// The figure comes from the pictures if it can. Differences of a few milliseconds or messages are ignored.
import type { Reading } from '../../../drawing/reading.ts'
import type { Chart, Series } from '../../../pattern-api/chart.ts'
import { findUnmetAssumptions, type UnmetAssumptions } from '../../../pattern-api/claimLookups.ts'
import { MESSAGES_RECEIVED_CHART } from '../../../pattern-api/defaultCharts.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import type { Claim } from '../../../sim/claim.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import type { Run } from '../../../sim/run.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'
import { formatChartValue } from '../../../view/charts/format.ts'
import { type ChartData, EMPTY_SERIES, type SeriesData } from '../../../view/charts/seriesData.ts'
import { countIn, levelAt, PERCENTILES, percentilesIn } from '../../../view/charts/seriesQueries.ts'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import { differenceTexts } from './differenceTexts.ts'
import { compareClaimLists, compareViolations } from './sharedClaims.ts'

/**
 * A chart that counts operations by outcome. A comparison computes it for every pattern, in addition to the pattern's
 * own charts.
 */
export const operationsChart: Chart<null> = {
  id: 'operations',
  title: { en: 'Requests', fr: 'Requêtes' },
  kind: 'count',
  series: [
    { id: 'asked', title: { en: 'sent', fr: 'envoyées' }, tone: 'calm' },
    { id: 'ok', title: { en: 'succeeded', fr: 'réussies' }, tone: 'good' },
    // Each picture has its own meaning of “failed”, which may leave out rejections or timeouts.
    { id: 'notOk', title: { en: 'ended without success', fr: 'terminées sans succès' }, tone: 'bad' },
  ],
  start: null,
  next: (_, event, record) => {
    if (event.type === 'operation.invoked') record('asked')
    if (event.type === 'operation.completed') record(event.outcome === 'ok' ? 'ok' : 'notOk')
    return null
  },
}

/** The data about one of the two runs that a comparison needs. */
export interface SideData {
  readonly run: Run
  readonly snapshot: RunSnapshot
  readonly charts: readonly Chart[]
  /** One entry per chart in `charts`, which includes `operationsChart`. */
  readonly chartData: readonly ChartData[]
  /** The numbers on its picture. */
  readonly readings: readonly (Reading | false)[]
}

/**
 * Returns a few clauses on how the twin differs at time `t` (µs), such as "1 thread is waiting instead of 6".
 * Returns none if it does not.
 */
export function describeDifferences(
  open: SideData,
  twin: SideData,
  t: number,
  pattern: Pattern,
  m: Messages,
): string[] {
  const texts = differenceTexts[m.language]
  const violations = compareViolations(open, twin, pattern)
  const claimClause = (kind: keyof typeof texts.verdicts, claims: readonly Claim[], areOthers = false) => {
    // A design's objectives are judged over the whole run instead.
    const titles = open.run.design ? [] : claims.map(({ title }) => title[m.language])
    return titles.length > 0 ? [`${texts.claims(titles, areOthers)} ${texts.verdicts[kind](titles.length)}`] : []
  }
  const fixedWith = (unmet?: UnmetAssumptions) =>
    violations.fixed.filter((claim) => findUnmetAssumptions(twin.run, pattern, claim) === unmet)
  // At the end of the sentence, a caveat would seem to cover the guaranteed claims too.
  const fixed = (['settings', 'faults', undefined] as const)
    .filter((unmet) => fixedWith(unmet).length > 0)
    .flatMap((unmet, index) => claimClause(unmet ?? 'fixed', fixedWith(unmet), index > 0))
  const broken = claimClause('broken', violations.broken)
  if (fixed.length > 0 && broken.length > 0) return [...fixed, ...broken]
  const readings = compareReadings(open, twin, m)
  const noticeable = readings.filter((reading) => reading.isNoticeable)
  if (fixed.length > 0 || broken.length > 0) {
    // A figure that points the other way is only what the change costs, or saves.
    const figure = noticeable.find(({ isBetter }) => isBetter === fixed.length > 0)
    return [...(figure ? [figure.clause] : []), ...fixed, ...broken]
  }
  const figure =
    noticeable[0]?.clause ??
    compareLeaders(open, twin, pattern, m) ??
    compareSuccesses(open, twin, t, m) ??
    readings[0]?.clause ??
    compareCharts(open, twin, t, m)[0]
  return figure ? [figure, ...claimClause('kept', violations.kept)] : []
}

/** Lists the readings that both pictures show, with different values. */
function compareReadings(open: SideData, twin: SideData, { language }: Messages) {
  return twin.readings.flatMap((reading, index) => {
    const other = open.readings[index]
    if (!reading || !other || reading.value === other.value) return []
    return {
      clause: differenceTexts[language].insteadOf(reading.says[language], other.amount[language]),
      isBetter: reading.value > other.value === Boolean(reading.isHigherBetter),
      // A single duplicate or lost write is the point, if the other run has none.
      isNoticeable: isNoticeable(other.value, reading.value) || other.value === 0 || reading.value === 0,
    }
  })
}

/**
 * A difference is only reported if it reaches both `fraction` of the larger value and the absolute threshold for its
 * unit.
 */
const THRESHOLDS = { fraction: 0.1, '%': 10, ms: 100, count: 3 }

function isNoticeable(openValue: number, twinValue: number, unit: keyof typeof THRESHOLDS = 'count'): boolean {
  const gap = Math.abs(twinValue - openValue)
  return gap >= THRESHOLDS[unit] && gap >= THRESHOLDS.fraction * Math.max(Math.abs(openValue), Math.abs(twinValue))
}

/**
 * Returns the quoted titles of the claims that only one of the two runs makes, and that therefore cannot be compared.
 */
export function listUnsharedClaims(open: Run, twin: Run, pattern: Pattern, m: Messages): readonly string[] {
  const unshared = compareClaimLists(open, twin, pattern).filter(({ isShared }) => !isShared)
  return [...new Set(unshared.map(({ claim }) => m.compare.quoted(claim.title[m.language])))]
}

/** Counts the operations that were requested by time `t`, and their outcomes. */
export function countOperations({ charts, chartData }: SideData, t: number): Readonly<Record<string, number>> {
  const data = chartData[charts.indexOf(operationsChart)] ?? {}
  return Object.fromEntries(operationsChart.series.map(({ id }) => [id, totalAt(data[id] ?? EMPTY_SERIES, t)]))
}

/** Returns the total count up to time `t`. The range starts at -1 so that it includes events at time 0. */
function totalAt(series: SeriesData, t: number): number {
  return countIn(series, { from: -1, to: t })
}

/** One request without success is noticeable if the other run has none. One success may merely come a little later. */
function compareSuccesses(open: SideData, twin: SideData, t: number, m: Messages): string | undefined {
  const { ok: inOpen = 0, notOk: lostInOpen } = countOperations(open, t)
  const { ok: inTwin = 0, notOk: lostInTwin } = countOperations(twin, t)
  const isOneSided = (lostInOpen === 0) !== (lostInTwin === 0) && inOpen !== inTwin
  if (!isOneSided && !isNoticeable(inOpen, inTwin)) return undefined
  const { insteadOf, successes } = differenceTexts[m.language]
  return insteadOf(successes(inTwin), m.format.number(inOpen))
}

/** Describes how the leaders of the two runs differ. A leader is a live node whose state has the `leading` tone. */
function compareLeaders(open: SideData, twin: SideData, pattern: Pattern, m: Messages): string | undefined {
  const leaderStates = Object.values(pattern.roles).flatMap(({ states }) =>
    Object.keys(states).filter((state) => states[state]?.tone === 'leading'),
  )
  const [inOpen, inTwin] = [open, twin].map(({ snapshot }) =>
    Object.values(snapshot.nodes)
      .filter(({ state, status }) => isAlive(status) && leaderStates.includes(state))
      .map(({ id }) => id)
      .sort(),
  ) as [string[], string[]]
  if (inOpen.join() === inTwin.join()) return undefined
  const namesOf = (ids: readonly string[], { variant, parameters, seed }: Run) =>
    ids.map(nodeNamer(pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed), m.language))
  const texts = differenceTexts[m.language]
  if (inTwin.length === 0) return texts.noLeader
  if (inOpen.length === 0) return texts.onlyLeaders(inTwin)
  return texts.insteadOf(texts.leaders(namesOf(inTwin, twin.run)), m.format.list(namesOf(inOpen, open.run)))
}

/** Each chart gives at most one clause, about the series that differs most. */
function compareCharts(open: SideData, twin: SideData, t: number, m: Messages): readonly string[] {
  const { insteadOf, measures } = differenceTexts[m.language]
  return open.charts.flatMap((chart, index) => {
    const twinIndex = twin.charts.findIndex(({ id }) => id === chart.id)
    if (chart === operationsChart || chart.id === MESSAGES_RECEIVED_CHART || twinIndex < 0) return []
    const sides = [open.chartData[index], twin.chartData[twinIndex]]
    const values = chart.series.flatMap((series) => {
      const [inOpen, inTwin] = sides.map((data) => MEASURES[chart.kind](data?.[series.id] ?? EMPTY_SERIES, t))
      return inOpen == null || inTwin == null ? [] : { series, inOpen, inTwin, gap: Math.abs(inTwin - inOpen) }
    })
    const [largest] = values.sort((a, b) => b.gap - a.gap)
    if (!largest || !isNoticeable(largest.inOpen, largest.inTwin, chart.unit)) return []
    const format = (value: number) => formatChartValue(value, chart.unit, m.language)
    const clause = measures[chart.kind](seriesName(chart, largest.series, m), format(largest.inTwin))
    return insteadOf(clause, format(largest.inOpen))
  })
}

/** Reduces a series to one number at time `t`. */
const MEASURES: Readonly<Record<Chart['kind'], (series: SeriesData, t: number) => number | null>> = {
  count: totalAt,
  level: levelAt,
  spread: (series, t) => percentilesIn(series, { from: -1, to: t })?.[PERCENTILES.indexOf(95)] ?? null,
}

function seriesName({ title, series }: Chart, selected: Series, m: Messages): string {
  const name = title[m.language]
  return series.length === 1
    ? m.compare.quoted(name)
    : differenceTexts[m.language].series(name, selected.title[m.language])
}
