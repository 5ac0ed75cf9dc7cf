// A small statechart with the table of its transitions, and a button that opens a larger version.
import { type ReactNode, useMemo, useRef, useState } from 'react'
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
  readonly coverage?: CoverageView
  /** The times (µs) of the transitions that the enlarged chart steps to, in order. */
  readonly stops: readonly number[]
  /** Shown next to the drawing, at both sizes. */
  readonly children: ReactNode
}

export function StatechartFigure({ heading, coverage, stops, children, ...props }: Props) {
  const { chart, labeller, name } = props
  const details = useTexts(detailTexts)
  const texts = useTexts(statechartTexts)
  const [isEnlarged, setEnlarged] = useState(false)
  const [selected, onSelect] = useState<string | null>(null)
  const drawing = useRef<HTMLDivElement>(null)
  const { width } = useSize(drawing)
  const fitted = useMemo(() => (width > 0 ? fitSmallChart(chart, labeller, width) : null), [chart, labeller, width])
  const chartProps = { ...props, texts, unreached: coverage?.unreached, selected, onSelect }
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
      <TransitionDetails {...chartProps} coverage={coverage} />
      {isEnlarged && (
        <StatechartDialog {...chartProps} coverage={coverage} stops={stops} onClose={() => setEnlarged(false)}>
          {children}
        </StatechartDialog>
      )}
    </figure>
  )
}
