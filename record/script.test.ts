import { expect, test } from 'vitest'
import saga from '../src/patterns/saga/pattern.ts'
import { untranslated } from '../src/runs/plans/plan.ts'
import { type Film, findFilms } from './films.ts'
import { formatScript, writeScript } from './script.ts'

async function linesOf(subject: string, lang: 'en' | 'fr' = 'en'): Promise<string[]> {
  const [film] = await findFilms([subject])
  return (await writeScript(film as Film, lang)).lines.map(({ text }) => text)
}

test('a story’s script has no markup, and reads each question with its answers', async () => {
  const question = saga.walkthroughs
    ?.find(({ id }) => id === 'half-done')
    ?.steps.find((step) => step.question)?.question
  const lines = await linesOf('saga/half-done', 'fr')
  const index = lines.indexOf(question?.asks.fr.replaceAll('*', '') ?? '')
  expect(lines.slice(index + 1, index + 3)).toEqual([
    expect.stringMatching(/^Réponse I\s:/),
    expect.stringMatching(/^Réponse II\s:/),
  ])
  expect(lines.join()).not.toMatch(/[*{]/)
})

test('a run says its title and its closing sentence, which its link may replace', async () => {
  const conclusion = saga.situations.find(({ id }) => id === 'declined-card')?.point?.says.en
  const link = '#/saga?situation=declined-card'
  expect(await linesOf(link)).toEqual([saga.card.title.en, conclusion])
  expect(await linesOf(`${link}&title=Twice&closing=Use+a+key.`)).toEqual(['Twice', 'Use a key.'])
  expect(await linesOf(`${link}&to=1s`)).toEqual([saga.card.title.en])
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
  const script = await writeScript({ name: 'plan', plan: { title: untranslated('Week *1*'), parts: [task] } }, 'en')
  expect(formatScript(script)).toBe('01  Week *1*\n02  Cut a*b and c*d.\n03  Is **this** <b>bold</b>?\n')
})
