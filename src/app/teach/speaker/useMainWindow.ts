// The speaker window's end of the channel to the main window.
import { useLayoutEffect, useRef, useState } from 'react'
import { isDisabledKey } from '../../ui/state/characterKeys.ts'
import { type Cue, type MainWindowMessage, openChannel, type SpeakerMessage } from './protocol.ts'

/** Returns the main window's latest cue, and a function that forwards a key press to that window. */
export function useMainWindow() {
  const [cue, setCue] = useState<Cue | null>(null)
  const channel = useRef<BroadcastChannel>(null)
  const sendKey = (key: string) => channel.current?.postMessage({ key } satisfies SpeakerMessage)
  // A layout effect, so that the keys work as soon as the screen is visible.
  useLayoutEffect(() => {
    const connection = openChannel(new URLSearchParams(location.search).get('speaker') ?? '')
    channel.current = connection
    const sendPresence = (presence: 'opened' | 'closed') => connection.postMessage(presence satisfies SpeakerMessage)
    const onPageHide = () => sendPresence('closed')
    connection.onmessage = ({ data }: MessageEvent<MainWindowMessage>) => {
      if (data === 'ping') sendPresence('opened')
      else setCue(data)
    }
    sendPresence('opened')
    addEventListener('pagehide', onPageHide)
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, target } = event
      if (event.altKey || event.ctrlKey || event.metaKey || event.repeat || !FORWARDED_KEYS.test(key)) return
      if (isDisabledKey(event)) return
      // Let Space activate a button that has the keyboard focus.
      if (key === ' ' && target instanceof HTMLButtonElement && target.matches(':focus-visible')) return
      event.preventDefault()
      connection.postMessage({ key } satisfies SpeakerMessage)
    }
    addEventListener('keydown', onKeyDown)
    return () => {
      removeEventListener('keydown', onKeyDown)
      removeEventListener('pagehide', onPageHide)
      connection.close()
    }
  }, [])
  return { cue, sendKey }
}

/** The keys that move through the walkthrough, replay a step (R) or choose an answer (A to D, or 1 to 4). */
const FORWARDED_KEYS = /^( |Arrow(Left|Right)|Page(Up|Down)|[a-d1-4r])$/i
