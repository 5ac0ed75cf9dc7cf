// Checks that no released id is renamed or removed. ids.json lists the ids of every release up to 2.3.0.
import { expect, test } from 'vitest'
import * as library from '../../src/api/index.ts'
import { plans } from '../../src/app/learn/course/plans.ts'
import { designChallengeCards } from '../../src/designer/challenges/cards.ts'
import { outagePatterns } from '../../src/designer/outages/outagePatterns.ts'
import { TEMPLATES } from '../../src/designer/templates/templates.ts'
import { NODE_API } from '../../src/exercises/nodeApi.ts'
import { loadExercise } from '../../src/exercises/registry.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import released from './ids.json' with { type: 'json' }
import { type IdsByKind, ids, idsOf, idsOfCourses, idsOfExercise, stepsOf } from './ids.ts'

const terms = import.meta.glob<readonly { id: string }[]>('../../src/pattern*/**/terms.ts', {
  import: 'terms',
  eager: true,
})

function findMissing(before: IdsByKind, current: IdsByKind | null): string[] {
  return Object.entries(before).flatMap(([kind, list]) =>
    list.filter((id) => !current?.[kind]?.includes(id)).map((id) => `${kind}: ${id}`),
  )
}

test.each(Object.entries<IdsByKind>(released.patterns))('%s keeps its released ids', async (id, before) => {
  const pattern = await loadPattern(id)
  expect(findMissing(before, pattern && idsOf(pattern))).toEqual([])
})

test.each(Object.entries<IdsByKind>(released.exercises))(
  'the exercise %s keeps its released names',
  async (id, before) => {
    const exercise = await loadExercise(id)
    expect(findMissing(before, exercise && idsOfExercise(exercise))).toEqual([])
  },
)

test('plans, the glossary, the designer, the library and the learners’ API keep their released names', async () => {
  const { report } = await library.simulate({ pattern: 'retry', until: '100ms' })
  const current = {
    plans: ids(plans),
    terms: Object.values(terms).flatMap(ids),
    designChallenges: ids(designChallengeCards),
    designTemplates: ids(TEMPLATES),
    outageSteps: outagePatterns('en').flatMap(stepsOf),
    exports: Object.keys(library),
    reportFields: Object.keys(report),
    nodeApi: Object.keys(NODE_API),
  }
  expect(findMissing(released.others, current)).toEqual([])
})

test('practice and the textbooks keep their released links, and short plan links the parts and texts that they refer to', async () => {
  expect(findMissing(released.courses, await idsOfCourses())).toEqual([])
})
