// Shows the course plan that the start page's address names, its editor, or the reason why a plan cannot be opened.
import { isPlanLink } from '../../../runs/plans/isPlan.ts'
import { START_HASH } from '../../../session/navigation/router.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { editPlanLink, planIdFromHash, planLink, teacherPlanLink } from '../../learn/course/navigation.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { EXERCISES_PLAN_ID } from '../../learn/course/plans.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { PlanDialog } from './PlanDialog.tsx'
import { PlanProblem, ReceivedPlan } from './ReceivedPlan.tsx'
import { usePlanProblem } from './receivePlan.ts'
import { PLAN_NOT_KEPT } from './texts.ts'

const PlanEditor = lazyComponent(async () => (await import('./PlanEditor.tsx')).PlanEditor)

interface Props {
  readonly hash: string
  replaceHash(hash: string): void
}

export function OpenPlan({ hash, replaceHash }: Props) {
  const myPlans = useMyPlans(({ plans }) => plans)
  const problem = usePlanProblem()
  const close = () => replaceHash(START_HASH)
  if (problem) return <PlanProblem why={problem} onClose={() => usePlanProblem.setState(null, true)} />
  if (isPlanLink(hash)) return <ReceivedPlan key={hash} link={hash} onClose={close} />
  const id = planIdFromHash(hash)
  if (id === undefined) return null
  const plan = findPlan(id)
  if (!plan) return <PlanProblem why={PLAN_NOT_KEPT} onClose={close} />
  if (hash === editPlanLink(plan) && myPlans.includes(plan))
    return <PlanEditor key={id} plan={plan} onDone={() => replaceHash(planLink(plan))} onDeleted={close} />
  const isForStudents = id === EXERCISES_PLAN_ID && hash !== teacherPlanLink(plan)
  return <PlanDialog key={id} plan={plan} hasActions={!isForStudents} onClose={close} />
}
