// A plan's link refers to built-in parts by their codes, and keeps whatever the teacher changed.
// @module-tag long
import { expect, test } from 'vitest'
import { deflate } from '../../../runs/links/deflate.ts'
import { codeOf } from '../../../runs/plans/abbreviations.ts'
import { newerFormat } from '../../../runs/plans/errorTexts.ts'
import { type PlanContent, untranslated } from '../../../runs/plans/plan.ts'
import { readPlanLink, writePlanLink } from '../../../runs/plans/planLink.ts'
import { BUILT_INS } from './builtIns.ts'
import { loadLibrary } from './library.ts'
import { plans, primer } from './plans.ts'

const libraryParts = (await loadLibrary()).flatMap(({ entries }) => entries.map(({ part }) => part))
const linkOf = async (plan: PlanContent) => (await writePlanLink(plan, BUILT_INS)).hash
const readFile = async (file: unknown) => readPlanLink(`#/plan?z=${await deflate(JSON.stringify(file))}&end`, BUILT_INS)

test('every built-in part has its own code, and a link can name its pattern', () => {
  expect(new Set(libraryParts.map(codeOf)).size, 'give the new part another id').toBe(libraryParts.length)
  expect(new Set(libraryParts.map(({ pattern }) => pattern))).toEqual(new Set(BUILT_INS.patternIds))
})

test('a released code keeps its meaning', async () => {
  expect(await readFile({ faultlinePlan: 2, title: 'Week 1', parts: ['lpy9hq'] })).toMatchObject({
    plan: { parts: [primer] },
  })
})

test.each(plans)('a copy of the plan $id comes back whole from its link', async ({ id: _, ...plan }) => {
  expect(await readPlanLink(await linkOf(plan), BUILT_INS)).toEqual({ plan })
})

test('the teacher’s own wording, durations and parts are kept', async () => {
  const plan: PlanContent = {
    title: untranslated('Semaine 4'),
    objectives: untranslated('Expliquer le lag.'),
    parts: [
      { ...primer, title: untranslated('Pour commencer'), minutes: 9 },
      { ...primer, notes: untranslated('Faire voter.') },
      { ...primer, kind: 'task', pattern: 'saga', id: 'outbox', instructions: untranslated('Essayez.') },
    ],
  }
  expect(await readPlanLink(await linkOf(plan), BUILT_INS)).toEqual({ plan })
})

test('fourteen built-in parts take under 250 characters', async () => {
  const parts = libraryParts.filter((_, index) => index % 15 === 0).slice(0, 14)
  expect((await linkOf({ title: untranslated('Semaine 4 : files de messages'), parts })).length).toBeLessThan(250)
})

test('a link with a part of a later release says so', async () => {
  expect(await readFile({ faultlinePlan: 2, title: 'Week 1', parts: ['zzzzzz'] })).toEqual({ why: newerFormat })
})
