// The course plans kept in this browser, whether written here or received. Each has its own storage key. A tab only
// replaces a plan that it has shown: if two tabs disagree, both plans are kept. An entry that this version cannot read
// is left as it is. The copies of hosted plans are listed here too, but hostedCopies.ts stores them.
import { create } from 'zustand'
import { shallow } from 'zustand/shallow'
import { type Plan, type PlanContent, withoutNotes } from '../../../runs/plans/plan.ts'
import { parsePlanFile, writePlanFile } from '../../../runs/plans/planFile.ts'
import { keysWithPrefix } from '../../../session/persistence/storage.ts'
import { createStoredValues, onStorageChange, warnOfUnsavedWork } from '../../../session/persistence/storedValue.ts'
import { persistStorage } from '../../ui/state/persistStorage.ts'
import { readHostedCopies, writeHostedCopy } from './hostedCopies.ts'

const KEY_PREFIX = 'faultline.plan.'

interface MyPlans {
  /** Newest first. */
  readonly plans: readonly Plan[]
  /** The ids of the plans whose last change could not be stored. They last until the tab is closed. */
  readonly unsavedIds: readonly string[]
}

const storedPlan = createStoredValues<Plan | null>(KEY_PREFIX, (id) => ({
  parse(text) {
    const parsed = parsePlanFile(text ?? '')
    return 'plan' in parsed ? { ...parsed.plan, id } : null
  },
  print: (plan) => plan && writePlanFile(plan),
}))

/** The ids of the plans written in this tab, which storage may have refused. */
const writtenIds = new Set<string>()

function readPlans(): MyPlans {
  const storedIds = keysWithPrefix(KEY_PREFIX).map((key) => key.slice(KEY_PREFIX.length))
  const ids = [...new Set([...storedIds, ...writtenIds])].sort()
  const plans = [...ids.flatMap((id) => storedPlan(id).read() ?? []), ...readHostedCopies()]
  return {
    plans: plans.sort((a, b) => dateOfPlan(b) - dateOfPlan(a)),
    unsavedIds: ids.filter((id) => !storedPlan(id).isSaved()),
  }
}

export const useMyPlans = create<MyPlans>()(readPlans)

/** Updates the store, unless nothing has changed. */
function publish(): void {
  const latest = readPlans()
  const { plans, unsavedIds } = useMyPlans.getState()
  if (!shallow(latest.plans, plans) || !shallow(latest.unsavedIds, unsavedIds)) useMyPlans.setState(latest)
}

onStorageChange(() => {
  const { plans, unsavedIds } = useMyPlans.getState()
  for (const plan of plans) if (unsavedIds.includes(plan.id)) writePlan(plan)
  publish()
})

warnOfUnsavedWork(() => useMyPlans.getState().unsavedIds.length > 0)

/** True if storage holds a version of the plan that this tab has not shown. */
function isChangedElsewhere(id: string): boolean {
  const stored = storedPlan(id).read()
  return stored !== null && !useMyPlans.getState().plans.includes(stored)
}

function writePlan(edited: Plan): void {
  const plan = isChangedElsewhere(edited.id) ? { ...edited, id: newPlanId() } : edited
  writtenIds.add(plan.id)
  storedPlan(plan.id).update(() => plan)
}

export function savePlan(plan: Plan): void {
  writePlan(plan)
  publish()
  persistStorage()
}

export function deletePlan({ id, hosted }: Plan): void {
  if (hosted) writeHostedCopy(hosted.name, null)
  else if (!isChangedElsewhere(id)) storedPlan(id).update(() => null)
  publish()
}

/** An id starts with its creation time. */
function newPlanId(): string {
  return `my-${Date.now().toString(36)}${Math.random().toString(36).slice(2, 6)}`
}

/** Returns when a plan was created or received, in ms since 1970. */
export function dateOfPlan({ id, hosted }: Plan): number {
  return hosted?.receivedAt ?? (Number.parseInt(id.slice('my-'.length).slice(0, 8), 36) || 0)
}

function newPlan({ extras: _, chapterName: __, hosted: ___, ...content }: Omit<Plan, 'id'>): Plan {
  return { ...content, id: newPlanId() }
}

/** Saves the content as a new plan of the user's own. */
export function addPlan(content: Omit<Plan, 'id'>): Plan {
  const plan = newPlan(content)
  savePlan(plan)
  return plan
}

/** Adds a received plan, unless it is already kept, perhaps with notes that its link leaves out. It never replaces a plan. */
export function keepReceivedPlan(content: PlanContent): Plan {
  const file = writePlanFile(content)
  const isSame = (plan: Plan) => writePlanFile(plan) === file || writePlanFile(withoutNotes(plan)) === file
  const kept = useMyPlans.getState().plans.find((plan) => !plan.hosted && isSame(plan))
  if (kept) return kept
  const plan = newPlan(content)
  writePlan(plan)
  publish()
  return plan
}

/** Keeps what the host has under this name, in place of its earlier version. */
export function keepHostedPlan(name: string, content: PlanContent): void {
  writeHostedCopy(name, content)
  publish()
}
