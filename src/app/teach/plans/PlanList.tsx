// A list of course plans, each with the learner's progress in it. A plan opens in a dialog.

import { isLinked, type Plan, totalMinutes } from '../../../runs/plans/plan.ts'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { isPartDone } from '../../learn/course/planProgress.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { progressTexts } from '../../learn/progress/texts.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './CoursePlans.module.css'

export function PlanList({ plans, onOpen }: { readonly plans: readonly Plan[]; onOpen(plan: Plan): void }) {
  return (
    <ul className={css.planList}>
      {plans.map((plan) => (
        <li key={plan.id}>
          <PlanButton plan={plan} onOpen={() => onOpen(plan)} />
        </li>
      ))}
    </ul>
  )
}

function PlanButton({ plan: { title, parts }, onOpen }: { readonly plan: Plan; onOpen(): void }) {
  const text = useText()
  const texts = useTexts(progressTexts)
  const { progress } = useProgress()
  const areDone = parts.filter(isLinked).map((part) => isPartDone(part, progress))
  const doneCount = areDone.filter(Boolean).length
  return (
    <button type="button" className={css.plan} aria-haspopup="dialog" onClick={onOpen}>
      <span className={css.title}>{text(title)}</span>
      <span className={css.minutes}>
        {doneCount > 0 ? texts.partsDone(doneCount, areDone.length) : text(formatMinutes(totalMinutes(parts)))}
      </span>
      <span className={css.progressBar}>
        {areDone.map((isDone, index) => (
          <span key={index} data-done={isDone} />
        ))}
      </span>
    </button>
  )
}
