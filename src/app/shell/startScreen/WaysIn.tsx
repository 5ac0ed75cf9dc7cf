// One short way in for each kind of visitor.

import { DESIGNER_LINK, LESSONS_LINK, PRACTICE_LINK, TEXTBOOKS_LINK } from '../../../session/navigation/router.ts'
import { planLink, TEACHER_TEXTBOOKS_LINK } from '../../learn/course/navigation.ts'
import { EXERCISES_PLAN_ID } from '../../learn/course/plans.ts'
import { useMissedQuestions } from '../../learn/progress/missedQuestions.ts'
import { ReviewButton } from '../../learn/progress/ReviewButton.tsx'
import { progressTexts } from '../../learn/progress/texts.ts'
import { planTexts } from '../../teach/plans/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { openDialog } from '../../ui/state/uiStore.ts'
import { COURSES_ID, goToSection, TEACHERS_ID } from './sections.ts'
import { useStartTexts } from './texts.ts'
import css from './WaysIn.module.css'

export function WaysIn() {
  const m = useMessages()
  const texts = useStartTexts()
  const { title: myProgress } = useTexts(progressTexts)
  const { plans } = useTexts(planTexts)
  return (
    <dl className={css.waysIn}>
      <dt>{texts.learners}</dt>
      <dd>
        <a className={controls.link} href={TEXTBOOKS_LINK}>
          {texts.textbook}
        </a>
        <a className={controls.link} href={LESSONS_LINK}>
          {m.page.lessons}
        </a>
        <button type="button" className={controls.link} onClick={() => goToSection(COURSES_ID, 'start')}>
          {plans}
        </button>
        <a className={controls.link} href={PRACTICE_LINK}>
          {m.palette.groups.practice}
        </a>
        <a className={controls.link} href={planLink({ id: EXERCISES_PLAN_ID })}>
          {m.learn.exercises}
        </a>
        <button type="button" className={controls.link} aria-haspopup="dialog" onClick={() => openDialog('progress')}>
          {myProgress}
        </button>
        <ReviewButton questions={useMissedQuestions()} className={controls.link} />
      </dd>
      <dt>{texts.teachers}</dt>
      <dd>
        <button type="button" className={controls.link} onClick={() => goToSection(TEACHERS_ID, 'center')}>
          {texts.teach}
        </button>
        <a className={controls.link} href={TEACHER_TEXTBOOKS_LINK}>
          {texts.textbooks}
        </a>
      </dd>
      <dt>{texts.engineers}</dt>
      <dd>
        <a className={controls.link} href={DESIGNER_LINK}>
          {texts.designSystem}
        </a>
      </dd>
    </dl>
  )
}
