// Opens a course plan that arrives as a file or a link. A plan that is refused changes nothing.
import { tooLarge } from '../../../runs/plans/errorTexts.ts'
import type { PlanResult } from '../../../runs/plans/planFile.ts'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import { readPlanFile } from '../../../runs/plans/readPlan.ts'
import { useSession } from '../../../session/store.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { planLink } from '../../learn/course/navigation.ts'
import { keepReceivedPlan } from '../../learn/course/planStore.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'

/** Returns true if the plan was opened. */
export async function openPlanFile(text: string): Promise<boolean> {
  return openPlan(await readPlanFile(text))
}

export async function openPlanLink(text: string): Promise<boolean> {
  return openPlan(await readPlanLink(text, BUILT_INS))
}

export function refuseLargePlan(): boolean {
  return openPlan({ why: tooLarge })
}

function openPlan(result: PlanResult): boolean {
  if ('plan' in result) {
    closeDialog()
    location.hash = planLink(keepReceivedPlan(result.plan))
  } else useSession.getState().showNotice(result.why)
  return 'plan' in result
}
