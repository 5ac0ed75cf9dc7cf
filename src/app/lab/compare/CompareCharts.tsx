// The charts of both runs in the dock, with each pair drawn on the same axes.
import { useMemo } from 'react'
import type { Chart, ReferenceLine } from '../../../pattern-api/chart.ts'
import { frames, usePlayback } from '../../../session/playback/playback.ts'
import { ChartsBody } from '../../../view/charts/ChartsBody.tsx'
import { type ChartData, EMPTY_SERIES } from '../../../view/charts/seriesData.ts'
import { chartTexts } from '../../../view/charts/texts.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { toLocalizedText, useMessages } from '../../ui/i18n/messages.ts'
import { type ChartState, useChartStore } from '../charts/chartStore.ts'
import type { DockChartsProps } from '../charts/DockCharts.tsx'
import { useChartFocus } from '../charts/useChartFocus.ts'
import { operationsChart } from './differences.ts'
import { openChartStore, twinChartStore } from './useComparison.ts'

export function CompareCharts(props: DockChartsProps) {
  const { language } = useMessages()
  const { open: openName, twin: twinName } = useSideNames()
  const open = useChartStore(openChartStore)
  const twin = useChartStore(twinChartStore)
  useChartFocus()
  // The chart data is mutated in place, so the pairs stay valid as it grows. The `version` prop triggers the redraw.
  const { charts, runs } = useMemo(
    () => pairCharts(open, twin, twinName),
    [open.charts, open.chartData, open.shownIds, twin.charts, twin.chartData, twin.shownIds, twinName],
  )
  const names = useMemo(() => [openName, twinName], [openName, twinName])
  return (
    <ChartsBody
      {...props}
      charts={charts}
      runs={runs}
      runNames={names}
      version={open.version + twin.version}
      frontierUs={Math.min(open.frontierUs, twin.frontierUs)}
      frames={frames}
      lang={language}
      texts={chartTexts[language]}
      onSeek={usePlayback.getState().seek}
    />
  )
}

/**
 * Pairs the charts of both runs by id, in the open run's order. If only one run has a chart, the other's data is empty.
 * Leaves out `operationsChart`, which the comparison panel shows as a table, and charts that neither run shows.
 */
function pairCharts(open: ChartState, twin: ChartState, twinName: string) {
  const twinChartsById = new Map(
    twin.charts.map((chart, index) => [chart.id, { chart, data: twin.chartData[index] as ChartData }]),
  )
  const openPairs = open.charts.map((chart, index) => {
    const match = twinChartsById.get(chart.id)
    twinChartsById.delete(chart.id)
    return {
      openChart: chart,
      twinChart: match?.chart ?? chart,
      data: [open.chartData[index] as ChartData, match?.data ?? {}],
    }
  })
  const twinOnlyPairs = [...twinChartsById.values()].map(({ chart, data }) => ({
    openChart: chart,
    twinChart: chart,
    data: [{}, data],
  }))
  const shownIds = [...open.shownIds, ...twin.shownIds]
  const pairs = [...openPairs, ...twinOnlyPairs].filter(
    ({ openChart }) => openChart !== operationsChart && shownIds.includes(openChart.id),
  )
  const charts = pairs.map(({ openChart, twinChart }) => mergeCharts(openChart, twinChart, twinName))
  return {
    charts,
    runs: pairs.map(({ data }, index) => data.map((runData) => withAllSeries(charts[index] as Chart, runData))),
  }
}

/**
 * Adds to the open run's chart the series and the reference lines (`bounds`) that only the twin's chart has. The added
 * lines are labelled as the twin's.
 */
function mergeCharts(openChart: Chart, twinChart: Chart, twinName: string): Chart {
  const series = twinChart.series.filter(({ id }) => openChart.series.every((existing) => existing.id !== id))
  const bounds = twinChart.bounds ?? []
  const extraBounds = bounds.filter((bound) => !openChart.bounds?.some((existing) => isSameBound(existing, bound)))
  const labelledBounds = extraBounds.map(({ title, value }) => ({
    title: toLocalizedText(({ language }) => `${title[language]} (${twinName})`),
    value,
  }))
  return {
    ...openChart,
    series: [...openChart.series, ...series],
    bounds: [...(openChart.bounds ?? []), ...labelledBounds],
  }
}

function isSameBound(a: ReferenceLine, b: ReferenceLine): boolean {
  return a.title.en === b.title.en && a.value === b.value
}

function withAllSeries({ series }: Chart, data: ChartData): ChartData {
  return Object.fromEntries(series.map(({ id }) => [id, data[id] ?? EMPTY_SERIES]))
}
