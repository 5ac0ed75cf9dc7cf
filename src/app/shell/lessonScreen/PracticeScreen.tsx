// A lesson's practice: its questions, and under them what a teacher can make of them. In a projected plan, it is a slide.

import { findPracticeCard, practiceCards } from '../../../practice/cards.ts'
import { loadPractice } from '../../../practice/findQuestion.ts'
import { PRACTICE_LINK } from '../../../session/navigation/router.ts'
import type { LessonVisit } from '../../../session/state.ts'
import { useFollowedPosition } from '../../learn/course/navigation.ts'
import { LoadError } from '../../learn/lesson/LoadError.tsx'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import { PracticeQuestions } from '../../learn/practice/PracticeQuestions.tsx'
import { PRACTICE_TITLE, practiceTexts } from '../../learn/practice/texts.ts'
import { PlanBar } from '../../teach/plans/PlanBar.tsx'
import { Handouts } from '../../teach/practice/Handouts.tsx'
import { ProjectedPart } from '../../teach/projector/ProjectedPart.tsx'
import { ShrinkToFit } from '../../teach/projector/ShrinkToFit.tsx'
import { usePartBrief } from '../../teach/projector/usePartBrief.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import css from './LessonScreen.module.css'

const usePractice = createDownloadHook(async (kindId) => {
  const card = practiceCards.find(({ id }) => id === kindId)
  return card && loadPractice(card)
})

export function PracticeScreen({ visit }: { readonly visit: LessonVisit }) {
  const text = useText()
  const texts = useTexts(practiceTexts)
  const card = findPracticeCard(visit.id, visit.practice?.id ?? '')
  const caseId = visit.practice?.caseId
  const isKnown = card !== undefined && (caseId === undefined || card.cases.some(({ id }) => id === caseId))
  const { value: practice, retry } = usePractice(isKnown ? card.id : null)
  const position = useFollowedPosition()
  const isProjected = useScreenHas('slides')
  const brief = usePartBrief(isProjected ? position?.part : undefined)
  const questions = (
    <>
      {retry && <LoadError message={texts.failed} retry={retry} />}
      {isKnown && !practice && !retry && <LoadingMessage />}
      {practice && <PracticeQuestions practice={practice} entryId={visit.entryId} firstCaseId={caseId} />}
    </>
  )
  if (isProjected && position)
    return (
      <ProjectedPart position={position} brief={brief}>
        <div className={css.projected}>
          {/* Once it has been checked, the feedback follows the question, and scrolls into view. */}
          <ShrinkToFit onlyWith="[type=submit]">{questions}</ShrinkToFit>
        </div>
      </ProjectedPart>
    )
  return (
    <>
      <PlanBar />
      <main id="stage" className={css.practice} tabIndex={-1}>
        {!isKnown && (
          <>
            <p role="alert">{texts.unknown}</p>
            <a href={PRACTICE_LINK}>{text(PRACTICE_TITLE)}</a>
          </>
        )}
        {questions}
        {practice && <Handouts cards={[practice.card]} />}
      </main>
    </>
  )
}
