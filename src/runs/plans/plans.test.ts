// Course plans survive a trip through a file or a link, and a plan that cannot be read is refused with the cause.

import { describe, expect, test } from 'vitest'
import { findStory } from '../../pattern-api/prediction.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { readRunFile } from '../files/readRunFile.ts'
import { deflate } from '../links/deflate.ts'
import { readLink } from '../links/link.ts'
import { planInsteadOfRun } from '../reading/errorTexts.ts'
import { firstStepOf } from './firstStep.ts'
import { isPlanFile, isPlanLink } from './isPlan.ts'
import { partLink, taskOf } from './partLink.ts'
import { PLAN_LIMITS, type PlanContent, type SimulationPart, type StoryPart, untranslated } from './plan.ts'
import { writePlanFile } from './planFile.ts'
import { readPlanLink, writePlanLink } from './planLink.ts'
import { readPlanFile } from './readPlan.ts'
import { partFromFile, partFromLink } from './savedRun.ts'

const common = { pattern: 'saga', minutes: 10, title: untranslated('<b>“Sagas”</b> & **more** // #/retry') }
const { pattern: _, ...withoutPattern } = common
const task = { ...common, kind: 'task', id: 'outbox', instructions: untranslated('Try it.\nExplain.') } as const
const savedRun = (await partFromLink('#/saga?seed=7&at=2s')) as SimulationPart
const plan: PlanContent = {
  title: { en: 'Week 3', fr: 'Semaine 3' },
  notes: untranslated('Amphi B, 10 h 😀'),
  parts: [
    { ...common, kind: 'story', id: 'half-done', notes: untranslated('Ask first.') },
    task,
    { ...common, kind: 'challenge', pattern: 'leader-election', id: 'two-leaders' },
    { ...common, kind: 'exercise', pattern: 'rate-limiter', id: 'token-bucket' },
    savedRun,
    { ...common, kind: 'story', id: 'half-done', step: 'stuck' },
    { ...withoutPattern, kind: 'lesson', id: 'choosing-messaging' },
    { ...withoutPattern, kind: 'lesson', id: 'retry', section: 'the-problem' },
    { ...withoutPattern, kind: 'slide', points: { en: '- **One**\n<i>Two</i>', fr: 'Un' } },
    { ...withoutPattern, kind: 'slide' },
  ],
}
const file = writePlanFile(plan)
const { hash } = await writePlanLink(plan)
const url = `https://example.edu/faultline/${hash}`

const NO_BUILT_INS = { plans: [], patternIds: [], loadParts: async () => [] }

const fileWith = (part: unknown) => JSON.stringify({ faultlinePlan: 1, title: 'Week 3', parts: [part] })
const story = { story: 'saga/half-done', title: 'Sagas' }
const refusal = (cause: string) => ({ why: { en: expect.stringContaining(cause), fr: expect.any(String) } })

describe('a plan file', () => {
  test.each([
    ['as written', file],
    ['with a byte order mark and Windows line endings', `\uFEFF${file.replaceAll('\n', '\r\n')}`],
    ['with a comment and trailing commas', `// My plan\n${file.replace(/\}\n {2}\]/, '},\n],')}`],
    ['with numbers as text', file.replaceAll('"minutes": 10', '"minutes": "10 min"').replace(': 1,', ': "1",')],
    ['with a whole address for a run', file.replace('"run": "', '"run": "https://example.edu/faultline/')],
    ['with a run copied from HTML', file.replaceAll(/&(?=\w)/g, '&amp;')],
  ])('is read %s', async (_, text) => {
    expect(isPlanFile(text)).toBe(true)
    expect(await readPlanFile(text)).toEqual({ plan })
  })

  test('is written in the current version, whatever it holds', () => {
    expect(JSON.parse(writePlanFile(plan))).toHaveProperty('faultlinePlan', 3)
  })

  test('needs only a title for each part, in either language', async () => {
    expect(await readPlanFile(fileWith({ ...story, title: { fr: 'Les\nsagas' }, notes: null }))).toMatchObject({
      plan: { parts: [{ title: untranslated('Les sagas'), minutes: 5 }] },
    })
  })

  test.each([
    ['is incomplete', file.slice(0, 200)],
    ['not a Faultline course plan', '[]'],
    ['newer version', '{"faultlinePlan": 4, "chapters": []}'],
    ['“parts” field must be a list', '{"faultlinePlan": 1, "title": "Week 3"}'],
    ['Part 1 of this course plan cannot be opened. A part needs exactly one', fileWith('saga')],
    ['exactly one', fileWith({ ...story, run: '#/saga' })],
    ['Did you mean “notes”?', fileWith({ ...story, note: 'Ask first.' })],
    ['“title” field is missing', fileWith({ ...story, title: ' ' })],
    ['at most 120 characters', fileWith({ ...story, title: 'x'.repeat(121) })],
    ['“minutes” field is “1,5”', fileWith({ ...story, minutes: '1,5' })],
    ['separated by a slash', fileWith({ ...story, story: 'saga/half-done&step=2' })],
    ['Did you mean “half-done”?', fileWith({ ...story, story: 'saga/half-don' })],
    ['There is no challenge “win”', fileWith({ challenge: 'saga/win', title: 'Win' })],
    ['“instructions” field is missing', fileWith({ task: 'saga/outbox', title: 'Outbox' })],
    ['not a link to a run', fileWith({ run: 'https://example.edu/', title: 'Elsewhere' })],
    ['a link to a lesson', fileWith({ run: 'https://example.edu/#/lesson/saga', title: 'Read' })],
    ['There is no lesson “sagas”. Did you mean “saga”?', fileWith({ lesson: 'sagas', title: 'Read' })],
    ['must be a lesson’s id', fileWith({ lesson: '#/lesson/saga', title: 'Read' })],
    ['There is no story step “stuk”. Did you mean “stuck”?', fileWith({ ...story, step: 'stuk' })],
    ['not its number', fileWith({ ...story, step: 4 })],
    ['not its number', fileWith({ ...story, step: '4' })],
    ['There is no field “step”', fileWith({ lesson: 'saga', step: 'stuck', title: 'Read' })],
    ['“slide” field must be a text of at most 600', fileWith({ slide: 'x'.repeat(601), title: 'Long' })],
    ['“slide” field must be a text', fileWith({ slide: ['One', 'Two'], title: 'A list' })],
    ['link is incomplete', fileWith({ run: '#/saga?engine=4&seed=1', title: 'Cut' })],
  ])('is refused with “%s”', async (cause, text) => {
    expect(await readPlanFile(text)).toEqual(refusal(cause))
  })

  test('is not confused with a run whose note quotes one', () => {
    expect(isPlanFile(JSON.stringify({ faultline: 1, pattern: 'saga', notes: [{ text: file }] }))).toBe(false)
  })
})

