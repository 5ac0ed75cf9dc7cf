// Formats the results of a class for the terminal.

import { describeColumns } from '../../marking/describeColumns.ts'
import { countUnjudged, describeDoubts, needsMarkingByHand } from '../../marking/doubts.ts'
import { explainGrade } from '../../marking/explainGrade.ts'
import { type LinkResult, statusLabel } from '../../marking/linkResult.ts'
import type { Marks } from '../../marking/marks.ts'
import { isMissing, listOtherWork } from '../../marking/missing.ts'
import type { Submissions } from '../../marking/reading/submission.ts'
import { describeOtherRows } from '../../marking/remarks.ts'
import { fullNameOf, isFirstRow, type Student } from '../../marking/student.ts'
import { classSummary, HEADINGS, missingAnswers, noOtherWork, notJudgedCount } from '../../marking/texts.ts'
import { formatTable } from '../formatTable.ts'
import { type Io, toSafeLine } from '../io.ts'
import * as texts from './texts.ts'

type Language = Io['language']

/**
 * The maximum length of a printed name. Longer names are truncated, so that a long line mistaken for a name cannot push
 * the results off the screen.
 */
const NAME_WIDTH = 40

/** Formats the students' results for the terminal, with one line for each link, unmet requirement, status or doubt. */
export function formatResults(students: readonly Student[], items: readonly string[], language: Language): string {
  const results = students.flatMap((student) => {
    const { row, name, links, submissionStatus } = student
    const doubts = describeDoubts(student, items).filter(({ en }) => !links.some(({ why }) => why?.en === en))
    return [
      ...links.flatMap((link) => [
        [statusLabel(link, language), formatDetails(link, language)],
        ...(link.attempt && link.solved.length === 0 ? [['', link.attempt[language]]] : []),
        ...explainGrade(link.grade).map((line) => ['', line[language]]),
      ]),
      ...(submissionStatus === '' ? [] : [[texts.STATUS[language], submissionStatus]]),
      ...describeOtherRows(student, items, null).map((remark) => ['', texts.withOption(remark)[language]]),
      ...doubts.map((why) => [texts.TO_CHECK[language], texts.withOption(why)[language]]),
    ].map((cells) => [row, shortName(name), ...cells])
  })
  return joinLines(formatTable(results))
}

function shortName(name: string): string {
  return name.length > NAME_WIDTH ? `${name.slice(0, NAME_WIDTH - 1)}…` : name
}

/** Returns the lines that list the students who lack an answer, each above whatever else they handed in. */
export function formatMissing(
  students: readonly Student[],
  assigned: readonly string[],
  missingAsZero: boolean,
  language: Language,
): string[] {
  const lacking = students
    .filter(isFirstRow)
    .map((student) => ({ student, items: assigned.filter((item) => isMissing(student, item)) }))
    .filter(({ items }) => items.length > 0)
  if (lacking.length === 0) return []
  const count = lacking.reduce((sum, { items }) => sum + items.length, 0)
  const table = lacking.flatMap(({ student, items }) => {
    const work = listOtherWork(student, language)
    return [
      [student.row, shortName(fullNameOf(student)), items.join(', ')],
      ...(work.length > 0 ? work : [noOtherWork[language]]).map((piece) => ['', '', `  ${piece}`]),
    ]
  })
  const outcome = missingAsZero ? texts.missingCountAsZero : texts.missingStayEmpty
  return ['', `${missingAnswers(count)[language]} ${outcome[language]}`, ...formatTable(table)]
}

/** Formats the summary: identical solutions, totals, the rows to mark by hand, the `missing` lines, and how the class was read. */
export function formatSummary(
  { challenges, students, identical }: Marks,
  file: Submissions,
  missing: readonly string[],
  language: Language,
): string {
  const names = new Map(students.map(({ row, name }) => [row, `${name} (${row})`.trim()]))
  const groups = identical.map(({ challenge, rows }, index) => [
    index + 1,
    challenge,
    rows.map((row) => names.get(row)).join(', '),
  ])
  const totals = challenges.map((challenge) => {
    const unjudged = countUnjudged(students, challenge)
    return [
      students.filter(({ solved }) => solved.includes(challenge)).length,
      unjudged > 0 ? `${challenge} (${notJudgedCount(unjudged)[language]})` : challenge,
    ]
  })
  const doubtfulRows = students.filter((student) => needsMarkingByHand(student, challenges)).map(({ row }) => row)
  const lines = [
    ...(groups.length > 0 ? ['', HEADINGS.identical[language], ...formatTable(groups)] : []),
    '',
    classSummary(students.length, students.filter(({ solved }) => solved.length > 0).length)[language],
    ...formatTable(totals),
    ...(doubtfulRows.length > 0 ? [texts.rowsToCheck(doubtfulRows)[language]] : []),
    ...missing,
    '',
    ...describeColumns(file).map((line) => line[language]),
  ]
  return joinLines(lines)
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${toSafeLine(line)}\n`).join('')
}

function formatDetails({ file, solved, why }: LinkResult, language: Language): string {
  return [file, solved.join(', '), why?.[language]].filter(Boolean).join(' · ')
}
