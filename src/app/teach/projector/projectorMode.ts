// Projector mode shows the open run or walkthrough full screen, large enough to read from the back of a classroom.

import { useEffect } from 'react'
import { useSession } from '../../../session/store.ts'
import { dropChart } from '../../display/statechart/projectedChart.ts'
import { setProjected } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { isSpeakerOpen } from '../speaker/speakerWindow.ts'

/** Chromium's Keyboard Lock, which needs a secure context. */
type LockingNavigator = Navigator & { readonly keyboard?: { lock(keys: string[]): Promise<void>; unlock(): void } }

/** The Fullscreen Standard's own keyboard lock, in recent versions of Firefox and Safari. */
const LOCKED_FULLSCREEN: FullscreenOptions & { readonly keyboardLock: 'browser' } = { keyboardLock: 'browser' }

const keyboard = () => (navigator as LockingNavigator).keyboard

export function openProjector(): void {
  setProjected(true)
  const page = document.documentElement
  // With either lock, Escape closes a menu or ends a “what if?” first, instead of leaving full screen at once. A browser
  // may refuse the lock. If it refuses full screen too, the view just fills the window.
  page
    .requestFullscreen?.(LOCKED_FULLSCREEN)
    .catch((error: Error) => (error.name === 'NotSupportedError' ? page.requestFullscreen() : undefined))
    .catch(() => {})
  keyboard()
    ?.lock(['Escape'])
    .catch(() => {})
}

export function closeProjector(): void {
  const { run, opening } = useSession.getState()
  // A “what if?” goes on in the lab, which keeps the way back to its story.
  if (run && opening.whatIf)
    useUiStore.setState({ suspendedWalkthrough: { pattern: run.pattern, step: opening.whatIf.stepRef } })
  dropChart()
  setProjected(false)
  keyboard()?.unlock()
  if (document.fullscreenElement) void document.exitFullscreen()
}

/**
 * Closes projector mode when the browser leaves full screen, because the page never receives the Escape key press that
 * ends full screen. Projector mode stays on while the speaker window is open, since opening that window also ends full
 * screen.
 */
export function useCloseOnFullscreenExit(): void {
  useEffect(() => {
    const onChange = () => document.fullscreenElement === null && !isSpeakerOpen() && closeProjector()
    document.addEventListener('fullscreenchange', onChange)
    return () => document.removeEventListener('fullscreenchange', onChange)
  }, [])
}
