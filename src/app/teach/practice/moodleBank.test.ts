import { expect, test } from 'vitest'
import { practiceCards } from '../../../practice/cards.ts'
import { findQuestion, loadPractice } from '../../../practice/findQuestion.ts'
import type { Value } from '../../../practice/question.ts'
import { formatValue } from '../../../practice/wording.ts'
import { writeBank } from './moodleBank.ts'

/** Returns the alternatives that earn marks, blank by blank. */
function readRightAlternatives(text: string): string[][] {
  return [...text.matchAll(/\{1:(?:NUMERICAL|MULTICHOICE|MULTIRESPONSE_H):([^{}#]+)\}/g)].map(([, alternatives = '']) =>
    alternatives.split('~').flatMap((alternative) => (alternative.startsWith('=') ? [alternative.slice(1)] : [])),
  )
}

test.for(practiceCards)('$id: each case is a category, whose blanks hold the key', { tags: ['long'] }, async (card) => {
  const practice = await loadPractice(card)
  const questions = await Promise.all(card.cases.map(({ id }) => findQuestion(practice, id, 1)))
  for (const lang of ['en', 'fr'] as const) {
    const categories = writeBank(practice, questions, lang).split('<question type="category">').slice(1)
    expect(categories).toHaveLength(card.cases.length)
    for (const [index, { fields, key }] of questions.entries()) {
      const category = categories[index] ?? ''
      const title = card.cases[index]?.title[lang]
      const [, text = ''] = /<questiontext format="html">(.*)<\/questiontext>/s.exec(category) ?? []
      const blanks = readRightAlternatives(text)
      const isEmptyList = (at: number) => fields[at]?.type === 'list' && String(key[at]) === ''
      const expected = fields.flatMap((field, at) =>
        isEmptyList(at) ? [] : formatValue(field, key[at] as Value, lang),
      )

      expect(category).toContain(`/${title}</text>`)
      expect(category.match(/<question type="cloze">/g)).toHaveLength(1)
      expect(blanks).toHaveLength(text.split('{').length - 1)
      expect(blanks.filter((right) => right.length === 0)).toEqual([])
      expect(
        blanks
          .flat()
          .filter((item) => item !== '–')
          .join(', '),
      ).toBe(expected.join(', '))
      expect(text).not.toMatch(/seed|href|http|#\//)
    }
  }
})
