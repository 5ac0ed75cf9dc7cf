// A statechart with all its labels, which fills its frame until the user zooms.
import { sort } from 'd3-array'
import { type PropsWithChildren, useMemo, useRef, useState } from 'react'
import { fitFullChart } from '../../../../view/statechart/fitChart.ts'
import { Statechart, type StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import { useSize } from '../../../../view/useSize.ts'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from './StatechartDialog.module.css'
import { useCentredState } from './useCentredState.ts'

export type ZoomableChartProps = Omit<StatechartProps, 'layout' | 'availableWidth' | 'zoom'>

const ZOOM_LEVELS = [0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 2.5, 3]

/** Its children go in a corner of the frame. */
export function ZoomableChart({ children, ...props }: PropsWithChildren<ZoomableChartProps>) {
  const { chart, labeller, name, active } = props
  const { format } = useMessages()
  const details = useTexts(detailTexts)
  // The frame is measured instead of the viewport, whose scrollbars depend on the fit.
  const frame = useRef<HTMLDivElement>(null)
  const viewport = useRef<HTMLElement>(null)
  const size = useSize(frame)
  const fitted = useMemo(() => fitFullChart(chart, labeller, size), [chart, labeller, size])
  const [chosenZoom, chooseZoom] = useState<number>()
  const { layout } = fitted
  const zoom = chosenZoom ?? fitted.zoom
  useCentredState(viewport, active, `${zoom} ${size.width} ${size.height}`)
  const levels = sort(new Set([...ZOOM_LEVELS, fitted.zoom]))
  const zoomProps = (step: 1 | -1) => {
    const next = levels[levels.indexOf(zoom) + step] ?? zoom
    return {
      size: 18,
      'aria-disabled': next === zoom,
      onClick: () => chooseZoom(next === fitted.zoom ? undefined : next),
    }
  }
  const percent = format.percent(Math.round(zoom * 100))
  const scrolls = layout.width * zoom > size.width || layout.height * zoom > size.height
  return (
    <>
      <div ref={frame} className={css.frame}>
        <section
          ref={viewport}
          className={css.viewport}
          data-scrolls={scrolls}
          aria-label={name}
          tabIndex={scrolls ? 0 : -1}
        >
          {size.width > 0 && <Statechart {...props} layout={layout} availableWidth={0} zoom={zoom} />}
        </section>
        <div className={css.corner}>{children}</div>
      </div>
      <div className={css.zoom}>
        <IconButton icon="minus" title={details.zoomOut} {...zoomProps(-1)} />
        <output aria-label={details.zoom(percent)}>{percent}</output>
        <IconButton icon="plus" title={details.zoomIn} {...zoomProps(1)} />
      </div>
    </>
  )
}
