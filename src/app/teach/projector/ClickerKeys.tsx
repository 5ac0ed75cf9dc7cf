// Lets a presentation remote move through the course plan from its cover, a part that the lab shows or a “what
// if?”, and through a statechart's transitions. A story has its own keys, once it has loaded.

import { useLayoutEffect } from 'react'
import { useSession } from '../../../session/store.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { isWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { isDisabledKey } from '../../ui/state/characterKeys.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { openSpeaker } from '../speaker/openSpeaker.ts'
import { goToNextSlide, goToPreviousSlide, isSlideLoading, slidePosition } from './clicker.ts'

/**
 * Starts listening to the remote, before the slide is painted. The listener outlives the component, because a key can
 * also be pressed between two slides, while the next one's code is loading. Adding it a second time has no effect.
 */
export function ClickerKeys() {
  // The capture phase comes before the lab's shortcuts, which use some of the same keys.
  useLayoutEffect(() => {
    addEventListener('keydown', onKeyDown, { capture: true })
    addEventListener('pointerdown', onPointerDown, { capture: true })
  }, [])
  return null
}

/** A click leaves the focus on a node or a tool, which must not take the remote's arrow keys. */
let wasFocusedByPointer = false

function onPointerDown(): void {
  wasFocusedByPointer = true
}

/** Space is left to the lab, where it plays and pauses the run. */
const KEY_ACTIONS: Readonly<Record<string, () => void>> = {
  ArrowRight: goToNextSlide,
  PageDown: goToNextSlide,
  ArrowLeft: goToPreviousSlide,
  PageUp: goToPreviousSlide,
  s: openSpeaker,
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.key === 'Tab') wasFocusedByPointer = false
  const action = KEY_ACTIONS[event.key]
  if (!action || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || isDisabledKey(event)) return
  if (!screenHas('slides') || useUiStore.getState().dialog !== null) return
  const isOwnSlide = !useSession.getState().walkthrough && (isWhatIf() || slidePosition() !== null)
  const isForChart = useProjectedChart.getState() !== null && action !== openSpeaker
  if (!(isOwnSlide || isForChart || isSlideLoading()) || document.querySelector('[role=menu], dialog[open]')) return
  // A setting that is being typed keeps its keys, however it was reached.
  if (event.target instanceof Element && event.target.matches(':read-write') && !event.key.startsWith('Page')) return
  // A slider, a toolbar or a drawing that was reached by keyboard needs the arrow keys.
  const usesArrows =
    event.target instanceof Element && event.target.closest('input, [role=slider], [role=toolbar], [role=application]')
  if (usesArrows && !wasFocusedByPointer && event.key.startsWith('Arrow')) return
  event.preventDefault()
  if (!event.repeat || isForChart) action()
}
