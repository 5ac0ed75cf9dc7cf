import { describe, expect, test } from 'vitest'
import { importBank } from '../../../../../tests/practice/moodle.ts'
import { sample } from '../../../../../tests/tools/level.ts'
import { findEmoticons } from '../../../../../tests/tools/moodleEmoticons.ts'
import { primer, registry } from '../../../../patterns/registry.ts'
import type { Plan, StoryPart } from '../../../../runs/plans/plan.ts'
import { stripMarkup } from '../../../../text/markup.ts'
import { escapeXml } from '../../../../text/xmlMarkup.ts'
import { activity } from '../../../learn/course/activities.ts'
import { practice } from '../../../learn/course/practiceParts.ts'
import { fileUrl, type QuizCategory, type QuizQuestion, type RichText, toMoodleXml } from '../../moodle/moodleXml.ts'
import { memoizeRecorder, type PlayedStep, playStory } from '../../stills/playStory.ts'
import { BASE_URL, requirePattern, testEnvironment, UNATTENDED } from '../testing.ts'
import { buildQuiz } from './buildQuiz.ts'

const storyPart = (pattern: string, id: string): StoryPart => ({
  kind: 'story',
  pattern,
  id,
  minutes: 3,
  title: { en: 'A story', fr: 'Une histoire' },
})
const withoutTags = (html: string) => html.replaceAll(/<[^>]*>/g, '')
const plain = (storyText: string) => escapeXml(stripMarkup(storyText))
const predictionsIn = (categories: readonly QuizCategory[]) =>
  categories.flatMap(({ questions }) => questions).filter((question): question is QuizQuestion => 'choices' in question)

function expectDrawingOf({ recorded, endUs, script }: PlayedStep, { html, files = [] }: RichText): void {
  expect(html).toContain(`alt="${recorded.run.pattern} at ${endUs}"`)
  expect(files).toHaveLength(script.twin ? 2 : 1)
  for (const { name } of files) expect(html).toContain(`src="${fileUrl(name)}"`)
}

async function storiesOf(pattern: string): Promise<StoryPart[]> {
  const { walkthroughs = [] } = await requirePattern(pattern)
  return walkthroughs.map(({ id }) => storyPart(pattern, id))
}

describe.each([primer, ...registry].map(({ id }, index) => [id, index] as const))('%s', (pattern, turn) => {
  const record = memoizeRecorder(testEnvironment('en').record)

  test.each(sample(['en', 'fr'] as const, 1, turn))(
    'exports every question in %s, with its premise and nothing that gives its answer away',
    { tags: 'long' },
    async (lang) => {
      for (const part of sample(await storiesOf(pattern), 1, turn)) {
        const { steps } = await playStory(part, record)
        const categories = await buildQuiz(part, { ...testEnvironment(lang), record }, UNATTENDED)
        const questions = predictionsIn(categories)
        const askingSteps = steps.filter(({ script }) => script.question)
        expect(questions).toHaveLength(askingSteps.length)
        expect(toMoodleXml(categories)).not.toMatch(/\*\*|\{\w+\}|undefined/)
        expect(findEmoticons(toMoodleXml(categories))).toEqual([])

        for (const [number, step] of askingSteps.entries()) {
          const { text, feedback, choices } = questions[number] ?? expect.unreachable()
          const next = steps[steps.indexOf(step) + 1] ?? expect.unreachable()
          const { caption, outcomes, script } = next
          const { asks, needsPicture } = step.script.question ?? expect.unreachable()
          const shown = withoutTags(text.html)
          const statement = plain(step.premise[lang]) + plain(asks[lang])
          expect(choices ? shown : shown.slice(0, statement.length)).toBe(statement)
          expect(shown).not.toContain(plain(caption[lang]))
          for (const { why } of outcomes ?? []) expect(shown).not.toContain(plain(why[lang]))
          expect(text.html).not.toContain(BASE_URL)
          if (needsPicture) expectDrawingOf(step, text)
          else expect(text.html).not.toContain('<img')

          expectDrawingOf(next, feedback)
          expect(withoutTags(feedback.html)).toContain(plain(caption[lang]))
          expect(feedback.html).toContain(`${BASE_URL}#/${pattern}?story=${part.id}&amp;step=${script.id}"`)
          if (!choices) continue
          expect(choices.map((choice) => [choice.isCorrect, withoutTags(choice.feedback.html)])).toEqual(
            outcomes?.map(({ right, why }) => [right === true, plain(why[lang])]),
          )
          expect(choices.filter(({ isCorrect }) => isCorrect)).toHaveLength(1)
        }
      }
    },
  )
})

