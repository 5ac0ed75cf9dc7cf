import { expect, test, vi } from 'vitest'
import { findDesignChallenge } from '../../../../designer/challenges/registry.ts'
import { defaultRun } from '../../../../pattern-api/initialRuns.ts'
import { writeLink } from '../../../../runs/links/link.ts'
import type { Plan, PlanPart, StoryPart } from '../../../../runs/plans/plan.ts'
import { playStory } from '../../stills/playStory.ts'
import { BASE_URL, requirePattern, testEnvironment, UNATTENDED } from '../testing.ts'
import { buildSlides } from './buildSlides.ts'

const common = { title: { en: 'A title', fr: 'Un titre' }, minutes: 5 }
const story = (pattern: string, id: string): StoryPart => ({ ...common, kind: 'story', pattern, id })
const planOf = (...parts: PlanPart[]): Plan => ({ id: 'week-1', title: { en: 'Week 1', fr: 'Semaine 1' }, parts })
const environment = testEnvironment('en')

test('a story has a slide per step, and each question has a slide before its answer', async () => {
  const part = story('idempotence', 'ask-again')
  const { steps } = await playStory(part, environment.record)

  const slides = await buildSlides(part, testEnvironment('fr'), UNATTENDED)

  expect(slides.map(({ kind }) => kind)).toEqual([
    'cover',
    ...steps.flatMap(({ script }) => (script.question ? ['step', 'question'] : ['step'])),
    'ending',
  ])
  for (const [index, slide] of slides.filter((candidate) => candidate.kind === 'step').entries()) {
    const { caption, outcomes, endUs, script } = steps[index] ?? expect.unreachable()
    expect(slide.link).toBe(`${BASE_URL}#/idempotence?story=ask-again&step=${script.id}`)
    expect(slide.caption).toBe(caption.fr)
    expect(slide.stills.map(({ description }) => description)).toEqual(
      Array(script.twin ? 2 : 1).fill(`idempotence at ${endUs}`),
    )
    expect(slide.answers.map(({ why }) => why)).toEqual(
      (outcomes ?? []).filter(({ right }) => right).map(({ why }) => why.fr),
    )
    if (script.question)
      expect(slides[slides.indexOf(slide) + 1]).toMatchObject({ link: slide.link, stills: slide.stills })
  }
})

test('a slide shows the end of its step, so it has a lead-in only where the run changes', async () => {
  async function leadInsOf(pattern: string, id: string) {
    const slides = await buildSlides(story(pattern, id), environment, UNATTENDED)
    return slides.flatMap((slide) => (slide.kind === 'step' && slide.leadIn) || [])
  }

  expect(await leadInsOf('consensus', 'how-raft-works')).toEqual([])
  expect(await leadInsOf('chord', 'finding-a-key')).toEqual([
    expect.stringContaining('start the same lookup again, and give n8'),
    expect.stringContaining('with and without fingers'),
    expect.stringContaining('n26'),
  ])
})

test('after an open question, every answer is explained and none is marked correct', async () => {
  const slides = await buildSlides(story('sidecar', 'who-stopped-the-shop'), environment, UNATTENDED)
  const discussed = slides.filter((slide) => slide.kind === 'step').find(({ answers }) => answers.length > 1)

  expect(discussed?.answers.some(({ isCorrect }) => isCorrect)).toBe(false)
})

test('a plan has a cover, and a slide for each task, challenge, exercise and saved run', async () => {
  const pattern = await requirePattern('leader-election')
  const run = { ...defaultRun(pattern), notes: [{ text: 'Who leads?' }] }
  const { hash } = await writeLink(run, pattern, { atUs: 2_000_000, comparison: { parameters: { nodes: 3 } } })
  const plan = planOf(
    { ...common, kind: 'task', pattern: 'saga', id: 'charged-twice', instructions: { en: 'Fix it.', fr: 'Corrigez.' } },
    { ...common, kind: 'challenge', pattern: 'leader-election', id: 'two-leaders' },
    { ...common, kind: 'exercise', pattern: 'rate-limiter', id: 'token-bucket' },
    { ...common, kind: 'run', pattern: 'leader-election', link: hash },
  )
  const challenge = pattern.challenges.find(({ id }) => id === 'two-leaders')
  const still = { description: 'leader-election at 2000000' }

  expect(await buildSlides(plan, environment, UNATTENDED)).toMatchObject([
    { kind: 'cover', heading: 'Week 1', link: expect.stringContaining('#/plan?z='), points: Array(4).fill('A title') },
    { context: ['Part 1 of 4', 'Task', '5 min'], paragraphs: ['Fix it.'], stills: [{}] },
    { link: `${BASE_URL}#/leader-election?challenge=two-leaders`, paragraphs: [challenge?.task.en], stills: [{}] },
    { link: `${BASE_URL}#/rate-limiter?exercise=token-bucket`, paragraphs: [expect.stringContaining('token bucket')] },
    { link: BASE_URL + hash, paragraphs: ['Who leads?'], stills: [still, still] },
  ])
})

