// Grades the exported bank of every kind as Moodle would.
import { mean, rollup, sum } from 'd3-array'
import { beforeAll, describe, expect, test } from 'vitest'
import { writeBank } from '../../src/app/teach/practice/moodleBank.ts'
import { practiceCards } from '../../src/practice/cards.ts'
import { drawDiagram } from '../../src/practice/diagram.ts'
import { findQuestion, listDraws, loadPractice, type Practice } from '../../src/practice/findQuestion.ts'
import { range } from '../../src/practice/numbers.ts'
import type { Answer, Question } from '../../src/practice/question.ts'
import { labelText } from '../../src/practice/wording.ts'
import type { Language } from '../../src/text/localizedText.ts'
import { sampleSize } from '../tools/level.ts'
import { findEmoticons } from '../tools/moodleEmoticons.ts'
import { type Cloze, enter, grade, importBank } from './moodle.ts'
import { bestConstantMark, bestRuleMark, followRecipes } from './recipes.ts'

const VERSIONS = sampleSize(8, 40)

describe.for(practiceCards)('$id', { tags: ['long'] }, (card) => {
  let practice: Practice
  const questions: Question[] = []

  beforeAll(async () => {
    practice = await loadPractice(card)
    for (const _ of range(1, VERSIONS))
      for (const { id } of listDraws(practice))
        questions.push(await findQuestion(practice, id, questions.length, { avoid: questions }))
  })

  /** A question's name ends with its number. */
  const exportBank = (lang: Language) =>
    importBank(writeBank(practice, questions, lang)).map((cloze) => {
      const question = questions[Number(cloze.name.split(' ').at(-1)) - 1] as Question
      const markOf = (answer: Answer) => grade(cloze, enter(cloze, question.fields, answer, lang))
      return { cloze, question, markOf }
    })

  test.for(['en', 'fr'] as const)('in %s, the key earns every mark, and no known mistake does', (lang) => {
    for (const { cloze, question, markOf } of exportBank(lang)) {
      expect(markOf(question.key), cloze.shown).toBe(1)
      for (const { answer } of question.mistakes) expect(markOf(answer), cloze.shown).toBeLessThan(1)
    }
  })

  test.for([
    ['en', 'Each part is worth the same. Within a part, each blank is worth the same.'],
    ['fr', 'Toutes les parties valent autant de points.'],
  ] as const)(
    'in %s, parts are worth the same, as are the blanks of a part, and the question says so',
    ([lang, rule]) => {
      for (const { cloze } of exportBank(lang)) {
        const weights = cloze.parts.map((blanks) => blanks.map(({ weight }) => weight))
        expect(new Set(weights.map((part) => sum(part))).size, cloze.shown).toBe(1)
        for (const part of weights) expect(new Set(part).size, cloze.shown).toBe(1)
        expect(cloze.shown.includes(rule), cloze.shown).toBe(weights.flat().length > 1)
        if (card.id === 'timestamps') expect(weights).toHaveLength(1)
      }
    },
  )

  test.for(['en', 'fr'] as const)('in %s, Moodle finds no emoticon', (lang) => {
    expect(findEmoticons(writeBank(practice, questions, lang))).toEqual([])
  })

  if (card.id === 'round-trip')
    test.for(['en', 'fr'] as const)(
      'in %s, a time is right as the feedback prints it, and only with its sign',
      (lang) => {
        for (const { cloze, question } of exportBank(lang)) {
          const [offset, bound] = question.key as [number, number]
          const [printed = ''] = /[−+]\d+\sms/.exec(question.working.map((step) => step[lang]).join()) ?? []
          for (const typed of [printed, printed.slice(0, -3), `${offset}ms`, String(offset).replace('-', '– ')])
            expect(grade(cloze, [typed, `±${bound}`]), typed).toBe(1)
          for (const typed of [`+/-${bound}`, `+/- ${bound} ms`, `+-${bound}`])
            expect(grade(cloze, [String(offset), typed]), typed).toBe(1)
          for (const typed of [String(-offset), `${offset}0`, ''])
            expect(grade(cloze, [typed, String(bound)]), typed).toBe(0.5)
        }
      },
    )

  // docs/moodle.md tells teachers that guessing or copying earns less than two thirds of the marks.
  test('guessing or copying earns no more than teachers are told', () => {
    const bank = exportBank('en')
    const means = rollup(
      bank.flatMap(({ question, markOf }) =>
        followRecipes(card.id, question).map(([name, answer]) => ({ name, mark: markOf(answer) })),
      ),
      (own) => mean(own, ({ mark }) => mark),
      ({ name }) => name,
    )
    const clozes = bank.map(({ cloze }) => cloze)
    means.set('the best constant', bestConstantMark(clozes)).set('the best rule of thumb', bestRuleMark(clozes))
    for (const [name, mark] of means) expect(mark, name).toBeLessThan(2 / 3)
  })

  if (card.id === 'decisions')
    test('the coordinator commits in a fair share of the questions that ask about it', () => {
      const answers = questions.flatMap(({ fields, key }) =>
        fields.flatMap((field, at) =>
          !field.isCopied && labelText(field.label, 'en').startsWith('Coordinator') ? [key[at]] : [],
        ),
      )
      expect(mean(answers, (answer) => Number(answer === 'commit'))).toBeGreaterThan(0.25)
    })

  test('every category has one question of each version, and no mark is negative', () => {
    const bank = exportBank('en')
    const sizes = rollup(
      bank,
      ({ length }) => length,
      ({ cloze }) => cloze.category,
    )
    expect([...sizes.values()]).toEqual(listDraws(practice).map(() => VERSIONS))
    for (const { cloze, question } of bank) {
      expect(cloze.category).toContain(`/${card.cases.find(({ id }) => id === question.caseId)?.title.en}`)
      for (const { weight, isMenu, fractions } of cloze.lines.flat()) {
        expect(weight).toBeGreaterThan(0)
        expect(new Set(fractions.values())).toEqual(new Set([0, 1]))
        if (isMenu) expect(sum(fractions.values())).toBe(1)
      }
    }
  })

  test('a question looks the same whatever its key, and does not name its case', () => {
    for (const { cloze, question } of exportBank('en')) {
      const other = questions.find(
        (one) => one !== question && JSON.stringify(one.fields) === JSON.stringify(question.fields),
      )
      const [swapped] = importBank(writeBank(practice, [{ ...question, key: (other ?? question).key }], 'en'))
      expect((swapped as Cloze).shown).toBe(cloze.shown)
      expect(cloze.shown).not.toMatch(/seed|href|http|#\/|[{}]/)
      for (const { title } of card.cases) expect(cloze.name + cloze.shown.split('<strong>')[1]).not.toContain(title.en)
    }
  })

  test('a diagram comes with its file', () => {
    const files = [...writeBank(practice, questions, 'fr').matchAll(/<file name="diagram.svg".*?>(.*?)</g)]
    const diagrams = questions.flatMap(({ given }) => ('table' in given ? [drawDiagram(given)] : []))
    expect(files.map(([, base64 = '']) => Buffer.from(base64, 'base64').toString()).sort()).toEqual(diagrams.sort())
    expect(exportBank('fr').filter(({ cloze }) => cloze.shown.includes('/diagram.svg'))).toHaveLength(diagrams.length)
  })

  test('a table has few enough columns for a phone', () => {
    for (const { cloze } of exportBank('en'))
      for (const row of cloze.shown.split('<tr>')) expect(row.split(/<t[hd]>/).length - 1).toBeLessThanOrEqual(8)
  })
})
