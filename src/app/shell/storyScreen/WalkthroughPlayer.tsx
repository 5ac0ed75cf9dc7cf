// The walkthrough screen: a large drawing, with a caption, an optional question and a main button for each step. It
// shares its run, playhead and worker with the lab, so the lab can take over at the same instant.

import { useEffect, useLayoutEffect, useRef } from 'react'
import { useSession } from '../../../session/store.ts'
import { useHeldOutOfView } from '../../display/playback/useHeldOutOfView.ts'
import { usePlan } from '../../learn/course/followedPart.ts'
import { Narration } from '../../learn/walkthrough/narration/Narration.tsx'
import { StepButtons } from '../../learn/walkthrough/StepButtons.tsx'
import { StepView } from '../../learn/walkthrough/StepView.tsx'
import { StoryTerms } from '../../learn/walkthrough/StoryTerms.tsx'
import { TimeStrip } from '../../learn/walkthrough/timeStrip/TimeStrip.tsx'
import { trackProgress } from '../../learn/walkthrough/trackProgress.ts'
import { driveWalkthrough, useWalkthroughStore, walkthroughOf } from '../../learn/walkthrough/walkthroughStore.ts'
import { ProjectedStep } from '../../teach/projector/ProjectedStep.tsx'
import { reconnectSpeaker } from '../../teach/speaker/openSpeaker.ts'
import { useMedia } from '../../ui/browser/useMedia.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { Notices } from '../../ui/notices/Notices.tsx'
import { useSaveOffline } from '../../ui/offline/useSaveOffline.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { StoryHeader } from './StoryHeader.tsx'
import { useWalkthroughKeys } from './useWalkthroughKeys.ts'
import css from './WalkthroughPlayer.module.css'

export function WalkthroughPlayer() {
  const m = useMessages()
  const pattern = useSession((session) => session.pattern)
  const stepRef = useSession((session) => session.walkthrough)
  const topology = useSession((session) => session.topology)
  const isComparison = useSession((session) => session.comparison !== null)
  const isProjected = useScreenHas('slides')
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)')
  const isPortrait = useMedia('(orientation: portrait)')
  const phase = useWalkthroughStore((state) => state.phase)
  const hasVerdict = useWalkthroughStore(({ narration }) => Boolean(narration?.outcomes))
  const root = useRef<HTMLDivElement>(null)
  // On a phone, a comparison scrolls as a whole. It shows what Next brings: new drawings, or a question after a verdict.
  useEffect(() => {
    if (phase === 'playing') root.current?.scrollTo(0, 0)
    if (phase === 'asking' && hasVerdict) root.current?.scrollTo(0, root.current.scrollHeight)
  }, [phase, hasVerdict])
  useLayoutEffect(trackProgress, [])
  // A layout effect, so that neither the first paint nor a key press finds the previous story's phase in the store.
  useLayoutEffect(() => driveWalkthrough(reducedMotion), [reducedMotion])
  useEffect(reconnectSpeaker, [])
  usePlan(stepRef?.plan)
  useWalkthroughKeys()
  useSaveOffline()
  useHeldOutOfView()
  const walkthrough = walkthroughOf(pattern, stepRef)
  if (!pattern || !stepRef || !topology || !walkthrough) return null
  const story = { pattern, walkthrough, stepRef }
  if (isProjected) return <ProjectedStep {...story} />
  return (
    <div ref={root} className={css.player} data-compared={isComparison}>
      <StoryHeader {...story} />
      <section className={css.panel} aria-label={m.walkthrough.label}>
        <Narration {...story} />
        <StepButtons walkthrough={walkthrough} stepRef={stepRef} />
      </section>
      <main id="stage" className={css.stage}>
        <StepView {...story} />
        {phase === 'ended' && !isPortrait && (
          <div className={css.terms}>
            <StoryTerms patternId={pattern.card.id} walkthrough={walkthrough} />
          </div>
        )}
        <div className={css.notices}>
          <Notices />
        </div>
      </main>
      <TimeStrip />
    </div>
  )
}
