import { expect, test } from 'vitest'
import { chapterPlanIds } from '../src/app/learn/course/chapters/textbookLinks.ts'
import { listChapters, textbooks } from '../src/app/learn/course/chapters/textbooks.ts'
import { plans } from '../src/app/learn/course/plans.ts'
import { primer, registry } from '../src/patterns/registry.ts'
import saga from '../src/patterns/saga/pattern.ts'
import { untranslated } from '../src/runs/plans/plan.ts'
import { findUnspeakableLines } from '../tests/patterns/storyTexts.ts'
import { sample } from '../tests/tools/level.ts'
import { type Film, findFilms } from './films.ts'
import { formatScript, writeScript } from './script.ts'

async function linesOf(subject: string, lang: 'en' | 'fr' = 'en'): Promise<string[]> {
  const [film] = await findFilms([subject])
  return (await writeScript(film as Film, lang, 'full')).lines.map(({ text }) => text)
}

test('a story’s script has no markup, and reads each question with its answers', async () => {
  const question = saga.walkthroughs
    ?.find(({ id }) => id === 'half-done')
    ?.steps.find((step) => step.question)?.question
  const lines = await linesOf('saga/half-done', 'fr')
  const index = lines.indexOf(question?.asks.fr.replaceAll('*', '') ?? '')
  expect(lines.slice(index + 1, index + 3)).toEqual([
    expect.stringMatching(/^Première réponse\s:/),
    expect.stringMatching(/^Deuxième réponse\s:/),
  ])
  expect(lines.join()).not.toMatch(/[*{]/)
})

test('a story’s script begins with the pattern’s purpose, explains each step, and names the right answer', async () => {
  const lines = await linesOf('consensus/how-raft-works')
  expect(lines.slice(0, 3)).toEqual([
    'Consensus (Raft)',
    expect.stringMatching(/^Raft keeps an identical log/),
    'How does Raft work?',
  ])
  expect(lines).toContainEqual(expect.stringContaining('a new numbered period, called a term'))
  expect(lines).toContain('First answer: 2 votes')
  expect(lines).toContain('The second answer was right: 3 votes')
})

test.for([
  ...sample(
    [primer, ...registry].map(({ id }) => id),
    4,
  ),
  'design',
  ...sample([...listChapters(textbooks).flatMap(chapterPlanIds), ...plans.map(({ id }) => id)]),
])('the full scripts of %s have more lines than those of version 1.4.0', { tags: ['long'] }, async (subject) => {
  const films = await findFilms([subject])
  expect(films).not.toEqual([])
  for (const film of films)
    for (const lang of sample(['fr', 'en'] as const)) {
      const [full, short] = [await writeScript(film, lang, 'full'), await writeScript(film, lang, 'short')]
      expect(full.lines.length, film.name).toBeGreaterThan(short.lines.length)
    }
})

test('a voice can say what each pattern is for', { tags: ['long'] }, async () => {
  for (const { load } of [primer, ...registry]) {
    const { title, summary } = (await load()).default.card
    for (const lang of ['en', 'fr'] as const)
      expect(findUnspeakableLines([title[lang], summary[lang]], lang)).toEqual([])
  }
})

test('a run says its pattern’s purpose, its title and its closing sentence, which its link may replace', async () => {
  const conclusion = saga.situations.find(({ id }) => id === 'declined-card')?.point?.says.en
  const link = '#/saga?situation=declined-card'
  const purpose = [saga.card.title.en, saga.card.summary.en]
  expect(await linesOf(link)).toEqual([...purpose, conclusion])
  expect(await linesOf(`${link}&title=Twice&closing=Use+a+key.`)).toEqual([...purpose, 'Twice', 'Use a key.'])
  expect(await linesOf(`${link}&to=1s`)).toEqual(purpose)
})

test('a plan’s own text is not markup, and a line without words is not recorded', async () => {
  const instructions = untranslated('Cut a*b and c*d.\n***\nIs **this** <b>bold</b>?')
  const task = {
    kind: 'task',
    pattern: 'saga',
    id: 'outbox',
    title: untranslated('*'),
    minutes: 5,
    instructions,
  } as const
  const script = await writeScript(
    { name: 'plan', plan: { title: untranslated('Week *1*'), parts: [task] } },
    'en',
    'full',
  )
  expect(formatScript(script)).toBe(
    `01  Week *1*\n02  Saga\n03  ${saga.card.summary.en}\n04  Cut a*b and c*d.\n05  Is **this** <b>bold</b>?\n`,
  )
})

test('a plan’s script reads its slides and lessons, and leaves out a story’s skipped steps and their answer', async () => {
  const common = { title: untranslated('A title'), minutes: 5 }
  const story = { ...common, kind: 'story', pattern: 'saga', id: 'half-done' } as const
  const parts = [
    { ...common, kind: 'slide', points: untranslated('One *point*\nAnother') },
    { ...common, kind: 'lesson', id: 'saga' },
    { ...story, step: 'stuck' },
    { ...common, kind: 'lesson', id: 'saga', section: 'the-problem' },
  ] as const
  const script = await writeScript({ name: 'plan', plan: { title: untranslated('Week 1'), parts } }, 'en', 'full')
  const texts = script.lines.map(({ text }) => text)
  expect(texts.slice(0, 6)).toEqual(['Week 1', 'A title', 'One *point*', 'Another', 'A title', saga.card.summary.en])
  expect(texts.at(-1)).toMatch(/^Placing an order involves four services/)
  expect(script.parts[2]?.story?.steps.map(({ step, explanation }) => [step.id, explanation.length > 0])).toEqual([
    ['stuck', false],
    ['operator-resumes', false],
    ['progress-log', true],
  ])
})
