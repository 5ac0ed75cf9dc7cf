// Opens a course plan that arrives as a file or a link. A plan that is refused changes nothing.

import { tooLarge } from '../../../runs/plans/errorTexts.ts'
import type { PlanResult } from '../../../runs/plans/planFile.ts'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import { readPlanFile } from '../../../runs/plans/readPlan.ts'
import { useSession } from '../../../session/store.ts'
import { inBoth } from '../../../text/sentences.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { planLink } from '../../learn/course/navigation.ts'
import { keepReceivedPlan } from '../../learn/course/planStore.ts'
import { lessonTexts } from '../../learn/lesson/texts.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import { findUnknownSection } from './lessonParts.ts'

const LESSON_NOT_LOADED = inBoth((lang) => lessonTexts[lang].failed)

/** Returns true if the plan was opened. Unlike a link, a file may be written by hand, so its sections are checked too. */
export async function openPlanFile(text: string): Promise<boolean> {
  const result = await readPlanFile(text)
  const why = 'plan' in result && (await findUnknownSection(result.plan).catch(() => LESSON_NOT_LOADED))
  return openPlan(why ? { why } : result)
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
