// The last line of a slide: the story's step or the run's marks, and then the clock or a footnote.
import type { ReactNode } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { useWalkthroughStore, walkthroughOf } from '../../learn/walkthrough/walkthroughStore.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import css from './ProjectorFrame.module.css'
import { projectorTexts } from './texts.ts'

export function SlideFooter({ marks, children }: { readonly marks: ReactNode; readonly children: ReactNode }) {
  const m = useMessages()
  const texts = useTexts(projectorTexts)
  const hasRun = useSession(({ topology }) => topology !== null)
  const step = useSession(({ walkthrough }) => walkthrough?.step)
  const stepCount = useSession(({ pattern, walkthrough }) => walkthroughOf(pattern, walkthrough)?.steps.length)
  const isEnding = useWalkthroughStore(({ phase }) => phase === 'ended' && step !== undefined)
  const playheadUs = usePlayback((playback) => playback.playheadUs)
  if (!hasRun || isEnding) return null
  return (
    <footer className={css.footer}>
      {step !== undefined && stepCount && <p>{m.walkthrough.step(step + 1, stepCount)}</p>}
      {marks}
      {children ?? (
        // The video recorder reads the playhead.
        <p className={css.clock} data-playhead-us={playheadUs}>
          {texts.simulatedTime} <span>{m.format.clock(playheadUs)}</span>
        </p>
      )}
    </footer>
  )
}
