// The main area of the timeline when it shows charts. The charts are stacked on the timeline's time axis and scroll
// when they do not fit. They share one cursor, which follows the pointer or keyboard, and otherwise the playhead.
import { type CSSProperties, type PointerEvent, useEffect, useRef, useState } from 'react'
import type { Chart } from '../../pattern-api/chart.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import { formatInstant } from '../../text/axisTime.ts'
import type { FrameSource } from '../frame.ts'
import type { Plot } from '../timeline/body.ts'
import { timeAt, xOf } from '../timeline/timeScale.ts'
import { SeriesSwatch } from './ChartLegend.tsx'
import styles from './Charts.module.css'
import { type ChartCursor, createChartCursor } from './cursor.ts'
import type { ChartLocale } from './format.ts'
import type { ChartData } from './seriesData.ts'
import { TimeChart } from './TimeChart.tsx'

interface ChartsBodyProps extends ChartLocale {
  readonly plot: Plot
  readonly charts: readonly Chart[]
  /** For each chart, the data of each run. */
  readonly runs: readonly (readonly ChartData[])[]
  /** The names of the runs, when runs are compared. */
  readonly runNames?: readonly string[]
  /** The time up to which the data has been computed. */
  readonly frontierUs: number
  /** Changes whenever the data in `runs` does. */
  readonly version: number
  readonly gutter: number
  readonly interventions: readonly Intervention[]
  readonly frames: FrameSource
  readonly onSeek: (t: number) => void
}

const NO_RUN_NAMES: readonly string[] = []

/** These sizes must match Charts.module.css. */
const RUN_LEGEND_PX = 22
const MIN_CHART_PX = 60
const GAP_PX = 2

/** Returns the minimum chart height in px that makes a whole number of charts fill the visible area. */
function minChartHeight(chartCount: number, hasRunLegend: boolean, height: number): number {
  const available = height - (hasRunLegend ? RUN_LEGEND_PX + GAP_PX : 0) + GAP_PX
  const fittingCount = Math.floor(available / (MIN_CHART_PX + GAP_PX))
  return fittingCount < 1 || fittingCount >= chartCount ? MIN_CHART_PX : Math.floor(available / fittingCount) - GAP_PX
}

export function ChartsBody({
  charts,
  runs,
  runNames = NO_RUN_NAMES,
  plot,
  gutter,
  interventions,
  ...rest
}: ChartsBodyProps) {
  const { scale, height, isScrubbing } = plot
  const [cursor] = useState(createChartCursor)
  const root = useRef<HTMLDivElement>(null)
  const faultTimes = interventions.filter(isFault).map(startTime)
  const minHeight = minChartHeight(charts.length, runNames.length > 1, height)

  function moveCursor(event: PointerEvent) {
    const x = event.clientX - (root.current?.getBoundingClientRect().left ?? 0) - gutter
    const inside = x >= 0 && x <= scale.width && event.pointerType !== 'touch' && !isScrubbing.current
    cursor.set(inside ? timeAt(scale, x) : null)
  }
  return (
    <div
      ref={root}
      className={styles.charts}
      onPointerMove={moveCursor}
      onPointerDown={() => cursor.set(null)}
      onPointerLeave={() => cursor.set(null)}
    >
      <div className={styles.scroller} style={{ height, '--min-chart-height': `${minHeight}px` } as CSSProperties}>
        {runNames.length > 1 && (
          <p className={styles.runLegend}>
            {runNames.map((name, run) => (
              <span key={name} className={styles.legendItem}>
                <SeriesSwatch kind="level" tone="calm" seriesIndex={0} run={run} />
                <SeriesSwatch kind="count" tone="calm" seriesIndex={0} run={run} />
                <span>{name}</span>
              </span>
            ))}
          </p>
        )}
        {charts.length === 0 && rest.frontierUs >= plot.untilUs && (
          <p className={styles.noCharts}>{rest.texts.noCharts}</p>
        )}
        {charts.map((chart, index) => (
          <TimeChart
            key={chart.id}
            {...rest}
            chart={chart}
            runNames={runNames}
            plot={plot}
            faultTimes={faultTimes}
            cursor={cursor}
            runs={runs[index] as readonly ChartData[]}
          />
        ))}
      </div>
      <CursorLine plot={plot} cursor={cursor} lang={rest.lang} />
    </div>
  )
}

type CursorLineProps = Pick<ChartLocale, 'lang'> & {
  readonly plot: Plot
  readonly cursor: ChartCursor
}

/**
 * A vertical line through all charts at the cursor, labelled with its time. Hidden while the cursor follows the
 * playhead.
 */
function CursorLine({ plot: { scale }, cursor, lang }: CursorLineProps) {
  const line = useRef<HTMLDivElement>(null)
  const timeLabel = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    function paint() {
      const t = cursor.current()
      if (!line.current || !timeLabel.current) return
      const x = t === null ? -1 : xOf(scale, t)
      line.current.hidden = x < 0 || x > scale.width
      line.current.style.transform = `translateX(${x}px)`
      timeLabel.current.textContent = t === null ? '' : formatInstant(t, lang)
    }
    paint()
    return cursor.subscribe(paint)
  }, [scale, cursor, lang])
  return (
    <div ref={line} className={styles.cursor} aria-hidden="true" hidden>
      <span ref={timeLabel} />
    </div>
  )
}
