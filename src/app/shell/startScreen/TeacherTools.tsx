// The links to a teacher's tools, below the ready-made classes.

import { MARKING_LINK } from '../../../session/navigation/router.ts'
import { editPlanLink, TEACHER_TEXTBOOKS_LINK } from '../../learn/course/navigation.ts'
import { addPlan } from '../../learn/course/planStore.ts'
import { HOMEWORK_TITLE } from '../../teach/homework/HomeworkButton.tsx'
import { NEW_PLAN_TITLE, planTexts } from '../../teach/plans/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { FOR_TEACHERS } from '../../ui/i18n/forTeachers.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { openDialog } from '../../ui/state/uiStore.ts'
import { TEACHERS_ID } from './sections.ts'
import css from './TeacherTools.module.css'

export function TeacherTools() {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(planTexts)
  const createPlan = () => location.replace(editPlanLink(addPlan({ title: NEW_PLAN_TITLE, parts: [] })))
  return (
    <section className={css.tools} aria-labelledby={TEACHERS_ID}>
      <h2 id={TEACHERS_ID} tabIndex={-1}>
        {text(FOR_TEACHERS)}
      </h2>
      <button type="button" className={controls.button} aria-haspopup="dialog" onClick={createPlan}>
        {texts.newPlan}
      </button>
      <button type="button" className={controls.button} aria-haspopup="dialog" onClick={() => openDialog('homework')}>
        {text(HOMEWORK_TITLE)}
      </button>
      <a className={controls.button} href={MARKING_LINK}>
        {m.page.markHomework}
      </a>
      <a className={controls.button} href={TEACHER_TEXTBOOKS_LINK}>
        {m.page.textbooks}
      </a>
    </section>
  )
}
