// An enlarged statechart, which fills the window and can be played.
import { usePlayback } from '../../../../session/playback/playback.ts'
import { Dialog } from '../../../ui/dialog/Dialog.tsx'
import { ChartPlayer } from './ChartPlayer.tsx'
import type { LiveChart } from './liveChart.ts'
import { NoStateNote } from './NoStateNote.tsx'
import css from './StatechartDialog.module.css'
import { TransitionDetails } from './TransitionDetails.tsx'
import { ZoomableChart, type ZoomableChartProps } from './ZoomableChart.tsx'

interface Props {
  readonly live: LiveChart
  readonly chartProps: ZoomableChartProps
  onClose(): void
}

export function StatechartDialog({ live, chartProps, onClose }: Props) {
  const playing = usePlayback((playback) => playback.playing)
  return (
    <Dialog title={live.name} width="window" onClose={onClose}>
      <div className={css.layout}>
        <ChartPlayer times={live.times} />
        <ZoomableChart {...chartProps}>{live.isCrashed && <NoStateNote reason="crashed" />}</ZoomableChart>
        <div className={css.side}>
          {live.picker}
          {/* A screen reader announces the last transition after a step, but not during playback. */}
          <div className={css.lastTransition} aria-live={playing ? 'off' : 'polite'} aria-atomic>
            {live.caption}
          </div>
          <TransitionDetails live={live} selected={chartProps.selected} />
        </div>
      </div>
    </Dialog>
  )
}
