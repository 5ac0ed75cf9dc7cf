// An enlarged statechart, which fills the window and can be played.
import type { ReactNode } from 'react'
import { usePlayback } from '../../../../session/playback/playback.ts'
import type { TransitionLabel } from '../../../../view/statechart/boxContent.ts'
import { Dialog } from '../../../ui/dialog/Dialog.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { ChartPlayer } from './ChartPlayer.tsx'
import css from './StatechartDialog.module.css'
import { StandaloneTriggerIcon } from './TransitionTable.tsx'
import { ZoomableChart, type ZoomableChartProps } from './ZoomableChart.tsx'

interface Props extends ZoomableChartProps {
  readonly transitionDetails: ReactNode
  /** The times (µs) of the transitions to step to, in order. */
  readonly stops: readonly number[]
  /** Tells the last transition. A screen reader announces it after a step, but not during playback. */
  readonly children: ReactNode
  onClose(): void
}

const LEGEND: readonly Pick<TransitionLabel, 'triggerKind' | 'tone'>[] = [
  { triggerKind: 'message', tone: 'request' },
  { triggerKind: 'timer', tone: null },
  { triggerKind: 'operator', tone: null },
  { triggerKind: 'operation', tone: null },
  { triggerKind: 'always', tone: null },
]

export function StatechartDialog({ transitionDetails, stops, children, onClose, ...chartProps }: Props) {
  const { chart, labeller, name, texts } = chartProps
  const details = useTexts(detailTexts)
  const playing = usePlayback((playback) => playback.playing)
  const usedKinds = new Set(chart.transitions.map((transition) => labeller.label(transition).triggerKind))
  return (
    <Dialog title={name} width="window" onClose={onClose}>
      <div className={css.layout}>
        <ChartPlayer stops={stops} />
        <ZoomableChart {...chartProps} />
        <div className={css.side}>
          <div className={css.lastTransition} aria-live={playing ? 'off' : 'polite'} aria-atomic>
            {children}
          </div>
          {transitionDetails}
          <ul className={css.legend} aria-label={details.legend}>
            {LEGEND.filter(({ triggerKind }) => usedKinds.has(triggerKind)).map((label) => (
              <li key={label.triggerKind}>
                <StandaloneTriggerIcon label={label} />
                <span>{texts.triggerKinds[label.triggerKind]}</span>
              </li>
            ))}
          </ul>
        </div>
      </div>
    </Dialog>
  )
}
