import { hasNotes, type Plan, withoutNotes } from '../../../runs/plans/plan.ts'
import { writePlanLink } from '../../../runs/plans/planLink.ts'
import { shortAddress } from '../../../runs/plans/shortAddress.ts'
import { BUILT_INS } from './builtIns.ts'
import { compareWithHost, nameOfPlan } from './hostingStore.ts'
import { planLink } from './navigation.ts'
import { isBuiltIn } from './plans.ts'

export type SharedLink = Awaited<ReturnType<typeof writePlanLink>>

/**
 * Returns the link that opens a plan in anyone's browser. That is its short address if the host last had this very plan, and
 * otherwise a link that contains it. A teacher's notes may give solutions, so they are left out by default.
 */
export async function sharedPlanLink(plan: Plan, { includesNotes = false } = {}): Promise<SharedLink> {
  if (isBuiltIn(plan)) return { hash: planLink(plan), tooLong: false }
  if (includesNotes && hasNotes(plan)) return writePlanLink(plan, BUILT_INS)
  const name = nameOfPlan(plan)
  if (name && (await compareWithHost(plan, name)) === 'current') return { hash: shortAddress(name), tooLong: false }
  return writePlanLink(withoutNotes(plan), BUILT_INS)
}
