import type { Chart } from '../../../../pattern-api/chart.ts'
import { BYTE_ORDER_MARK, formatCsvLine } from '../../../../runs/files/csvLine.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { createChartRecorder } from '../../../../view/charts/chartRecorder.ts'
import { legendRowsOf } from '../../../../view/charts/format.ts'
import type { ChartData } from '../../../../view/charts/seriesData.ts'
import { valuesAt } from '../../../../view/charts/seriesQueries.ts'
import { roundDurationFor } from '../../../../view/timeline/timeScale.ts'

/** Limits the table to a size that a spreadsheet can plot quickly. */
const MAX_ROWS = 1000
/** The number of trace events to process before the caller gets a chance to pause. */
const BATCH_SIZE = 1000

/** Returns the length of the time interval that each row covers, in µs. */
export function rowIntervalUs(untilUs: number): number {
  // Reuses the timeline's choice of round durations, with one row in place of each pixel.
  return roundDurationFor({ from: 0, span: Math.max(untilUs, 1), width: MAX_ROWS }, 1)
}

/**
 * Yields a header, then one row per time interval. An event exactly at the end of an interval belongs to that interval.
 * Gauges (`level` charts) are sampled at the end of the interval, while counts and percentiles cover all of it. Cells
 * without data are empty, and times are in ms.
 */
export function* chartsToCsv(
  trace: Iterable<TraceEvent>,
  charts: readonly Chart[],
  untilUs: number,
  lang: 'en' | 'fr',
): Generator<string> {
  const chartData = yield* computeChartData(trace, charts)
  yield BYTE_ORDER_MARK
  const titles = charts.flatMap((chart, index) => headings(chart, chartData[index] as ChartData, lang))
  yield formatCsvLine([FROM_HEADING[lang], TO_HEADING[lang], ...titles], lang)
  const intervalUs = rowIntervalUs(untilUs)
  for (let from = 0; from < untilUs; from += intervalUs) {
    const to = Math.min(from + intervalUs, untilUs)
    const values = charts.flatMap((chart, index) => valuesAt(chart, chartData[index] as ChartData, to, intervalUs))
    yield formatCsvLine([from / US_PER_MS, to / US_PER_MS, ...values], lang)
  }
}

const FROM_HEADING = { en: 'from (ms)', fr: 'de (ms)' }
const TO_HEADING = { en: 'to (ms)', fr: 'à (ms)' }

/** Computes the chart data in batches. The empty strings that it yields let the caller pause between them. */
function* computeChartData(
  trace: Iterable<TraceEvent>,
  charts: readonly Chart[],
): Generator<string, readonly ChartData[]> {
  const recorder = createChartRecorder(charts)
  const buffer = createTraceBuffer()
  let batch: TraceEvent[] = []
  const flush = () => {
    buffer.append(batch)
    recorder.advance(buffer, batch.length)
    buffer.evictBefore(buffer.length)
    batch = []
  }
  for (const event of trace) {
    batch.push(event)
    if (batch.length < BATCH_SIZE) continue
    flush()
    yield ''
  }
  flush()
  return recorder.data
}

function headings(chart: Chart, chartData: ChartData, lang: 'en' | 'fr'): string[] {
  const unit = chart.unit === undefined ? '' : ` (${chart.unit})`
  const title = chart.title[lang]
  return legendRowsOf(chart, [chartData]).map((row) => {
    const rowTitle = row.title[lang]
    return `${rowTitle === title ? title : `${title} – ${rowTitle}`}${unit}`
  })
}
