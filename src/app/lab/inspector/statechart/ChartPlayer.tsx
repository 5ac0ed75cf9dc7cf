// The playback controls of an enlarged statechart, which step through its own transitions.
import { useEffect, useLayoutEffect } from 'react'
import { pauseAt, playhead, usePlayback } from '../../../../session/playback/playback.ts'
import { recording, useSession } from '../../../../session/store.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { Clock } from '../../playbackBar/Clock.tsx'
import { PlayButton } from '../../playbackBar/PlayButton.tsx'
import { ShortcutButton } from '../../playbackBar/ShortcutButton.tsx'
import { detailTexts } from '../detailTexts.ts'
import { findStop } from './findStop.ts'
import css from './StatechartDialog.module.css'
import type { Steps } from './useSteps.ts'

/** A presenter's remote sends the page keys. */
const STEP_KEYS: Readonly<Record<string, 1 | -1>> = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }

export function ChartPlayer({ steps }: { readonly steps: Steps }) {
  const { playback } = useMessages()
  const details = useTexts(detailTexts)
  const { t, playing } = useFrame()
  const { times, stop, setStop } = steps
  // Playback and the rest of the page show an instant's last transition.
  useEffect(() => (playing ? undefined : () => setStop(undefined)), [playing, setStop])
  // A key must work as soon as the chart is on screen.
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => handleKey(event, steps)
    addEventListener('keydown', listener)
    return () => removeEventListener('keydown', listener)
  }, [steps])
  const stepProps = (direction: 1 | -1) => ({
    'aria-disabled': findStop(times, stop ?? { t }, direction, loadedPart()) === undefined,
    onClick: () => step(steps, direction),
  })
  return (
    <fieldset className={css.player} aria-label={playback.label}>
      <ShortcutButton icon="stepBack" title={details.previousTransition} shortcut="←" {...stepProps(-1)} />
      <PlayButton />
      <ShortcutButton icon="stepForward" title={details.nextTransition} shortcut="→" {...stepProps(1)} />
      <Clock />
    </fieldset>
  )
}

/** Returns the events that are in memory, and whether they include the run's last. */
function loadedPart() {
  const { events, isBuffered } = recording()
  const { frontier, run, limit } = useSession.getState()
  return { events, reachesEnd: (Boolean(limit) || frontier >= (run?.until ?? 0)) && isBuffered(frontier) }
}

function step({ times, stop, setStop }: Steps, direction: 1 | -1): void {
  const next = findStop(times, stop ?? { t: playhead() }, direction, loadedPart())
  if (!next) return
  pauseAt(next.t)
  setStop(next)
}

/** Steps or plays, unless the element that has the focus uses that key itself. */
function handleKey(event: KeyboardEvent, steps: Steps): void {
  const { key, target, altKey, ctrlKey, metaKey } = event
  if (event.defaultPrevented || altKey || ctrlKey || metaKey) return
  // A key from the speaker window has no element as its target.
  const isOn = (selector: string) => target instanceof Element && target.matches(selector)
  const direction = STEP_KEYS[key]
  if (direction && !isOn('input, [data-scrolls=true]')) step(steps, direction)
  else if (key === ' ' && !isOn('input, button, select, summary')) usePlayback.getState().toggle()
  else return
  event.preventDefault()
}
