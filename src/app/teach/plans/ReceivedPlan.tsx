// Opens the plan that a shared link carries. The link stays in the address bar, so that it can be bookmarked.
import { useEffect, useState } from 'react'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { keepReceivedPlan, useMyPlans } from '../../learn/course/planStore.ts'
import { PlanDialog } from './PlanDialog.tsx'
import { PlanProblem } from './PlanProblem.tsx'

type Outcome = { readonly id: string } | { readonly why: LocalizedText }

export function ReceivedPlan({ link, onClose }: { readonly link: string; onClose(): void }) {
  const plans = useMyPlans((state) => state.plans)
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  useEffect(() => {
    void readPlanLink(link, BUILT_INS).then((result) =>
      setOutcome('why' in result ? result : keepReceivedPlan(result.plan)),
    )
  }, [link])
  if (outcome && 'why' in outcome) return <PlanProblem why={outcome.why} onClose={onClose} />
  const plan = plans.find(({ id }) => id === outcome?.id)
  return plan && <PlanDialog plan={plan} onClose={onClose} />
}
