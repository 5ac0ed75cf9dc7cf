// Shows a course plan, built in or not, with a link to each of its parts.

import { type ReactNode, useEffect, useState } from 'react'
import { hasNotes, isLinked, listPoints, type Plan, totalMinutes } from '../../../runs/plans/plan.ts'
import { Icon } from '../../../view/icons.tsx'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { PartAnchor } from '../../learn/course/PartAnchor.tsx'
import { hasStarted, indexToContinue, resumeLink } from '../../learn/course/planProgress.ts'
import { hasQuiz, QUIZ_TITLE, quizLink } from '../../learn/course/quiz.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { progressTexts } from '../../learn/progress/texts.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { ForTeachers } from '../../ui/components/ForTeachers.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import css from './CoursePlans.module.css'
import { PartEntry, SlideEntry } from './entries.tsx'
import { PlanActions } from './PlanActions.tsx'
import { preloadPlan } from './preloadPlan.ts'
import { planTexts } from './texts.ts'

const ChapterExtras = lazyComponent(async () => (await import('./ChapterExtras.tsx')).ChapterExtras, undefined, {
  preload: false,
})

export interface PlanView {
  /** True to start with a teacher's buttons unfolded. */
  readonly isForTeacher?: boolean
  /** The slide that the reader was led to. */
  readonly slideIndex?: number
  onClose(): void
}

interface Props extends PlanView {
  readonly plan: Plan
  /** For a hosted plan, how recent the browser's copy is. */
  readonly status?: ReactNode
}

export function PlanDialog({ plan, status, isForTeacher = false, slideIndex, onClose }: Props) {
  const text = useText()
  const texts = useTexts(planTexts)
  useEffect(() => void preloadPlan(plan), [plan])
  const [showsNotes, setShowsNotes] = useState(false)
  const duration = text(formatMinutes(totalMinutes(plan.parts))).replaceAll(' ', '\u00a0')
  const title = `${text(plan.title)}, ${duration}`
  return (
    <Dialog title={title} onClose={onClose}>
      {status}
      <div className={css.ways}>
        <StartButton plan={plan} />
        {hasQuiz(plan) && (
          <a className={`${controls.button} ${css.start}`} href={quizLink(plan)}>
            {text(QUIZ_TITLE)}
          </a>
        )}
      </div>
      <ForTeachers className={css.teachers} startsOpen={isForTeacher}>
        <PlanActions plan={plan} onRemoved={onClose} />
        {hasNotes(plan) && (
          <Checkbox
            className={css.notesSwitch}
            label={texts.teacherNotes}
            isChecked={showsNotes}
            onChange={setShowsNotes}
          />
        )}
        {showsNotes && plan.notes && <p className={css.notes}>{text(plan.notes)}</p>}
      </ForTeachers>
      {plan.objectives && (
        <ul className={css.objectives} aria-label={texts.objectives}>
          {listPoints(text(plan.objectives)).map((objective, index) => (
            <li key={index}>{objective}</li>
          ))}
        </ul>
      )}
      {plan.parts.length === 0 && <p className={css.help}>{texts.empty}</p>}
      <ol className={css.steps}>
        {plan.parts.map((part, index) => (
          <li key={index}>
            {part.kind === 'slide' ? (
              <SlideEntry plan={plan} index={index} part={part} isCurrent={index === slideIndex} />
            ) : (
              <PartEntry plan={plan} index={index} part={part} />
            )}
            {showsNotes && part.notes && <p className={css.partNotes}>{text(part.notes)}</p>}
          </li>
        ))}
      </ol>
      {plan.extras && <ChapterExtras plan={plan} />}
    </Dialog>
  )
}

/** Absent once every part is done. */
function StartButton({ plan }: { readonly plan: Plan }) {
  const { language } = useMessages()
  const texts = useTexts(progressTexts)
  const { progress } = useProgress()
  const index = indexToContinue(plan.parts, progress)
  const part = plan.parts[index]
  if (!part || !isLinked(part)) return null
  const href = resumeLink(part, progress, language, plan)
  return (
    <PartAnchor className={`${controls.primary} ${css.start}`} plan={plan} index={index} href={href}>
      <Icon name="play" size={16} />
      <span>{hasStarted(plan.parts, progress) ? texts.continue : texts.start}</span>
    </PartAnchor>
  )
}
