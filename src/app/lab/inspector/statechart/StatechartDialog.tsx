// Shows a zoomable statechart in full detail, with all transition labels and each state's internal transitions.
import { useEffect, useMemo, useRef, useState } from 'react'
import type { TransitionLabel } from '../../../../view/statechart/boxContent.ts'
import { layOutChart } from '../../../../view/statechart/chartLayout.ts'
import { Statechart, type StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { Dialog } from '../../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { CoveragePanel } from './CoveragePanel.tsx'
import css from './Statechart.module.css'
import { StandaloneTriggerIcon, TransitionTable } from './TransitionTable.tsx'
import type { CoverageView } from './useCoverage.ts'

interface Props extends Omit<StatechartProps, 'layout' | 'availableWidth' | 'zoom' | 'selected' | 'onSelect'> {
  readonly coverage: CoverageView | undefined
  onClose(): void
}

/** The available zoom factors. None is below 1, so that labels are at least as large as the page's text. */
const ZOOM_LEVELS = [1, 1.25, 1.5, 2, 2.5, 3]

const LEGEND: readonly Pick<TransitionLabel, 'triggerKind' | 'tone'>[] = [
  { triggerKind: 'message', tone: 'request' },
  { triggerKind: 'timer', tone: null },
  { triggerKind: 'operator', tone: null },
  { triggerKind: 'operation', tone: null },
  { triggerKind: 'always', tone: null },
]

export function StatechartDialog({ coverage, onClose, ...chartProps }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const viewport = useRef<HTMLElement>(null)
  const layout = useMemo(
    () => layOutChart(chartProps.chart, chartProps.labeller, 'full'),
    [chartProps.chart, chartProps.labeller],
  )
  const [zoom, setZoom] = useState(1)
  const [selectedState, selectState] = useState<string | null>(null)
  // Centres the current state when the dialog opens.
  useEffect(() => {
    viewport.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'center', inline: 'center' })
  }, [])
  const nextZoom = (step: 1 | -1) => ZOOM_LEVELS[ZOOM_LEVELS.indexOf(zoom) + step]
  const renderZoomButton = (step: 1 | -1, name: string, icon: 'plus' | 'minus') => (
    <IconButton
      icon={icon}
      size={18}
      title={name}
      disabled={nextZoom(step) === undefined}
      onClick={() => setZoom(nextZoom(step) ?? zoom)}
    />
  )
  const usedKinds = new Set(
    chartProps.chart.transitions.map((transition) => chartProps.labeller.label(transition).triggerKind),
  )
  return (
    <Dialog title={chartProps.name} width="full" onClose={onClose}>
      <div className={css.bar}>
        <ul className={css.legend} aria-label={details.legend}>
          {LEGEND.filter(({ triggerKind }) => usedKinds.has(triggerKind)).map((label) => (
            <li key={label.triggerKind}>
              <StandaloneTriggerIcon label={label} />
              <span>{chartProps.texts.triggerKinds[label.triggerKind]}</span>
            </li>
          ))}
        </ul>
        <div className={css.zoom}>
          {renderZoomButton(-1, details.zoomOut, 'minus')}
          <output aria-label={details.zoom(m.format.percent(zoom * 100))}>{m.format.percent(zoom * 100)}</output>
          {renderZoomButton(1, details.zoomIn, 'plus')}
        </div>
      </div>
      <section
        ref={viewport}
        className={css.viewport}
        data-scrolls
        aria-label={chartProps.name}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
        tabIndex={0}
      >
        <Statechart
          {...chartProps}
          layout={layout}
          availableWidth={0}
          zoom={zoom}
          selected={selectedState}
          onSelect={selectState}
        />
      </section>
      {coverage && <CoveragePanel chart={chartProps.chart} coverage={coverage} />}
      <details className={css.disclosure}>
        <summary>{details.transitions(chartProps.chart.transitions.length)}</summary>
        <TransitionTable
          chart={chartProps.chart}
          labeller={chartProps.labeller}
          highlighted={chartProps.highlighted}
          coverage={coverage}
        />
      </details>
    </Dialog>
  )
}
