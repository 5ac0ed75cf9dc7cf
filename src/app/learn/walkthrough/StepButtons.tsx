// A walkthrough's buttons: Back, Replay and the main one. The main button's label depends on the phase, but its
// position never changes.

import { challengeAfterStory } from '../../../pattern-api/prediction.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { challengeTexts } from '../challenges/texts.ts'
import { firstOpenStep } from '../course/navigation.ts'
import { roleInReview, useQuestionReview } from '../progress/review.ts'
import { progressTexts } from '../progress/texts.ts'
import { continueAfterEnding } from './exit.ts'
import { outageTexts } from './outageTexts.ts'
import { MAIN_BUTTON_ID, pressCrash, useReaderCrash } from './readerCrash.ts'
import css from './StepButtons.module.css'
import { goBack, goForward, replayStep, useWalkthroughStore } from './walkthroughStore.ts'

interface Props {
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function StepButtons({ walkthrough, stepRef }: Props) {
  const m = useMessages()
  const text = useText()
  const crash = useReaderCrash(walkthrough, stepRef)
  const phase = useWalkthroughStore((state) => state.phase)
  const texts = useTexts(progressTexts)
  const isLastInReview = useQuestionReview(({ questions }) => questions.length === 1)
  const reviewLabel = isLastInReview ? texts.finishReview : texts.nextQuestion
  const { fixIt } = useTexts(outageTexts)
  const canNavigate = useScreenHas('navigation')
  const hasWhatIf = useScreenHas('whatIf')
  const offersFix = phase === 'ended' && walkthrough.outage !== undefined && canNavigate
  const { start } = useTexts(challengeTexts)
  const startsActivity =
    canNavigate && challengeAfterStory(walkthrough.id) && stepRef.step === walkthrough.steps.length - 1
  const forwardLabel = startsActivity ? start : m.walkthrough.next
  const nextLabel = {
    playing: m.walkthrough.skip,
    explaining: roleInReview(stepRef) === 'answers' ? reviewLabel : forwardLabel,
    asking: m.walkthrough.showAnswer,
    ended: offersFix ? fixIt : hasWhatIf ? m.walkthrough.whatIf : m.walkthrough.tryInLab,
  }[phase]
  // At any other ending, the main action is the link to what comes next.
  const isMainAction = offersFix || (phase === 'explaining' && !crash) || phase === 'asking'
  return (
    <div className={css.stepButtons}>
      {crash && (
        <button type="button" className={`${controls.button} ${css.crash}`} onClick={pressCrash}>
          <Icon name="crash" size={20} />
          <span>{text(crash.label)}</span>
        </button>
      )}
      <button
        type="button"
        className={`${controls.button} ${css.small}`}
        aria-label={m.walkthrough.back}
        title={m.walkthrough.back}
        aria-keyshortcuts="ArrowLeft"
        disabled={stepRef.step === firstOpenStep() && phase !== 'ended'}
        onClick={goBack}
      >
        <span className={css.flipped}>
          <Icon name="chevronRight" />
        </span>
      </button>
      <button
        type="button"
        className={`${controls.button} ${css.small}`}
        aria-label={m.walkthrough.replay}
        title={m.walkthrough.replay}
        aria-keyshortcuts="R"
        disabled={phase === 'ended'}
        onClick={replayStep}
      >
        <Icon name="restart" />
      </button>
      <button
        id={MAIN_BUTTON_ID}
        type="button"
        className={`${isMainAction ? controls.primary : controls.button} ${css.next}`}
        aria-keyshortcuts="Space ArrowRight"
        onClick={phase === 'ended' ? continueAfterEnding : goForward}
      >
        <span>{nextLabel}</span>
        {phase === 'explaining' && <Icon name="chevronRight" size={18} />}
      </button>
    </div>
  )
}
