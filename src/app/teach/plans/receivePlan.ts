// Opens a course plan that arrives as a file or a link. A plan that is refused changes nothing.

import { tooLarge } from '../../../runs/plans/errorTexts.ts'
import type { PlanResult } from '../../../runs/plans/planFile.ts'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import { readShortAddress } from '../../../runs/plans/readShortAddress.ts'
import { shortAddress } from '../../../runs/plans/shortAddress.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { hostedPlanId } from '../../learn/course/hostedCopies.ts'
import { planLink } from '../../learn/course/navigation.ts'
import { keepReceivedPlan } from '../../learn/course/planStore.ts'
import { readPlanFileWithSections } from '../../learn/lesson/lessonParts.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import { refreshCopy } from '../hosting/askHost.ts'

/** Returns true if the plan was opened. */
export async function openPlanFile(text: string): Promise<boolean> {
  return openPlan(await readPlanFileWithSections(text))
}

export async function openPlanLink(text: string): Promise<boolean> {
  const address = readShortAddress(text, location)
  if (!address) return openPlan(await readPlanLink(text, BUILT_INS))
  if ('why' in address) return refuse(address.why)
  // Without a copy to fall back on, the page stays as it is until the file has been read.
  const failure = findPlan(hostedPlanId(address.name)) ? null : await refreshCopy(address.name)
  return failure ? refuse(failure.why) : goTo(shortAddress(address.name))
}

export function refuseLargePlan(): boolean {
  return refuse(tooLarge)
}

function openPlan(result: PlanResult): boolean {
  return 'why' in result ? refuse(result.why) : goTo(planLink(keepReceivedPlan(result.plan)))
}

function goTo(hash: string): true {
  closeDialog()
  location.hash = hash
  return true
}

function refuse(why: LocalizedText): false {
  useSession.getState().showNotice(why)
  return false
}
