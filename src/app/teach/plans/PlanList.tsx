// A list of course plans, each with the learner's progress in it. A plan opens in a dialog.

import { isLinked, type Plan, totalMinutes } from '../../../runs/plans/plan.ts'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { isPartDone } from '../../learn/course/planProgress.ts'
import { dateOfPlan } from '../../learn/course/planStore.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { progressTexts } from '../../learn/progress/texts.ts'
import { formatDate } from '../../ui/i18n/formatDate.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './CoursePlans.module.css'
import { planTexts } from './texts.ts'

export function PlanList({ plans, onOpen }: { readonly plans: readonly Plan[]; onOpen(plan: Plan): void }) {
  const { language } = useMessages()
  const texts = useTexts(planTexts)
  /** Says what tells a plan from its namesakes. */
  function describe(plan: Plan): string {
    const hasNamesake = plans.some((other) => other !== plan && other.title[language] === plan.title[language])
    if (!hasNamesake) return ''
    const date = formatDate(dateOfPlan(plan), language, { hasSeconds: true })
    return plan.hosted ? `${date} · ${texts.hosted}` : date
  }
  return (
    <ul className={css.planList}>
      {plans.map((plan) => (
        <li key={plan.id}>
          <PlanButton plan={plan} subtitle={describe(plan)} onOpen={() => onOpen(plan)} />
        </li>
      ))}
    </ul>
  )
}

interface ButtonProps {
  readonly plan: Plan
  readonly subtitle: string
  onOpen(): void
}

function PlanButton({ plan: { title, parts }, subtitle, onOpen }: ButtonProps) {
  const text = useText()
  const texts = useTexts(progressTexts)
  const { progress } = useProgress()
  const areDone = parts.filter(isLinked).map((part) => isPartDone(part, progress))
  const doneCount = areDone.filter(Boolean).length
  return (
    <button type="button" className={css.plan} aria-haspopup="dialog" onClick={onOpen}>
      <span>
        <span className={css.title}>{text(title)}</span>
        {subtitle && <span className={css.subtitle}>{subtitle}</span>}
      </span>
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
