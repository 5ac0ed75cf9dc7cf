import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { sample } from '../../../../tests/tools/level.ts'
import { untranslated } from '../../../runs/plans/plan.ts'
import { parsePlanFile, writePlanFile } from '../../../runs/plans/planFile.ts'
import { readPlanLink } from '../../../runs/plans/planLink.ts'
import { createFakeStorage } from '../../../session/testing/fakeStorage.ts'
import { BUILT_INS } from './builtIns.ts'
import { plans as builtInPlans } from './plans.ts'
import { sharedPlanLink } from './sharedPlanLink.ts'

let storage = createFakeStorage()

beforeEach(() => {
  storage = createFakeStorage()
  vi.stubGlobal('localStorage', storage.entries)
})
afterEach(() => void vi.unstubAllGlobals())

async function openTab() {
  vi.resetModules()
  const store = await import('./planStore.ts')
  return { ...store, titles: () => store.useMyPlans.getState().plans.map(({ title }) => title.en) }
}

const planCalled = (title: string) => ({ title: untranslated(title), parts: [] })

test.each(builtInPlans)('a copy of the plan $id can be stored without loss', ({ id: _, ...content }) => {
  expect(parsePlanFile(writePlanFile(content))).toEqual({ plan: content })
})

test('two tabs keep each other’s plans, and leave alone an entry from a newer version', async () => {
  storage.entries['faultline.plan.my-0'] = '{"faultlinePlan": 3}'
  const first = await openTab()
  const second = await openTab()
  first.addPlan(planCalled('Week 1'))
  second.addPlan(planCalled('Week 2'))
  second.deletePlan(second.addPlan(planCalled('Draft')))
  expect((await openTab()).titles().sort()).toEqual(['Week 1', 'Week 2'])
  expect(storage.entries['faultline.plan.my-0']).toBe('{"faultlinePlan": 3}')
})

test('a received plan is kept once, and never replaces one with the same title', async () => {
  const { addPlan, keepReceivedPlan, useMyPlans } = await openTab()
  const own = addPlan({ ...planCalled('Week 1'), notes: untranslated('Mine') })
  const theirs = { ...planCalled('Week 1'), notes: untranslated('Theirs') }
  const received = keepReceivedPlan(theirs)
  expect(keepReceivedPlan(theirs)).toBe(received)
  expect(new Set(useMyPlans.getState().plans)).toEqual(new Set([own, received]))
})

test.each(sample(builtInPlans, 3))(
  'the link of a copy of $id with notes opens that copy',
  { tags: 'long' },
  async (builtIn) => {
    const { addPlan, keepReceivedPlan, useMyPlans } = await openTab()
    const notes = untranslated('Mine')
    const own = addPlan({ ...builtIn, notes, parts: builtIn.parts.map((part) => ({ ...part, notes })) })
    for (const includesNotes of [false, true]) {
      const read = await readPlanLink((await sharedPlanLink(own, { includesNotes })).hash, BUILT_INS)
      expect('plan' in read && keepReceivedPlan(read.plan)).toEqual(own)
    }
    expect(useMyPlans.getState().plans).toEqual([own])
  },
)

test('without storage, a plan stays in the tab and is marked as unsaved', async () => {
  vi.stubGlobal('localStorage', undefined)
  const { addPlan, useMyPlans } = await openTab()
  const plan = addPlan(planCalled('Week 1'))
  expect(useMyPlans.getState()).toEqual({ plans: [plan], unsavedIds: [plan.id] })
})

test('a tab that missed a change to a plan neither replaces nor deletes it', async () => {
  const plan = (await openTab()).addPlan(planCalled('Week 1'))
  const first = await openTab()
  const second = await openTab()
  const third = await openTab()
  first.savePlan({ ...plan, title: untranslated('Sagas') })
  second.savePlan({ ...plan, title: untranslated('Raft') })
  third.deletePlan(plan)
  expect((await openTab()).titles().sort()).toEqual(['Raft', 'Sagas'])
})

test('a plan that storage refused is saved when the teacher returns to the tab, beside another tab’s version', async () => {
  const plan = (await openTab()).addPlan(planCalled('Week 1'))
  const second = await openTab()
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  const first = await openTab()
  storage.isFull = true
  first.savePlan({ ...plan, title: untranslated('Sagas') })
  storage.isFull = false
  second.savePlan({ ...plan, title: untranslated('Raft') })
  page.dispatchEvent(new Event('focus'))
  expect(first.titles().sort()).toEqual(['Raft', 'Sagas'])
  expect(first.useMyPlans.getState().unsavedIds).toEqual([])
})