test('a plan’s slides have the teacher’s points, a lesson’s or a section’s opening, and a situation’s explanation', async () => {
  const { card, situations } = await requirePattern('retry')
  const [situation] = situations
  const plan = planOf(
    { ...common, kind: 'slide', points: { en: '**One**\n \nTwo', fr: 'Un' }, notes: common.title },
    { ...common, kind: 'lesson', id: 'retry', section: 'the-problem' },
    { ...common, kind: 'run', pattern: 'retry', link: `#/retry?situation=${situation?.id}` },
    { ...common, kind: 'lesson', id: 'retry' },
    { ...common, kind: 'lesson', id: 'retry', section: 'check-yourself' },
  )

  const [, ...slides] = await buildSlides(plan, environment, UNATTENDED)

  expect(slides[0]).toEqual({
    kind: 'points',
    context: ['Part 1 of 5'],
    heading: 'A title',
    points: ['**One**', 'Two'],
  })
  expect(slides.slice(1)).toMatchObject([
    {
      link: `${BASE_URL}#/lesson/retry/the-problem`,
      paragraphs: [expect.stringMatching(/^You send a request and nothing comes back\./)],
      stills: [],
    },
    { explanation: situation?.summary.en, stills: [{}] },
    { paragraphs: [card.summary.en] },
    { paragraphs: [] },
  ])
})

test('a story from a step leaves out the steps before it, and the answer to their question', async () => {
  const slides = await buildSlides({ ...story('saga', 'half-done'), step: 'stuck' }, environment, UNATTENDED)

  expect(slides).toMatchObject([
    { kind: 'cover', link: `${BASE_URL}#/saga?story=half-done&step=stuck` },
    { kind: 'step', context: ['A title', 'Step 4 of 6'], answers: [] },
    { kind: 'step', context: ['A title', 'Step 5 of 6'] },
    { kind: 'question' },
    { kind: 'step', answers: [{ isCorrect: true }] },
    { kind: 'ending' },
  ])
})

test.each(['cold-start', 'slack-2022'])(
  'the slide of the design challenge %s has its goals and budget',
  { tags: 'long' },
  async (id) => {
    const { task, budget } = findDesignChallenge(id) ?? expect.unreachable()
    const plan = planOf({ ...common, kind: 'challenge', pattern: 'design', id })

    const [, slide] = await buildSlides(plan, environment, UNATTENDED)

    expect(slide).toMatchObject({
      paragraphs: [task.en],
      goals: expect.arrayContaining([
        expect.stringMatching(/^Recovery within .*% success/),
        expect.stringContaining(`At most ${budget} workers`),
      ]),
    })
  },
)

test('an outage has illustrated slides, and its last one cites the company’s report', async () => {
  const slides = await buildSlides(story('design', 'slack-2022'), environment, UNATTENDED)

  expect(slides[1]).toMatchObject({ stills: [{}], link: expect.stringContaining('#/design?story=slack-2022&step=') })
  expect(slides.at(-1)).toMatchObject({ source: { url: expect.stringContaining('slack') } })
})

test('a task’s link leaves out instructions that would not fit in its QR code', async () => {
  const instructions = { en: 'é'.repeat(400), fr: '' }
  const plan = planOf({ ...common, kind: 'task', pattern: 'saga', id: 'outbox', instructions })

  const [, slide] = await buildSlides(plan, environment, UNATTENDED)

  expect(slide).toMatchObject({ link: `${BASE_URL}#/saga?situation=outbox`, paragraphs: [instructions.en] })
})

test('a saved run is not simulated if it contains a program or cannot be read', async () => {
  const pattern = await requirePattern('rate-limiter')
  const run = { ...defaultRun(pattern, 'tokenBucket'), exercise: 'token-bucket', program: 'while (true) {}' }
  const { hash } = await writeLink({ ...run, notes: [{ text: 'Find the bug.' }] }, pattern)
  const savedRun = (link: string): PlanPart => ({ ...common, kind: 'run', pattern: 'rate-limiter', link })
  const record = vi.fn(environment.record)

  const slides = await buildSlides(
    planOf(savedRun(hash), savedRun('#/unknown')),
    { ...environment, record },
    UNATTENDED,
  )

  expect(record).not.toHaveBeenCalled()
  expect(slides.slice(1)).toMatchObject([
    { link: BASE_URL + hash, paragraphs: ['Find the bug.'], stills: [] },
    { paragraphs: [], stills: [] },
  ])
})

test('a teacher’s notes are not on the slides, not even inside the link to the plan', async () => {
  const notes = { en: 'The answer is 3.', fr: 'La réponse est 3.' }
  const part: PlanPart = { ...common, kind: 'exercise', pattern: 'rate-limiter', id: 'token-bucket' }

  expect(await buildSlides({ ...planOf({ ...part, notes }), notes }, environment, UNATTENDED)).toEqual(
    await buildSlides(planOf(part), environment, UNATTENDED),
  )
})

test('an abandoned export draws no further slide', async () => {
  const controller = new AbortController()
  const capture = vi.fn(environment.capture)
  const control = { signal: controller.signal, onProgress: () => controller.abort() }

  await expect(buildSlides(story('saga', 'half-done'), { ...environment, capture }, control)).rejects.toThrow()
  expect(capture).toHaveBeenCalledTimes(1)
})