describe('a plan link', () => {
  test.each([
    ['as written', url],
    ['in a sentence', `Here is the plan (${url}). See you on Monday!`],
    ['wrapped in a quoted email', url.replace(/.{72}/g, '$&\r\n> ')],
    ['percent-encoded', encodeURIComponent(url)],
    ['with HTML entities and tracking', `${url.replace('&', '&amp;')}&utm_source=mail`],
    ['without its end marker', url.replace(/&end$/, '')],
  ])('is read %s', async (_, text) => {
    expect(isPlanLink(text)).toBe(true)
    expect(await readPlanLink(text, NO_BUILT_INS)).toEqual({ plan })
  })

  test.each([
    ['damaged or incomplete', url.slice(0, -40)],
    ['damaged or incomplete', '#/plan'],
    ['capital letters', url.toUpperCase()],
    ['more than one link', `${url} and #/saga`],
  ])('is refused with “%s”', async (cause, text) => {
    expect(await readPlanLink(text, NO_BUILT_INS)).toEqual(refusal(cause))
  })

  test('is refused if it unpacks to more than 1 MB', async () => {
    expect(await readPlanLink(`#/plan?z=${await deflate(' '.repeat(2e6))}&end`, NO_BUILT_INS)).toEqual(
      refusal('too large'),
    )
  })
})

test('a task with the longest title and instructions opens with its instructions intact', async () => {
  const title = 't'.repeat(PLAN_LIMITS.title)
  const instructions = 'i'.repeat(PLAN_LIMITS.instructions)
  const longest = { ...task, title: untranslated(title), instructions: untranslated(instructions) }
  const result = await readLink(partLink(longest, 'en'))
  expect(result.ok && taskOf(result.run)).toEqual({ question: expect.stringMatching(/^t+…$/), instructions })
})

test('a saved run keeps its moment and its program', async () => {
  expect(await readLink(partLink(savedRun, 'en'))).toMatchObject({ run: { seed: 7 }, atUs: 2_000_000 })
  const run = { pattern: 'rate-limiter', exercise: 'token-bucket', program: 'while (true) {}' }
  const part = (await partFromFile(new Blob([JSON.stringify({ faultline: 1, ...run })]))) as SimulationPart
  expect(await readLink(partLink(part, 'en'))).toMatchObject({ run })
})

test.each([
  ['#/saga?story=half-done', undefined],
  ['#/saga?story=half-done&step=partly-committed', undefined],
  ['#/saga?story=half-done&step=stuck&plan=orders', 'stuck'],
  ['#/saga?story=half-done&step=2', 'dirty-read'],
  ['#/primer?story=one-server-or-many&step=false-positive', 'partial-failure'],
])('%s becomes its story, from the step %s', async (link, step) => {
  const part = (await partFromLink(link)) as StoryPart
  expect([part.kind, part.step]).toEqual(['story', step])
})

test('a plan that names a step by its former id starts at the renamed step', async () => {
  const result = await readPlanFile(
    fileWith({ story: 'primer/one-server-or-many', step: 'false-positive', title: 'A' }),
  )
  const [part] = 'plan' in result ? result.plan.parts : []
  const primer = findStory(await loadPattern('primer'), 'one-server-or-many') ?? expect.unreachable()
  expect(primer.steps[firstStepOf(primer, part)]?.id).toBe('partial-failure')
})

test('a situation gives its title to its part, unless the run has been changed', async () => {
  const { situations, card } = (await loadPattern('partitioned-log')) ?? expect.unreachable()
  const { title } = situations.find(({ id }) => id === 'retention') ?? expect.unreachable()
  expect(await partFromLink('#/partitioned-log?situation=retention&at=3s')).toMatchObject({ title })
  expect(await partFromLink('#/partitioned-log?situation=retention&seed=99')).toMatchObject({ title: card.title })
})

test('a plan that is given where a run is expected is called a plan, whatever its size', async () => {
  const refusal = { ok: false, why: planInsteadOfRun }
  const content = { title: { en: 'Week 1', fr: 'Semaine 1' }, parts: [] }
  expect(await readRunFile(writePlanFile(content))).toEqual(refusal)
  expect(await readRunFile(writePlanFile(content) + ' '.repeat(2_000_000))).toEqual(refusal)
  expect(await readLink((await writePlanLink(content)).hash)).toEqual(refusal)
})
