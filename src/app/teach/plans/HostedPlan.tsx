// Opens the plan at a short address. The browser's copy shows at once, until the host's version replaces it.
import { hostedPlanId } from '../../learn/course/hostedCopies.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { refreshCopy } from '../hosting/askHost.ts'
import { CopyStatus } from '../hosting/CopyStatus.tsx'
import { hostingTexts } from '../hosting/texts.ts'
import { useHostRequest } from '../hosting/useHostRequest.ts'
import { PlanDialog, type PlanView } from './PlanDialog.tsx'
import { PlanProblem } from './PlanProblem.tsx'
import { PLAN_NOT_KEPT } from './texts.ts'

export function HostedPlan({ name, ...view }: PlanView & { readonly name: string }) {
  const texts = useTexts(hostingTexts)
  const request = useHostRequest(refreshCopy, name)
  const plan = useMyPlans(({ plans }) => plans.find(({ id }) => id === hostedPlanId(name)))
  if (plan) return <PlanDialog plan={plan} status={<CopyStatus {...request} />} {...view} />
  // Another tab may have removed the copy.
  if (request.outcome)
    return (
      <PlanProblem why={request.outcome.result?.why ?? PLAN_NOT_KEPT} onRetry={request.repeat} onClose={view.onClose} />
    )
  return (
    <Dialog title={texts.loading} width="narrow" onClose={view.onClose}>
      <LoadingMessage />
    </Dialog>
  )
}
