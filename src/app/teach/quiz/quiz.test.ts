import { describe, expect, test } from 'vitest'
import { sample } from '../../../../tests/tools/level.ts'
import { findQuestion } from '../../../practice/findQuestion.ts'
import { markAnswer } from '../../../practice/mark.ts'
import { range } from '../../../practice/numbers.ts'
import { type PlanPart, untranslated } from '../../../runs/plans/plan.ts'
import { activity } from '../../learn/course/activities.ts'
import { downloadChapter } from '../../learn/course/chapterPlanStore.ts'
import { chapterPlanIds } from '../../learn/course/chapters/textbookLinks.ts'
import { listChapters, textbooks } from '../../learn/course/chapters/textbooks.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { addPlan, useMyPlans } from '../../learn/course/planStore.ts'
import { EXERCISES_PLAN_ID, plans, primer } from '../../learn/course/plans.ts'
import { practice } from '../../learn/course/practiceParts.ts'
import { hasQuiz, quizLink, quizParts, quizSubject } from '../../learn/course/quiz.ts'
import { testEnvironment } from '../materials/testing.ts'
import { drawQuiz } from './drawQuiz.ts'
import { preparePrediction } from './preparePrediction.ts'
import { isPractice, loadPool, topicOf } from './questionPool.ts'
import { readQuizAddress } from './quizAddress.ts'
import { itemsOf, retryMisses, startRound } from './round.ts'

const poolOf = (...parts: PlanPart[]) => loadPool(quizParts({ parts }))
const chapterIds = listChapters(textbooks).flatMap(chapterPlanIds)
await Promise.all(chapterIds.map(downloadChapter))
const quizzedPlans = [...plans.filter(hasQuiz), ...chapterIds.map((id) => findPlan(id) ?? expect.unreachable(id))]

test('only the plan of exercises has no quiz', () => {
  expect(plans.filter((plan) => !hasQuiz(plan)).map(({ id }) => id)).toEqual([EXERCISES_PLAN_ID])
})

test('a quiz leaves out the steps that a plan skips, and takes a story’s earliest start', async () => {
  const common = { title: { en: 'A', fr: 'A' }, minutes: 5 }
  const whole = { ...common, kind: 'story', pattern: 'saga', id: 'half-done' } as const
  const from = (step: string) => ({ ...whole, step })
  const askedIn = async (...parts: PlanPart[]) => (await poolOf(...parts)).map(({ key }) => key.split('/').at(-1))
  expect(await askedIn(from('stuck'))).toEqual(['operator-resumes'])
  expect(await askedIn(from('stuck'), from('dirty-read'))).toEqual(['compensation-fails', 'operator-resumes'])
  expect(await askedIn(from('stuck'), whole)).toEqual(await askedIn(whole))
  expect(await askedIn({ ...common, kind: 'slide' }, { ...common, kind: 'lesson', id: 'saga' })).toEqual([])
})

describe.each(quizzedPlans.map((plan, turn) => [plan.id, plan, turn] as const))('%s', (_, plan, turn) => {
  test('has a question for each part, and a quiz mixes and spreads them', { tags: 'long' }, async () => {
    const pool = await loadPool(quizParts(plan))
    expect(pool).not.toEqual([])
    expect(new Set(pool.map(({ part }) => part)).size).toBe(quizParts(plan).length)
    for (const seed of range(1, 20)) {
      const quiz = drawQuiz(pool, seed)
      expect(new Set(quiz.map(({ key }) => key)).size).toBe(Math.min(pool.length, 10))
      expect(new Set(quiz.map(isPractice))).toEqual(new Set(pool.map(isPractice)))
      const predictions = quiz.filter((item) => !isPractice(item))
      const topics = new Set(pool.filter((item) => !isPractice(item)).map((item) => topicOf(item).id))
      expect(new Set(predictions.map((item) => topicOf(item).id)).size).toBe(Math.min(topics.size, predictions.length))
      // A question's premise may tell how the story's earlier questions turned out.
      for (const { part } of predictions) {
        const steps = quiz.flatMap((item) => (!isPractice(item) && item.part === part ? item.step : []))
        expect(steps).toEqual(steps.toSorted((first, second) => first - second))
      }
    }
  })

  test('asks questions that have one right answer, each with its own step', { tags: 'long' }, async () => {
    for (const item of sample(drawQuiz(await loadPool(quizParts(plan)), turn), 1, turn)) {
      if (isPractice(item)) {
        const question = await findQuestion(item.practice, item.caseId, turn)
        expect(markAnswer(question, question.key).isRight).toBe(true)
        continue
      }
      const { asking, outcomes } = await preparePrediction(item, testEnvironment('en').record)
      expect(asking.script.question).toBe(item.question)
      expect(outcomes.filter(({ right }) => right)).toHaveLength(1)
    }
  })
})

test('a quiz is as short as its material, and a repeated part counts once', async () => {
  const pool = await poolOf(practice('paxos/proposal'), practice('paxos/proposal'), activity('saga/step-done-twice'))
  expect(drawQuiz(pool, 1).map(({ part }) => part.id)).toEqual(Array(4).fill('proposal'))
})

test('a chapter’s quiz covers all of it, even what did not fit in its classes', async () => {
  const source = await readQuizAddress('#/quiz/ddia-1-ch5')
  const plan = 'why' in source ? expect.unreachable() : source.plan
  expect(quizParts(plan).map(({ pattern }) => pattern)).toContain('chain-replication')
  for (const chapter of quizzedPlans) expect(quizSubject(chapter).en).not.toMatch(/class \d of/)
})

test('an activity brings its prediction', async () => {
  const pool = await poolOf(activity('retry/calm-the-storm'))
  expect(new Set(pool.map(({ part }) => part.id))).toEqual(new Set(['predict-calm-the-storm']))
})

test('each retry asks only what is still missed, and remembers the first score', async () => {
  const pool = await poolOf(practice('paxos/proposal'))
  const first = { ...startRound(pool, 1), results: [true, false, true, false] }
  const second = { ...retryMisses(first, 2), results: [true, false] }
  expect(second.keys).toEqual([first.keys[1], first.keys[3]])
  expect(retryMisses(second, 3)).toEqual({ seed: 3, keys: [first.keys[3]], results: [], firstResults: first.results })
  expect(itemsOf(first, pool.slice(1))).toBeNull()
})

describe('a quiz’s link', () => {
  test('names a built-in plan, and survives the end of a sentence', async () => {
    expect(await readQuizAddress('#/quiz/Failures.')).toMatchObject({ shared: { hash: '#/quiz/failures' } })
  })

  test('carries a teacher’s own plan without its notes, and adds no plan to the student’s', async () => {
    const notes = untranslated('The answer is B.')
    const plan = addPlan({ title: untranslated('Week 1'), notes, parts: [{ ...primer, notes }] })
    const own = await readQuizAddress(quizLink(plan))
    const received = await readQuizAddress('why' in own ? '' : own.shared.hash)
    expect(received).toMatchObject({ plan: { title: plan.title, parts: [primer] } })
    expect(JSON.stringify(received)).not.toContain(notes.en)
    expect(useMyPlans.getState().plans).toHaveLength(1)
  })

  test.each(['#/quiz', '#/quiz/my-plan-elsewhere', '#/quiz?z=cut'])('%s is refused with a reason', async (hash) => {
    expect(await readQuizAddress(hash)).toHaveProperty('why')
  })
})
