// A small statechart with the table of its transitions, and a button that opens a larger version.
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { statePathOfBox } from '../../../../view/statechart/chartLayout.ts'
import { fitSmallChart } from '../../../../view/statechart/fitChart.ts'
import { Statechart, type StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import { statechartTexts } from '../../../../view/statechart/texts.ts'
import { useSize } from '../../../../view/useSize.ts'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from './Statechart.module.css'
import { StatechartDialog } from './StatechartDialog.tsx'
import { TransitionDetails } from './TransitionDetails.tsx'
import type { CoverageView } from './useCoverage.ts'

interface Props extends Pick<StatechartProps, 'chart' | 'labeller' | 'name' | 'tone' | 'active' | 'highlighted'> {
  readonly heading: string
  /** The machine's own chart, including what the run's settings rule out. */
  readonly wholeChart: StatechartProps['chart']
  readonly coverage?: CoverageView
  /** The times (µs) of the transitions that the enlarged chart steps to, in order. */
  readonly stops: readonly number[]
  /** Shown next to the drawing, at both sizes. */
  readonly children: ReactNode
}

export function StatechartFigure({ heading, wholeChart, coverage, stops, children, ...props }: Props) {
  const { chart, labeller, name } = props
  const details = useTexts(detailTexts)
  const texts = useTexts(statechartTexts)
  const [isEnlarged, setEnlarged] = useState(false)
  const [chosen, onSelect] = useState<string | null>(null)
  // A change of setting can remove the chosen state.
  const selected = chosen !== null && chart.states.some(({ path }) => path === statePathOfBox(chosen)) ? chosen : null
  const drawing = useRef<HTMLDivElement>(null)
  const { width } = useSize(drawing)
  const fitted = useMemo(() => (width > 0 ? fitSmallChart(chart, labeller, width) : null), [chart, labeller, width])
  const chartProps = { ...props, texts, unreached: coverage?.unreached, selected, onSelect }
  const transitionDetails = <TransitionDetails {...chartProps} wholeChart={wholeChart} coverage={coverage} />
  return (
    <figure className={css.figure} aria-label={name}>
      <div className={css.top}>
        <h4>{heading}</h4>
        <IconButton
          icon="enlarge"
          size={16}
          title={details.enlarge}
          aria-haspopup="dialog"
          onClick={() => setEnlarged(true)}
        />
      </div>
      <div ref={drawing} className={css.drawing}>
        {fitted && <Statechart {...chartProps} {...fitted} availableWidth={width} />}
      </div>
      {children}
      {transitionDetails}
      {isEnlarged && (
        <StatechartDialog
          {...chartProps}
          transitionDetails={transitionDetails}
          stops={stops}
          onClose={() => setEnlarged(false)}
        >
          {children}
        </StatechartDialog>
      )}
    </figure>
  )
}
