import type { ReactNode } from 'react'
import type { StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import type { CoverageView } from './useCoverage.ts'
import type { Steps } from './useSteps.ts'

/** A statechart at the playhead, which the inspector shows as a figure or a dialog, and the projector as a column. */
export interface LiveChart extends Pick<StatechartProps, 'chart' | 'labeller' | 'name' | 'tone' | 'active' | 'taken'> {
  readonly heading: string
  /** The machine's own chart, including what the run rules out. */
  readonly wholeChart: StatechartProps['chart']
  /** The ids of the transitions that may have been taken last. */
  readonly highlighted: ReadonlySet<number>
  readonly coverage?: CoverageView
  /** The transitions that an enlarged chart steps to. */
  readonly steps: Steps
  /** A crashed node is in no state. The chart of an instance says so in its caption instead. */
  readonly isCrashed?: boolean
  /** For the chart of an instance: lets the user choose another. */
  readonly picker?: ReactNode
  /** Tells the last transition, next to the drawing. */
  readonly caption: ReactNode
}
