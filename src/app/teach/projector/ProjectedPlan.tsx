// What replaces the start page while the projector is on: a course plan's cover, or one of the teacher's own slides.
import { useEffect } from 'react'
import { listPoints, type Plan } from '../../../runs/plans/plan.ts'
import { isPageHash } from '../../../session/navigation/router.ts'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { findSlidePosition, planIdFromHash } from '../../learn/course/navigation.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { askHostAbout } from '../hosting/askHost.ts'
import { useSharedLink } from '../hosting/useSharedLink.ts'
import { FittedPoints } from './FittedPoints.tsx'
import { MAX_SLIDE_LENGTH, ProjectedLink } from './ProjectedLink.tsx'
import { ProjectedText } from './ProjectedText.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import { closeProjector } from './projectorMode.ts'
import { ShrinkToFit } from './ShrinkToFit.tsx'
import css from './Slides.module.css'
import { useTextSlideKeys } from './useTextSlideKeys.ts'

/** `hash` is the start page's, which it keeps until the next part has loaded. */
export function ProjectedPlan({ hash }: { readonly hash: string }) {
  const plan = findPlan(planIdFromHash(hash))
  const slide = findSlidePosition(hash)
  // A quick press may already have led on to a run when this page appears.
  const isOtherPage = !plan && isPageHash(hash)
  useEffect(() => {
    if (isOtherPage) closeProjector()
  }, [isOtherPage])
  return slide ? <ProjectedText position={slide} /> : plan && <Cover plan={plan} />
}

/** The plan's title, its objectives or else its parts, and the code that opens it. The room is told nothing of a link that has no code. */
function Cover({ plan }: { readonly plan: Plan }) {
  const text = useText()
  const points = plan.objectives ? listPoints(text(plan.objectives)) : plan.parts.map(({ title }) => text(title))
  const hash = useSharedLink(plan)?.hash
  const { length } = pageUrl(hash ?? '')
  const hasCode = hash !== undefined && length <= MAX_SLIDE_LENGTH.cover
  const headlineClass = hasCode && length > MAX_SLIDE_LENGTH.large ? css.aboveDenseCode : css.coverHeadline
  useEffect(() => void askHostAbout(plan), [plan])
  useTextSlideKeys()
  const headline = (
    // The title is fitted again when a dense code takes some of its room.
    <ShrinkToFit key={headlineClass} className={headlineClass}>
      <p className={css.coverTitle}>{text(plan.title)}</p>
    </ShrinkToFit>
  )
  return (
    <ProjectorFrame title={text(plan.title)} headline={headline} hasSlides>
      <div className={css.ending}>
        <FittedPoints points={points} isNumbered maxSize={points.length === 1 ? 1.7 : 1} />
        {hasCode && <ProjectedLink hash={hash} size="cover" />}
      </div>
    </ProjectorFrame>
  )
}