test('a question that needs its picture has it after its text, and the next one has none', async () => {
  const categories = await buildQuiz(storyPart('chord', 'finding-a-key'), testEnvironment('en'), UNATTENDED)
  const [hops, join] = predictionsIn(categories)

  expect(hops?.text.html).toMatch(/^<p>A Chord ring .*How many hops .*<img /)
  expect(hops?.text.files).toHaveLength(1)
  expect(join?.text).toEqual({ html: expect.stringMatching(/^<p>In a Chord ring.*return\?<\/strong><\/p>$/) })
})

test('an open question lists its options, and explains them all in the feedback', async () => {
  const categories = await buildQuiz(storyPart('sidecar', 'who-stopped-the-shop'), testEnvironment('en'), UNATTENDED)
  const open = predictionsIn(categories).find(({ choices }) => choices === null)

  expect(open?.text.html).toMatch(/There is no single correct answer\.<\/p><ul><li>/)
  expect(open?.feedback.html.match(/<li>/g)).toEqual(open?.text.html.match(/<li>/g))
})

test('a plan gets one category per distinct story, and none for its other parts', async () => {
  const story = storyPart('saga', 'half-done')
  const parts = [story, { ...story, kind: 'challenge' as const }, { ...story }]
  const plan: Plan = { id: 'week-1', title: { en: 'Week 1', fr: 'Semaine 1' }, parts }

  const categories = await buildQuiz(plan, testEnvironment('fr'), UNATTENDED)

  expect(categories.map(({ path }) => path)).toEqual([['Faultline', 'Semaine 1', 'Une histoire']])
})

test('a story that a plan has twice is exported once, from its earliest start', async () => {
  const story = storyPart('saga', 'half-done')
  const parts = ['operator-resumes', 'dirty-read', 'stuck'].map((step) => ({ ...story, step }))

  const categories = await buildQuiz({ id: 'week-1', title: story.title, parts }, testEnvironment('en'), UNATTENDED)

  const answeringSteps = predictionsIn(categories).map(({ feedback }) => /step=([\w-]+)/.exec(feedback.html)?.[1])
  expect(categories).toHaveLength(1)
  expect(answeringSteps).toEqual(['stuck', 'progress-log'])
})

test('a plan’s practice and predictions share one file, with a category for each kind', { tags: 'long' }, async () => {
  const [proposal, task] = [practice('paxos/proposal'), activity('circuit-breaker/close-sooner')]
  const title = { en: 'Week 1', fr: 'Semaine 1' }
  const plan: Plan = { id: 'week-1', title, parts: [storyPart('saga', 'half-done'), task], extras: [proposal] }

  const categories = await buildQuiz(plan, testEnvironment('en'), UNATTENDED)

  const kinds = new Set(categories.map(({ path }) => path.slice(0, 3).join(' / ')))
  expect([...kinds]).toEqual(
    ['A story', task.title.en, proposal.title.en].map((name) => `Faultline / Week 1 / ${name}`),
  )
  const cases = categories.filter(({ path }) => path.length === 4)
  expect(cases.map(({ path }) => path[3])).toContain('A higher promise')
  expect(cases.map(({ questions }) => questions.length)).toEqual(cases.map(() => 5))
  expect(importBank(toMoodleXml(categories))).toHaveLength(5 * cases.length)
})
