// The playback controls of an enlarged statechart, which step through its own transitions.

import { useLayoutEffect } from 'react'
import { usePlayback } from '../../../../session/playback/playback.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { Clock } from '../../playbackBar/Clock.tsx'
import { PlayButton } from '../../playbackBar/PlayButton.tsx'
import type { LiveChart } from './liveChart.ts'
import css from './StatechartDialog.module.css'
import { StepButton } from './StepButton.tsx'
import { stepChart } from './stepChart.ts'

/** A presenter's remote sends the page keys. */
const STEP_KEYS: Readonly<Record<string, 1 | -1>> = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }

export function ChartPlayer({ times }: Pick<LiveChart, 'times'>) {
  const { playback } = useMessages()
  // A key must work as soon as the chart is on screen.
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => handleKey(event, times)
    addEventListener('keydown', listener)
    return () => removeEventListener('keydown', listener)
  }, [times])
  return (
    <fieldset className={css.player} aria-label={playback.label}>
      <StepButton times={times} direction={-1} />
      <PlayButton />
      <StepButton times={times} direction={1} />
      <Clock />
    </fieldset>
  )
}

/** Steps or plays, unless the element that has the focus uses that key itself. */
function handleKey(event: KeyboardEvent, times: readonly number[]): void {
  const { key, target, altKey, ctrlKey, metaKey } = event
  if (event.defaultPrevented || altKey || ctrlKey || metaKey) return
  // A key from the speaker window has no element as its target.
  const isOn = (selector: string) => target instanceof Element && target.matches(selector)
  const direction = STEP_KEYS[key]
  if (direction && !isOn('input, [data-scrolls=true]')) stepChart(times, direction)
  else if (key === ' ' && !isOn('input, button, select, summary')) usePlayback.getState().toggle()
  else return
  event.preventDefault()
}
