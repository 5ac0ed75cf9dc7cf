// Writes practice questions as Moodle's Cloze questions, with one category for each case. The reference for the blanks is
// `qtype_multianswer_extract_question`, in https://github.com/moodle/moodle/blob/37e50fd7/public/question/type/multianswer/questiontype.php
// Moodle adds up the marks of the blanks, so they are written in such a way that guessing earns little.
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

/** The easier a blank is to guess, the less it counts. */
const WEIGHT = { chosen: 1, ticked: 2, typed: 4 }

function writeBlanks(field: Field, value: Value, lang: Language): string {
  const items = [value].flat().map(String)
  const hint = (text: string) => `<br>${element('small', {}, text)}`
  const writeOptions = (options: readonly Option[], right: readonly string[], wrongMark = '') =>
    options
      .map((option) => `${right.includes(option.value) ? '=' : wrongMark}${escapeXml(labelText(option.label, lang))}`)
      .join('~')
  // By default, a wrong tick only cancels one right tick, so ticking every box would often pay.
  const writeCheckboxes = (options: readonly Option[], right: readonly string[]) =>
    `{${WEIGHT.ticked}:MULTIRESPONSE_H:${writeOptions(options, right, '%-100%')}}${hint(handoutTexts[lang].wrongTick)}`
  switch (field.type) {
    case 'number':
    case 'tuple':
      return items.map((item) => `{${WEIGHT.typed}:NUMERICAL:=${item}}`).join(' ')
    case 'choice':
      return `{${WEIGHT.chosen}:MULTICHOICE:${writeOptions(field.options, items)}}`
    case 'several':
      return writeCheckboxes(field.options, items)
    case 'set': {
      // Moodle needs at least one right checkbox.
      const options = [...toOptions(range(field.min, field.max).map(String)), { value: 'none', label: NONE }]
      return writeCheckboxes(options, items.length > 0 ? items : ['none'])
    }
    case 'list': {
      // Moodle makes the box as wide as its longest alternative, which must not reveal the list's length.
      const filler = 'x'.repeat(3 * field.maxLength)
      const right = spellingsOf(items, lang).map((spelling) => `=${spelling}`)
      return `{${WEIGHT.typed}:SHORTANSWER:${[...right, filler].join('~')}}${hint(handoutTexts[lang].inOrder)}`
    }
  }
}

/** The items of a list have one digit, so they can also be typed without a separator. */
const SEPARATORS = [', ', ',', ' ', '; ', ';', '-', '']
const EMPTY = { en: ['none', '-', '[]'], fr: ['aucun', 'aucune', '-', '[]'] }

/**
 * Moodle compares a typed text letter by letter, and shows the first spelling as the answer. Its wildcard would not do,
 * because `1*2` also matches “1, 1, 2” (`compare_string_with_wildcard`, in question/type/shortanswer/question.php).
 */
function spellingsOf(items: readonly string[], lang: Language): string[] {
  if (items.length === 0) return EMPTY[lang]
  const lists = new Set(SEPARATORS.map((separator) => items.join(separator)))
  return [...lists].flatMap((list) => [list, `[${list}]`, `(${list})`])
}
