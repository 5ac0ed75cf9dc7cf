import { expect, test } from 'vitest'
import { catalogue } from '../../../patterns/catalogue.ts'
import { NO_PROGRESS, type ProgressKey } from '../../../runs/progress/progress.ts'
import { plans } from '../../learn/course/plans.ts'
import { findNextLink } from './findNextLink.ts'

function linkAfter(key: ProgressKey, planId?: string): string | undefined {
  const progress = { ...NO_PROGRESS, done: { [key]: { at: 1 } } }
  const followedPlan = plans.find(({ id }) => id === planId)
  return findNextLink({ progress, catalogue, myPlans: [], followedPlan, lang: 'en' })?.href
}

test.each<[ProgressKey, string]>([
  ['story:primer/one-server-or-many', '#/circuit-breaker?story=when-a-service-fails'],
  ['story:leader-election/one-leader-or-two', '#/consensus?story=how-raft-works'],
  ['story:paxos/how-paxos-works', '#/paxos?story=proposer-crash'],
  ['story:sharding/one-more-machine', '#/chord?story=finding-a-key'],
  ['lesson:saga', '#/saga?story=last-step-first'],
  ['challenge:retry/done-twice', '#/retry?story=endless-rush'],
])('after %s, Continue leads to %s', (key, link) => {
  expect(linkAfter(key)).toContain(link)
})

test('a learner who has only answered a question is offered to start the primer, not to continue it', () => {
  const progress = { ...NO_PROGRESS, answers: { 'case:logical-clocks/timestamps/vectors': { at: 1, right: false } } }
  expect(findNextLink({ progress, catalogue, myPlans: [], lang: 'en' })).toMatchObject({ isStart: true })
})

test('Continue stays in the plan that the learner follows', () => {
  expect(linkAfter('story:write-ahead-log/it-said-saved', 'data')).toBe('#/write-ahead-log?challenge=saved-then-gone')
})

test('Continue passes over a plan’s slides, and a lesson that was read elsewhere counts in it', () => {
  const common = { title: { en: 'A', fr: 'A' }, minutes: 5 }
  const slide = { ...common, kind: 'slide' } as const
  const parts = [
    slide,
    { ...common, kind: 'lesson', id: 'cqrs', section: 'costs' },
    slide,
    { ...common, kind: 'story', pattern: 'saga', id: 'half-done', step: 'stuck' },
  ] as const
  // That section has moved to the lesson on event sourcing.
  const progress = { ...NO_PROGRESS, done: { 'lesson:event-sourcing': { at: 1 } } }
  expect(findNextLink({ progress, catalogue, myPlans: [{ ...common, id: 'my-1', parts }], lang: 'en' })).toMatchObject({
    href: '#/saga?story=half-done&step=stuck&plan=my-1',
    position: { index: 3 },
  })
})

test('Continue returns to a plan’s section as a part of that plan, until its lesson is finished', () => {
  const part = { kind: 'lesson', id: 'retry', section: 'in-short', title: { en: 'A', fr: 'A' }, minutes: 5 } as const
  const context = { catalogue, myPlans: [{ id: 'my-1', title: part.title, parts: [part] }], lang: 'en' } as const
  const progress = { ...NO_PROGRESS, places: { 'lesson:retry/in-short': { at: 2, part: 'in-short', plan: 'my-1' } } }
  expect(findNextLink({ ...context, progress })).toMatchObject({
    href: '#/lesson/retry/in-short',
    position: { index: 0 },
  })
  const done = { 'lesson:retry': { at: 1 } }
  expect(findNextLink({ ...context, progress: { ...progress, done } })?.href).toContain('#/retry?story=')
})
