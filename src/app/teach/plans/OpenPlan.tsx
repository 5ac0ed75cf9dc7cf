// Shows the course plan that the start page's address names, its editor, or the reason why a plan cannot be opened.
import { isPlanLink } from '../../../runs/plans/isPlan.ts'
import { planNameFromHash } from '../../../runs/plans/shortAddress.ts'
import { START_HASH } from '../../../session/navigation/router.ts'
import { usePlan } from '../../learn/course/followedPart.ts'
import { editPlanLink, planIdFromHash, slideIndexFromHash, teacherPlanLink } from '../../learn/course/navigation.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { toLocalizedText, useMessages } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { PlanProblem } from './PlanProblem.tsx'
import { PLAN_NOT_KEPT } from './texts.ts'

const HostedPlan = lazyComponent(async () => (await import('./HostedPlan.tsx')).HostedPlan)
const PlanDialog = lazyComponent(async () => (await import('./PlanDialog.tsx')).PlanDialog)
const PlanEditor = lazyComponent(async () => (await import('./PlanEditor.tsx')).PlanEditor)
const ReceivedPlan = lazyComponent(async () => (await import('./ReceivedPlan.tsx')).ReceivedPlan)

interface Props {
  readonly hash: string
  replaceHash(hash: string): void
}

export function OpenPlan({ hash, replaceHash }: Props) {
  const myPlans = useMyPlans(({ plans }) => plans)
  const id = planIdFromHash(hash)
  const plan = usePlan(id)
  const close = () => replaceHash(START_HASH)
  const view = { isForTeacher: hash.endsWith('&teach'), slideIndex: slideIndexFromHash(hash), onClose: close }
  const name = planNameFromHash(hash)
  if (name) return <HostedPlan key={name} name={name} {...view} />
  if (isPlanLink(hash)) return <ReceivedPlan key={hash} link={hash} replaceHash={replaceHash} onClose={close} />
  if (id === undefined) return null
  if (plan === 'loading') return <PlanLoading onClose={close} />
  if (plan === 'failed') return <PlanProblem why={toLocalizedText((m) => m.loading.failed)} onClose={close} />
  if (!plan) return <PlanProblem why={PLAN_NOT_KEPT} onClose={close} />
  if (hash === editPlanLink(plan) && myPlans.includes(plan))
    return <PlanEditor key={id} plan={plan} onDone={() => replaceHash(teacherPlanLink(plan))} onDeleted={close} />
  return <PlanDialog key={id} plan={plan} {...view} />
}

function PlanLoading({ onClose }: { onClose(): void }) {
  const { page } = useMessages()
  return (
    <Dialog title={page.textbooks} width="narrow" onClose={onClose}>
      <LoadingMessage />
    </Dialog>
  )
}
