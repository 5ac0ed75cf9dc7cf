// A step's text: its lead-in or its caption, and directly under it the question, with its answers or with the verdict.
import { useEffect, useRef } from 'react'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../../runs/links/walkthroughLink.ts'
import { useText, useTexts } from '../../../ui/i18n/messages.ts'
import { orderChoices, roleInReview, useQuestionReview } from '../../progress/review.ts'
import { progressTexts } from '../../progress/texts.ts'
import { useReaderCrash } from '../readerCrash.ts'
import { captionedStep, shownQuestion } from '../slide.ts'
import { recordAnswer, useWalkthroughStore } from '../walkthroughStore.ts'
import { Ending } from './Ending.tsx'
import { Headline } from './Headline.tsx'
import css from './Narration.module.css'
import { Question } from './Question.tsx'
import { Verdict } from './Verdict.tsx'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function Narration({ pattern, walkthrough, stepRef }: Props) {
  const text = useText()
  const { phase, narration, answers } = useWalkthroughStore()
  const texts = useTexts(progressTexts)
  const { questions, total } = useQuestionReview()
  const scroller = useRef<HTMLDivElement>(null)
  // A new text starts at the top, however far the previous one was scrolled.
  useEffect(() => {
    if (phase === 'playing' || phase === 'ended') scroller.current?.scrollTo(0, 0)
  }, [phase])
  const step = captionedStep(walkthrough, stepRef.step, phase)
  const shown = shownQuestion(walkthrough, stepRef.step, { phase, narration })
  const crash = useReaderCrash(walkthrough, stepRef)
  const patternId = pattern.card.id
  // A review skips the steps that lead up to its question.
  const stepText = roleInReview(stepRef) === 'asks' ? narration?.premise : narration?.caption
  return (
    <div ref={scroller} className={css.narration}>
      {questions.length > 0 && (
        <p className={css.reviewPosition}>{texts.question(total - questions.length + 1, total)}</p>
      )}
      {phase === 'ended' ? (
        <Ending pattern={pattern} walkthrough={walkthrough} stepRef={stepRef} />
      ) : (
        <Headline
          pattern={pattern}
          walkthrough={walkthrough}
          stepRef={stepRef}
          stepText={step && stepText ? text(stepText) : null}
          nodes={step?.nodes}
        />
      )}
      {crash && <p className={css.prompt}>{text(crash.prompt)}</p>}
      {shown &&
        (shown.outcomes ? (
          <Verdict
            patternId={patternId}
            asks={shown.question.asks}
            outcomes={shown.outcomes}
            chosenIndex={answers[shown.step]}
          />
        ) : (
          <Question
            patternId={patternId}
            shown={shown}
            choices={orderChoices(shown.question.answers)}
            chosenIndex={answers[shown.step]}
            hasShortcuts
            onChoose={(index) => recordAnswer(shown.step, index)}
          />
        ))}
    </div>
  )
}
