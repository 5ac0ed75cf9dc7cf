// The position of the open story or run in a teacher's own plan.
import { expect, test } from 'vitest'
import { readLink } from '../../../runs/links/link.ts'
import { partLink } from '../../../runs/plans/partLink.ts'
import { isLinked, type PlanPart, untranslated } from '../../../runs/plans/plan.ts'
import { useFollowedPart } from './followedPart.ts'
import { findPlanPosition, findRunPosition, findVisitPosition } from './navigation.ts'
import { addPlan } from './planStore.ts'

const common = { pattern: 'saga', minutes: 5, title: untranslated('Sagas') }
const story: PlanPart = { ...common, kind: 'story', id: 'half-done' }
const plan = addPlan({
  title: untranslated('Week 3'),
  parts: [
    story,
    { ...common, kind: 'run', link: '#/saga?seed=1' },
    { ...common, kind: 'run', link: '#/saga?seed=2' },
    { ...common, kind: 'task', id: 'outbox', instructions: untranslated('Try it.') },
    { ...common, kind: 'challenge', pattern: 'leader-election', id: 'two-leaders' },
    { ...common, kind: 'exercise', pattern: 'rate-limiter', id: 'token-bucket' },
    story,
  ],
})

/** Returns the index found for a link, when the part that the user last followed is `followedIndex`. */
async function indexOf(link: string, followedIndex: number): Promise<number | undefined> {
  useFollowedPart.setState({ planId: plan.id, index: followedIndex })
  const result = await readLink(link)
  if (!result.ok) throw new Error(result.why.en)
  const { run, walkthrough } = result
  return (walkthrough ? findPlanPosition(run.pattern, walkthrough) : findRunPosition(run))?.index
}

const links = plan.parts.filter(isLinked).map((part) => partLink(part, 'en', plan))

test('finds each part that the user follows, even if the plan repeats a story or a pattern', async () => {
  for (const [index, link] of links.entries()) expect(await indexOf(link, index)).toBe(index)
})

test('recognises any part but a saved run without having followed it', async () => {
  const found = []
  for (const link of links) found.push(await indexOf(link, -1))
  expect(found).toEqual([0, undefined, undefined, 3, 4, 5, 0])
})

test('a run of another pattern is not part of the plan', async () => {
  expect(await indexOf('#/retry', 1)).toBeUndefined()
})

test.each([
  ['the section that was followed', 'in-short', 1, 1],
  ['the section that Back leads to', 'the-problem', 1, 0],
  ['the section that was followed, when the reader goes on', 'jitter', 1, 1],
  ['a section that its link opens', 'in-short', -1, 1],
  ['no section, when its lesson is opened from elsewhere', null, -1, undefined],
])('a lesson is recognised as %s', (_, section, followedIndex, index) => {
  const parts = ['the-problem', 'in-short'].map(
    (id): PlanPart => ({ ...common, kind: 'lesson', id: 'retry', section: id }),
  )
  useFollowedPart.setState({ planId: addPlan({ title: common.title, parts }).id, index: followedIndex })
  expect(findVisitPosition({ id: 'retry', section })?.index).toBe(index)
})

test('a whole lesson stays the part when its reader comes to a section that is a part too', () => {
  const lesson: PlanPart = { ...common, kind: 'lesson', id: 'retry' }
  const { id } = addPlan({ title: common.title, parts: [{ ...lesson, section: 'in-short' }, lesson] })
  useFollowedPart.setState({ planId: id, index: 1 })
  expect(findVisitPosition({ id: 'retry', section: 'in-short' })?.index).toBe(1)
})
