// Opens the speaker window and keeps it in sync with the presentation. That window runs no simulation, so the main
// window sends it its notes.

import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { versionedFormat } from '../../../session/persistence/versionedFormat.ts'
import { useSession } from '../../../session/store.ts'
import { planIdFromHash } from '../../learn/course/navigation.ts'
import { useWalkthroughStore } from '../../learn/walkthrough/walkthroughStore.ts'
import { isWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { buildCue, previewNextStep } from './cue.ts'
import { type MainWindowMessage, openChannel, type SpeakerMessage } from './protocol.ts'
import { isSpeakerOpen, openSpeakerWindow, setSpeakerOpen } from './speakerWindow.ts'

/** The page id, which names the channel, is saved per tab so that a reloaded page can find its speaker window again. */
const storedPage = createStoredValue(
  'faultline.speaker',
  versionedFormat({
    version: 1,
    scope: 'tab',
    parse: ({ pageId }) => (typeof pageId === 'string' ? { pageId } : null),
    fromPlainText: (pageId) => ({ pageId }),
  }),
)

let isConnected = false

export function openSpeaker(): void {
  const pageId = storedPage.read()?.pageId ?? String(performance.timeOrigin)
  if (!openSpeakerWindow(pageId)) return useSession.getState().showToast(toLocalizedText((m) => m.speaker.popupBlocked))
  storedPage.update(() => ({ pageId }))
  connect(pageId)
}

/**
 * Reconnects to the speaker window after a reload. A duplicated tab also inherits the saved id, but discards it so that
 * it does not take over the window.
 */
export function reconnectSpeaker(): void {
  if (isConnected) return
  const pageId = storedPage.read()?.pageId
  if (pageId === undefined) return
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (navigation?.type === 'reload') connect(pageId)
  else storedPage.update(() => null)
}

function connect(pageId: string): void {
  if (isConnected) return
  isConnected = true
  const channel = openChannel(pageId)
  const sendCue = () => {
    if (!isSpeakerOpen()) return
    channel.postMessage(buildCue() satisfies MainWindowMessage)
    void previewNextStep(sendCue)
  }
  // During a “what if?”, the notes stay those of its step.
  const updateCue = () => !isWhatIf() && sendCue()
  useWalkthroughStore.subscribe(updateCue)
  useSession.subscribe((session, previous) => {
    if (
      session.walkthrough !== previous.walkthrough ||
      session.run !== previous.run ||
      session.lesson !== previous.lesson
    )
      updateCue()
  })
  // The session does not change between two of the teacher's slides.
  addEventListener('hashchange', () => planIdFromHash(location.hash) && sendCue())
  channel.onmessage = ({ data }: MessageEvent<SpeakerMessage>) => {
    if (data === 'opened' || data === 'closed') {
      setSpeakerOpen(data === 'opened')
      sendCue()
    } else if (acceptsKey(data.key)) dispatchEvent(new KeyboardEvent('keydown', { key: data.key, cancelable: true }))
  }
  channel.postMessage('ping' satisfies MainWindowMessage)
}

/** Any part other than a story is shown by the lab, where the keys that choose an answer would inject faults. */
function acceptsKey(key: string): boolean {
  const hasSlide = screenHas('slides') || buildCue() !== null
  return useSession.getState().walkthrough !== null || (hasSlide && !/^\w$/.test(key))
}
