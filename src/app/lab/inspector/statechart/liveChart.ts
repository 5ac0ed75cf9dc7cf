import type { ReactNode } from 'react'
import type { StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import type { CoverageView } from './useCoverage.ts'

/** A statechart at the playhead, which the inspector shows as a figure or a dialog, and the projector as a column. */
export interface LiveChart extends Pick<StatechartProps, 'chart' | 'labeller' | 'name' | 'tone' | 'active' | 'taken'> {
  readonly heading: string
  /** The machine's own chart, including what the run rules out. */
  readonly wholeChart: StatechartProps['chart']
  /** The ids of the transitions that may have been taken at its last instant. */
  readonly highlighted: ReadonlySet<number>
  readonly coverage?: CoverageView
  /** The times (µs) of its transitions, which an enlarged chart steps to. */
  readonly times: readonly number[]
  /** A crashed node is in no state. The chart of an instance says so in its caption instead. */
  readonly isCrashed?: boolean
  /** For the chart of an instance: lets the user choose another. */
  readonly picker?: ReactNode
  /** Tells its last path, next to the drawing. */
  readonly caption: ReactNode
}
