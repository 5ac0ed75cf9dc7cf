// Opens the plan that a shared link carries. The link stays in the address bar, so that it can be bookmarked. A
// short address comes here only if it is mangled, and is then corrected.
import { useEffect, useEffectEvent, useState } from 'react'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import { readShortAddress } from '../../../runs/plans/readShortAddress.ts'
import { shortAddress } from '../../../runs/plans/shortAddress.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { keepReceivedPlan, useMyPlans } from '../../learn/course/planStore.ts'
import { PlanDialog } from './PlanDialog.tsx'
import { PlanProblem } from './PlanProblem.tsx'

type Outcome = { readonly id: string } | { readonly why: LocalizedText }

interface Props {
  readonly link: string
  replaceHash(hash: string): void
  onClose(): void
}

export function ReceivedPlan({ link, replaceHash, onClose }: Props) {
  const plans = useMyPlans((state) => state.plans)
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  const openHosted = useEffectEvent((name: string) => replaceHash(shortAddress(name)))
  useEffect(() => {
    const address = readShortAddress(link, location)
    if (address) return 'why' in address ? setOutcome(address) : openHosted(address.name)
    void readPlanLink(link, BUILT_INS).then((result) =>
      setOutcome('why' in result ? result : keepReceivedPlan(result.plan)),
    )
  }, [link])
  if (outcome && 'why' in outcome) return <PlanProblem why={outcome.why} onClose={onClose} />
  const plan = plans.find(({ id }) => id === outcome?.id)
  return plan && <PlanDialog plan={plan} onClose={onClose} />
}
