// The bar above a story: its title, its progress, and the buttons that open the lab, share the story or close it. A
// teacher's buttons are folded away. An embed has nothing that would lead its frame away from the story.

import { useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { type StepRef, stepIdInAddress, writeWalkthroughLink } from '../../../runs/links/walkthroughLink.ts'
import type { StoryPart } from '../../../runs/plans/plan.ts'
import { Icon } from '../../../view/icons.tsx'
import { FullPageLink } from '../../lab/share/FullPageLink.tsx'
import shareCss from '../../lab/share/Share.module.css'
import { ShareButton } from '../../lab/share/ShareButton.tsx'
import { shareTexts } from '../../lab/share/texts.ts'
import { findPlanPosition, planLink, walkthroughTitle } from '../../learn/course/navigation.ts'
import { useQuestionReview } from '../../learn/progress/review.ts'
import { closeWalkthrough, switchToLab } from '../../learn/walkthrough/exit.ts'
import { StepClipButton } from '../../learn/walkthrough/StepClipButton.tsx'
import { MaterialsButton } from '../../teach/materials/MaterialsButton.tsx'
import { openProjector } from '../../teach/projector/projectorMode.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { FOR_TEACHERS } from '../../ui/i18n/forTeachers.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { Logo } from '../topBar/Logo.tsx'
import css from './StoryHeader.module.css'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function StoryHeader({ pattern, walkthrough, stepRef }: Props) {
  const m = useMessages()
  const text = useText()
  const { share } = useTexts(shareTexts)
  const { length: stepCount } = walkthrough.steps
  const isReview = useQuestionReview(({ questions }) => questions.length > 0)
  const { step } = stepRef
  const position = findPlanPosition(pattern.card.id, stepRef)
  const { id, minutes } = walkthrough
  const owner = pattern.card.id
  const title = position?.part.title ?? walkthroughTitle(owner, walkthrough)
  const part: StoryPart = { kind: 'story', pattern: owner, id, title, minutes }
  const stepId = stepIdInAddress(walkthrough, step)
  const [sharesStep, setSharesStep] = useState(false)
  const [isUnfolded, setUnfolded] = useState(false)
  const canNavigate = useScreenHas('navigation')
  const hasWhatIf = useScreenHas('whatIf')
  const labTitle = hasWhatIf ? m.walkthrough.whatIf : m.walkthrough.takeControl
  return (
    <header className={css.header} data-embedded={!canNavigate}>
      {canNavigate && (
        <span className={css.logo}>
          <Logo />
        </span>
      )}
      <h1>{text(part.title)}</h1>
      {position && canNavigate && (
        <a className={css.planLink} href={planLink(position.plan)} title={text(position.plan.title)}>
          {m.walkthrough.part(position.index + 1, position.plan.parts.length)}
        </a>
      )}
      <div className={css.progress} data-review={isReview}>
        {walkthrough.steps.map(({ id: key }, index) => (
          <span key={key} data-status={index < step ? 'done' : index === step ? 'current' : 'upcoming'} />
        ))}
        <span className={css.stepNumber}>{m.walkthrough.step(step + 1, stepCount)}</span>
      </div>
      <button type="button" className={`${controls.quiet} ${css.openLab}`} onClick={switchToLab} title={labTitle}>
        <Icon name={hasWhatIf ? 'crash' : 'settings'} size={20} />
        <span>{labTitle}</span>
      </button>
      {!canNavigate ? (
        <>
          <FullPageLink hash={writeWalkthroughLink(owner, { ...stepRef, stepId })} />
          <ProjectorButton />
        </>
      ) : (
        <span className={css.export}>
          <ShareButton
            kind="story"
            embed={{ hash: writeWalkthroughLink(owner, { id, stepId: sharesStep ? stepId : null }), title }}
            options={
              step > 0 && (
                <Checkbox
                  className={shareCss.startTime}
                  label={share.fromStep(step + 1)}
                  isChecked={sharesStep}
                  onChange={setSharesStep}
                />
              )
            }
          />
          <span className={css.fold}>
            <IconButton
              icon="menu"
              title={text(FOR_TEACHERS)}
              aria-expanded={isUnfolded}
              onClick={() => setUnfolded(!isUnfolded)}
            />
            {isUnfolded && (
              <>
                <ProjectorButton />
                <StepClipButton walkthrough={walkthrough} step={step} />
                <MaterialsButton source={part} iconOnly />
              </>
            )}
          </span>
        </span>
      )}
      {canNavigate && (
        <IconButton
          icon="close"
          className={css.close}
          title={m.walkthrough.close}
          aria-keyshortcuts="Escape"
          onClick={closeWalkthrough}
        />
      )}
    </header>
  )
}

function ProjectorButton() {
  const m = useMessages()
  return (
    <IconButton
      icon="enlarge"
      className={css.openProjector}
      title={m.projector.open}
      aria-keyshortcuts="P"
      onClick={openProjector}
    />
  )
}
