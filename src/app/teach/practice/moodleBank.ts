// Writes practice questions as Moodle's Cloze questions, with one category for each case. The reference for the blanks is
// `qtype_multianswer_extract_question`, in https://github.com/moodle/moodle/blob/37e50fd7/public/question/type/multianswer/questiontype.php
// Moodle compares a typed text letter by letter, so a list is never typed: each of its items has a blank or a checkbox.
import type { Practice } from '../../../practice/findQuestion.ts'
import { range } from '../../../practice/numbers.ts'
import type { Field, Label, Option, Question, Value } from '../../../practice/question.ts'
import { labelText, NONE, toOptions, toTable } from '../../../practice/wording.ts'
import type { Language } from '../../../text/localizedText.ts'
import { element, escapeXml } from '../../../text/xmlMarkup.ts'
import { toMoodleXml } from '../materials/quiz/moodleXml.ts'
import { handoutTexts } from './texts.ts'

/** The text of a question has no link, no seed and no name of a case, any of which could give the answer away. */
export function writeBank({ card, pattern }: Practice, questions: readonly Question[], lang: Language): string {
  return toMoodleXml(
    card.cases.map(({ id, title }) => ({
      path: ['Faultline', pattern.card.title[lang], card.title[lang], title[lang]],
      description: '',
      questions: questions
        .filter(({ caseId }) => caseId === id)
        .map((question, index) => ({
          name: `${title[lang]} ${index + 1}`,
          text: { html: writeText(question, lang) },
          feedback: { html: question.working.map((step) => element('p', {}, step[lang])).join('') },
        })),
    })),
  )
}

function writeText({ prompt, setting, given, convention, fields, key }: Question, lang: Language): string {
  const { head, rows } = toTable(given)
  const writeRow = (cells: readonly Label[], tag: 'th' | 'td') =>
    `<tr>${cells.map((cell) => element(tag, {}, labelText(cell, lang))).join('')}</tr>`
  return [
    `<p>${element('strong', {}, prompt[lang])}</p>`,
    element('p', {}, setting[lang]),
    `<table class="table table-bordered w-auto">${writeRow(head, 'th')}${rows.map((row) => writeRow(row, 'td')).join('')}</table>`,
    element('p', {}, convention[lang]),
    ...fields.map(
      (field, at) =>
        `<div>${element('strong', {}, labelText(field.label, lang))} ${writeBlanks(field, key[at] as Value, lang)}</div>`,
    ),
  ].join('\n')
}

const LEFT_OVER = '–'

function writeBlanks(field: Field, value: Value, lang: Language): string {
  const items = [value].flat().map(String)
  function writeOptions(type: string, options: readonly Option[], right: readonly string[]): string {
    const alternatives = options.map(
      (option) => `${right.includes(option.value) ? '=' : ''}${escapeXml(labelText(option.label, lang))}`,
    )
    return `{1:${type}:${alternatives.join('~')}}`
  }
  switch (field.type) {
    case 'number':
    case 'tuple':
      return items.map((item) => `{1:NUMERICAL:=${item}}`).join(' ')
    case 'choice':
      return writeOptions('MULTICHOICE', field.options, items)
    case 'several':
      return writeOptions('MULTIRESPONSE_H', field.options, items)
    case 'set': {
      // Moodle needs at least one right checkbox.
      const options = [...toOptions(range(field.min, field.max).map(String)), { value: 'none', label: NONE }]
      return writeOptions('MULTIRESPONSE_H', options, items.length > 0 ? items : ['none'])
    }
    case 'list': {
      // The number of blanks must not reveal the list's length.
      const options = toOptions([LEFT_OVER, ...range(field.min, field.max).map(String)])
      const blanks = range(0, field.maxLength - 1).map((at) =>
        writeOptions('MULTICHOICE', options, [items[at] ?? LEFT_OVER]),
      )
      return `${blanks.join(' ')}<br>${element('small', {}, handoutTexts[lang].inOrder)}`
    }
  }
}
