// A chart's header: its title, then each series' swatch, name and value at the cursor.
import { Fragment, useCallback, useRef } from 'react'
import type { Chart } from '../../pattern-api/chart.ts'
import type { FrameSource } from '../frame.ts'
import { updateText } from '../updateText.ts'
import { BarLayer } from './ChartPlot.tsx'
import styles from './Charts.module.css'
import { type ChartCursor, useCursorTime } from './cursor.ts'
import { type ChartLocale, formatBucketSize, formatChartValue, formatValuesAt, type LegendRow } from './format.ts'
import type { ChartData } from './seriesData.ts'

interface ChartLegendProps extends ChartLocale {
  readonly chart: Chart
  readonly runs: readonly ChartData[]
  readonly rows: readonly LegendRow[]
  /** Changes whenever the data in `runs` does. */
  readonly version: number
  readonly frames: FrameSource
  readonly cursor: ChartCursor | null
  /** The duration of one time bucket, over which counts and percentiles are aggregated. */
  readonly bucketUs: number
}

export function ChartLegend(props: ChartLegendProps) {
  const { chart, runs, rows, version, frames, cursor, bucketUs, lang, texts } = props
  const valueElements = useRef(new Map<string, HTMLElement>())
  const anyHasData = rows.some(({ hasData }) => hasData)
  const writeValues = useCallback(
    (t: number) => {
      // Never true. Reading `version` here lets the linter accept it as a dependency.
      if (version < 0) return
      // At the playhead, count only the part of the bucket that has already been played.
      const cutoffUs = (cursor?.current() ?? null) === null ? t : undefined
      for (const [run, data] of runs.entries()) {
        formatValuesAt(chart, data, t, bucketUs, { lang, none: '–' }, cutoffUs).forEach((text, seriesIndex) => {
          const element = valueElements.current.get(`${run} ${seriesIndex}`)
          if (element) updateText(element, text)
        })
      }
    },
    // The data is mutated in place, so `version` is a dependency too.
    [chart, runs, version, bucketUs, lang, cursor],
  )
  useCursorTime(frames, cursor, writeValues)

  return (
    <span className={styles.header}>
      <span className={styles.name}>
        <span className={styles.title}>{chart.title[lang]}</span>
        {chart.kind !== 'level' && (
          <span className={styles.bucketSize}>{texts.perBucket(formatBucketSize(bucketUs, lang))}</span>
        )}
      </span>
      {/* Series without data are hidden, unless that would leave the legend empty. */}
      {rows.map(
        (row, seriesIndex) =>
          (row.hasData || !anyHasData) && (
            <span key={row.id} className={styles.legendItem}>
              {runs.map((_, run) => (
                <Fragment key={run}>
                  <SeriesSwatch
                    kind={chart.kind}
                    tone={row.tone}
                    seriesIndex={seriesIndex}
                    run={runs.length > 1 ? run : undefined}
                  />
                  {run === 0 && <span>{`${row.title[lang]} `}</span>}
                  <b
                    ref={(element) => {
                      if (element) valueElements.current.set(`${run} ${seriesIndex}`, element)
                      else valueElements.current.delete(`${run} ${seriesIndex}`)
                    }}
                  />
                </Fragment>
              ))}
            </span>
          ),
      )}
      {chart.bounds?.map(({ title, value }) => (
        <span key={title.en} className={styles.legendItem}>
          <svg className={styles.swatch} width="20" height="12" aria-hidden="true">
            <path className={styles.referenceLine} d="M0 6.5h20" />
          </svg>
          <span>{`${title[lang]} `}</span>
          <b>{formatChartValue(value, chart.unit, lang)}</b>
        </span>
      ))}
    </span>
  )
}

interface SeriesSwatchProps {
  readonly kind: Chart['kind']
  readonly tone: string
  readonly seriesIndex: number
  /** The run's index, when runs are compared. */
  readonly run?: number | undefined
}

/** A sample of the series' dash pattern or texture, so that colour is never the only cue. */
export function SeriesSwatch({ kind, tone, seriesIndex, run }: SeriesSwatchProps) {
  return (
    <svg className={styles.swatch} data-tone={tone} data-run={run} width="20" height="12" aria-hidden="true">
      {kind === 'count' ? (
        <BarLayer d="M0.5 0.5h19v11h-19z" seriesIndex={seriesIndex} />
      ) : (
        <path className={styles.line} data-series={seriesIndex} d="M0 6h20" />
      )}
    </svg>
  )
}
