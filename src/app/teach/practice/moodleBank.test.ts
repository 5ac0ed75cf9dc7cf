import { group, max, sum } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { sampleSize } from '../../../../tests/tools/level.ts'
import { findPracticeCard, type PracticeCard, practiceCards } from '../../../practice/cards.ts'
import { findQuestion, loadPractice } from '../../../practice/findQuestion.ts'
import { range } from '../../../practice/numbers.ts'
import type { Value } from '../../../practice/question.ts'
import { formatValue } from '../../../practice/wording.ts'
import { writeBank } from './moodleBank.ts'

interface Blank {
  readonly weight: number
  readonly type: string
  /** As Moodle's `qtype_multianswer_extract_question` computes them, by alternative. */
  readonly fractions: ReadonlyMap<string, number>
}

function readBlanks(text: string): Blank[] {
  const blanks = text.matchAll(/\{(\d+):(NUMERICAL|MULTICHOICE|MULTIRESPONSE_H|SHORTANSWER):([^{}#*\\]+)\}/g)
  return [...blanks].map(([, weight, type = '', list = '']) => {
    const alternatives = list.split('~').map((alternative) => /^(=|%(-?\d+)%)?(.+)$/.exec(alternative) ?? [])
    const hasBoxes = type === 'MULTIRESPONSE_H'
    const share = hasBoxes ? 1 / alternatives.filter(([, mark]) => mark === '=').length : 1
    const unmarked = hasBoxes && !alternatives.some(([, , percent]) => percent) ? -share : 0
    const fractions = alternatives.map(
      ([, mark, percent, label = '']) =>
        [label, mark === '=' ? share : percent ? Number(percent) / 100 : unmarked] as const,
    )
    return { weight: Number(weight), type, fractions: new Map(fractions) }
  })
}

const rightOf = ({ fractions }: Blank) => [...fractions].flatMap(([label, fraction]) => (fraction > 0 ? [label] : []))

/** A response is what was typed or chosen, or all that was ticked. */
const fractionOf = ({ fractions }: Blank, response: readonly string[]) =>
  Math.max(
    0,
    sum(response, (label) => fractions.get(label) ?? 0),
  )

function responsesTo(blank: Blank): string[][] {
  if (blank.type !== 'MULTIRESPONSE_H') return rightOf(blank).map((label) => [label])
  const parts = rightOf(blank).reduce<string[][]>((sets, label) => sets.flatMap((set) => [set, [...set, label]]), [[]])
  return [...parts, [...blank.fractions.keys()]]
}

/** The average mark of a student who knows the bank, and gives each blank the same response in every question. */
function bestConstantMark(questions: readonly (readonly Blank[])[]): number {
  const blanks = questions.flatMap((own) =>
    own.map((blank, at) => ({
      blank,
      place: `${at} ${blank.type}`,
      share: blank.weight / sum(own, ({ weight }) => weight),
    })),
  )
  const marks = [...group(blanks, ({ place }) => place).values()].map((alike) =>
    max(
      alike.flatMap(({ blank }) => responsesTo(blank)),
      (response) => sum(alike, ({ blank, share }) => share * fractionOf(blank, response)),
    ),
  )
  return sum(marks) / questions.length
}

const textsIn = (bank: string) =>
  [...bank.matchAll(/<questiontext format="html">(.*?)<\/questiontext>/gs)].map(([, text = '']) => text)

describe.for(practiceCards)('$id', { tags: ['long'] }, (card) => {
  test('each case is a category, whose blanks hold the key', async () => {
    const practice = await loadPractice(card)
    const questions = await Promise.all(card.cases.map(({ id }) => findQuestion(practice, id, 1)))
    for (const lang of ['en', 'fr'] as const) {
      const categories = writeBank(practice, questions, lang).split('<question type="category">').slice(1)
      expect(categories).toHaveLength(card.cases.length)
      for (const [index, { fields, key }] of questions.entries()) {
        const category = categories[index] ?? ''
        const [text = ''] = textsIn(category)
        const blanks = readBlanks(text)
        const shown = blanks.flatMap((blank) => rightOf(blank).slice(0, blank.type === 'SHORTANSWER' ? 1 : undefined))

        expect(category).toContain(`/${card.cases[index]?.title[lang]}</text>`)
        expect(category.match(/<question type="cloze">/g)).toHaveLength(1)
        expect(blanks).toHaveLength(text.split('{').length - 1)
        expect(shown.join(', ')).toBe(fields.map((field, at) => formatValue(field, key[at] as Value, lang)).join(', '))
        expect(text).not.toMatch(/seed|href|http|#\//)
      }
    }
  })

  test('the best constant answer earns less than half the marks', async () => {
    const practice = await loadPractice(card)
    const seeds = range(1, sampleSize(8, 30))
    const drawn = card.cases.flatMap(({ id }) => seeds.map((seed) => findQuestion(practice, id, seed)))
    const bank = writeBank(practice, await Promise.all(drawn), 'en')
    expect(bestConstantMark(textsIn(bank).map(readBlanks))).toBeLessThan(0.5)
  })
})

test('a list is marked as a whole, however it is spelt, in a box whose width gives nothing away', async () => {
  const practice = await loadPractice(findPracticeCard('consensus', 'append') as PracticeCard)
  const question = await findQuestion(practice, 'conflict', 1)
  const blankFor = (log: number[]) =>
    readBlanks(writeBank(practice, [{ ...question, key: ['yes', log] }], 'en'))[1] as Blank
  const marksOf = (...typed: string[]) => typed.map((text) => fractionOf(blankFor([1, 1, 2]), [text]))
  const widthOf = ({ fractions }: Blank) => max(fractions.keys(), (label) => label.length)

  expect(marksOf('1, 1, 2', '1,1,2', '1 1 2', '[1; 1; 2]', '112')).toEqual([1, 1, 1, 1, 1])
  expect(marksOf('1, 1', '1, 2', '1, 1, 2, 2', '2, 1, 1')).toEqual([0, 0, 0, 0])
  expect(widthOf(blankFor([1]))).toBe(widthOf(blankFor([1, 1, 1, 2, 2, 3, 3])))
})
