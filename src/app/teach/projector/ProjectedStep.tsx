// A story's step in projector mode: the lead-in or the short caption, the drawing, the terms that the caption leaves
// out, and the question for a show of hands. In a course plan, the first step also has the part's title.

import { useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import { termsMissingFromShortCaption } from '../../../runs/walkthroughs/projectedTerms.ts'
import { useSession } from '../../../session/store.ts'
import { useSize } from '../../../view/useSize.ts'
import { findPlanPosition, walkthroughTitle } from '../../learn/course/navigation.ts'
import { TextWithTerms } from '../../learn/glossary/TextWithTerms.tsx'
import { Headline } from '../../learn/walkthrough/narration/Headline.tsx'
import { StepView } from '../../learn/walkthrough/StepView.tsx'
import { captionedStep, shownQuestion } from '../../learn/walkthrough/slide.ts'
import { replayStep, useWalkthroughStore } from '../../learn/walkthrough/walkthroughStore.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { PartHeading } from './PartHeading.tsx'
import { ProjectedEnding } from './ProjectedEnding.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import { ShowOfHands } from './ShowOfHands.tsx'
import css from './Slides.module.css'
import { projectorTexts } from './texts.ts'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function ProjectedStep(props: Props) {
  const { pattern, walkthrough, stepRef } = props
  const { language } = useMessages()
  const text = useText()
  const { phase, narration, answers } = useWalkthroughStore()
  const isComparison = useSession((session) => session.comparison !== null)
  if (phase === 'ended') return <ProjectedEnding {...props} />
  const step = captionedStep(walkthrough, stepRef.step, phase)
  const stepTexts = step && narration
  const shown = shownQuestion(walkthrough, stepRef.step, { phase, narration })
  const terms = stepTexts ? termsMissingFromShortCaption(stepTexts, language) : []
  const position = findPlanPosition(pattern.card.id, stepRef)
  const opensPart = position !== null && stepRef.step === firstStepOf(walkthrough, position.part)
  return (
    <ProjectorFrame
      title={text(
        opensPart ? position.plan.title : (position?.part.title ?? walkthroughTitle(pattern.card.id, walkthrough)),
      )}
      headline={
        <div className={stepTexts ? undefined : css.leadIn}>
          <Headline
            pattern={pattern}
            walkthrough={walkthrough}
            stepRef={stepRef}
            stepText={stepTexts && text(stepTexts.shortCaption)}
            nodes={step?.nodes}
          />
        </div>
      }
      subhead={
        opensPart && (
          <div className={css.partHeading}>
            <PartHeading {...position} />
          </div>
        )
      }
      footnote={terms.length > 0 && <KeyTerms terms={terms} patternId={pattern.card.id} />}
      aside={shown && <ShowOfHands shown={shown} chosenIndex={answers[shown.step]} />}
      isWide={isComparison}
      hasSlides
      onReplay={replayStep}
    >
      <SteadyStepView {...props} />
    </ProjectorFrame>
  )
}

/** A question takes room from the drawing, which must shrink without turning. */
function SteadyStepView(props: Props) {
  const fullRoom = useRef<HTMLDivElement>(null)
  const size = useSize(fullRoom)
  return (
    <>
      <div ref={fullRoom} className={css.fullRoom} />
      <StepView {...props} turnsAsIn={size.width > 0 ? size : undefined} />
    </>
  )
}

function KeyTerms({ terms, patternId }: { readonly terms: readonly string[]; readonly patternId: string }) {
  const { keyTerms } = useTexts(projectorTexts)
  return (
    <p className={css.keyTerms}>
      <span>{keyTerms(terms.length)}</span>{' '}
      <TextWithTerms text={terms.map((term) => `**${term}**`).join(' ')} patternId={patternId} />
    </p>
  )
}
