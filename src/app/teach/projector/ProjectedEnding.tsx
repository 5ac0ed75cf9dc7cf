// A story's last slide: the pattern's name and limits, the terms taught, what comes next, and the story's link.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { type StepRef, writeWalkthroughLink } from '../../../runs/links/walkthroughLink.ts'
import { findPlanPosition, type PlanPosition, walkthroughTitle } from '../../learn/course/navigation.ts'
import { bilingualTitle } from '../../learn/walkthrough/narration/bilingualTitle.ts'
import { OutageSource } from '../../learn/walkthrough/narration/OutageSource.tsx'
import { StepCaption } from '../../learn/walkthrough/narration/StepCaption.tsx'
import { StoryTerms } from '../../learn/walkthrough/StoryTerms.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { ProjectedLink } from './ProjectedLink.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import css from './Slides.module.css'
import { projectorTexts } from './texts.ts'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function ProjectedEnding({ pattern, walkthrough, stepRef }: Props) {
  const { language } = useMessages()
  const text = useText()
  const patternId = pattern.card.id
  const position = findPlanPosition(patternId, stepRef)
  return (
    <ProjectorFrame
      title={text(position?.part.title ?? walkthroughTitle(patternId, walkthrough))}
      headline={
        <div className={css.endingHeadline}>
          <h2 className={css.title}>{bilingualTitle(pattern.card.title, language)}</h2>
          {position && <UpNext {...position} />}
        </div>
      }
      hasSlides
      isLast={position !== null && position.index === position.plan.parts.length - 1}
    >
      <div className={css.ending}>
        <div className={css.summary}>
          <StepCaption patternId={patternId} text={text(walkthrough.limits)} />
          {walkthrough.outage && <OutageSource source={walkthrough.outage.source} />}
          <StoryTerms patternId={patternId} walkthrough={walkthrough} namesOnly />
        </div>
        <ProjectedLink hash={writeWalkthroughLink(patternId, { id: stepRef.id, stepId: null })} size="large" />
      </div>
    </ProjectorFrame>
  )
}

function UpNext({ plan, index }: PlanPosition) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(projectorTexts)
  const next = plan.parts[index + 1]
  if (!next) return <p className={css.planPosition}>{texts.endOfPlan}</p>
  return (
    <div className={css.upNext}>
      <p className={css.planPosition}>{`${texts.upNext} · ${m.walkthrough.part(index + 2, plan.parts.length)}`}</p>
      <p>{text(next.title)}</p>
    </div>
  )
}
