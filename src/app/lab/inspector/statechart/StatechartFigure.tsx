// A small statechart with the table of its transitions, and a button that opens a larger version.
import { useMemo, useRef, useState } from 'react'
import { fitSmallChart } from '../../../../view/statechart/fitChart.ts'
import { Statechart } from '../../../../view/statechart/Statechart.tsx'
import { useSize } from '../../../../view/useSize.ts'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import type { LiveChart } from './liveChart.ts'
import { NoStateNote } from './NoStateNote.tsx'
import css from './Statechart.module.css'
import { StatechartDialog } from './StatechartDialog.tsx'
import { TransitionDetails } from './TransitionDetails.tsx'
import { useDrawingProps } from './useDrawingProps.ts'

export function StatechartFigure({ live }: { readonly live: LiveChart }) {
  const { chart, labeller, name, heading, caption } = live
  const details = useTexts(detailTexts)
  const chartProps = useDrawingProps(live)
  const [isEnlarged, setEnlarged] = useState(false)
  const drawing = useRef<HTMLDivElement>(null)
  const { width } = useSize(drawing)
  const fitted = useMemo(() => (width > 0 ? fitSmallChart(chart, labeller, width) : null), [chart, labeller, width])
  return (
    <figure className={css.figure} aria-label={name}>
      <div className={css.top}>
        <h4>{heading}</h4>
        {live.isCrashed && <NoStateNote reason="crashed" />}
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
      {live.picker}
      {caption}
      <TransitionDetails live={live} selected={chartProps.selected} />
      {isEnlarged && <StatechartDialog live={live} chartProps={chartProps} onClose={() => setEnlarged(false)} />}
    </figure>
  )
}
