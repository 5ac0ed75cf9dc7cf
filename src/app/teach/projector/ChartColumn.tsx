// A projected statechart, under its name, its last transition and its values. Its size depends on the window alone.
import { useLayoutEffect, useMemo, useRef } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { Icon } from '../../../view/icons.tsx'
import { fitProjectedChart } from '../../../view/statechart/fitChart.ts'
import { Statechart } from '../../../view/statechart/Statechart.tsx'
import { useSize } from '../../../view/useSize.ts'
import type { LiveChart } from '../../lab/inspector/statechart/liveChart.ts'
import { NoStateNote } from '../../lab/inspector/statechart/NoStateNote.tsx'
import { StepButton } from '../../lab/inspector/statechart/StepButton.tsx'
import { stepChart } from '../../lab/inspector/statechart/stepChart.ts'
import { useDrawingProps } from '../../lab/inspector/statechart/useDrawingProps.ts'
import { lendClicker } from './clicker.ts'
import css from './ProjectedChart.module.css'
import { ShrinkToFit } from './ShrinkToFit.tsx'

interface Props {
  readonly live: LiveChart
  /** The name of the node that runs the instance. */
  readonly owner?: string | undefined
  readonly title: string
  /** Says why the node has no chart of an instance. */
  readonly note?: string | undefined
  onWidth(width: number): void
}

export function ChartColumn({ live, owner, title, note, onWidth }: Props) {
  const { chart, labeller, times } = live
  const chartProps = useDrawingProps(live)
  const playing = usePlayback((playback) => playback.playing)
  const screenRef = useRef<HTMLDivElement>(null)
  const screen = useSize(screenRef)
  const fitted = useMemo(
    () => (screen.width > 0 ? fitProjectedChart(chart, labeller, screen) : null),
    [chart, labeller, screen],
  )
  useLayoutEffect(() => {
    if (fitted) onWidth(fitted.frame.width)
  }, [fitted, onWidth])
  useLayoutEffect(() => lendClicker((direction) => stepChart(times, direction)), [times])
  return (
    <>
      <div ref={screenRef} className={css.screen} />
      <div className={css.title}>
        <span className={css.badge}>
          <Icon name="branch" />
        </span>
        {owner && <span className={css.owner}>{`${owner} ·`}</span>}
        <h2 className={live.picker ? 'visually-hidden' : undefined}>{title}</h2>
        {live.picker}
      </div>
      <div className={css.account}>
        {/* A screen reader announces the last transition after a step, but not during playback. */}
        <div className={css.told} aria-live={playing ? 'off' : 'polite'} aria-atomic>
          {fitted && (
            <ShrinkToFit key={fitted.frame.height}>
              {note && <p>{note}</p>}
              {live.caption}
              {live.isCrashed && <NoStateNote reason="crashed" />}
            </ShrinkToFit>
          )}
        </div>
        <StepButton times={times} direction={-1} />
        <StepButton times={times} direction={1} />
      </div>
      <div className={css.drawing} style={{ height: fitted?.frame.height }}>
        {fitted && <Statechart {...chartProps} layout={fitted.layout} zoom={fitted.zoom} availableWidth={0} />}
      </div>
    </>
  )
}
