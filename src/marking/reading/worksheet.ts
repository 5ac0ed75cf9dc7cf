// Recognises Moodle's offline grading worksheet, which mod/assign/gradingtable.php writes in the teacher's language
// (https://github.com/moodle/moodle, under public/ since Moodle 5.1).
import type { LocalizedText } from '../../text/localizedText.ts'
import { parsePoints } from '../points.ts'
import * as texts from '../texts.ts'
import type { Column } from './columns.ts'
import { normalize } from './headings.ts'
import type { ClassTable, Submissions } from './submission.ts'

/** Moodle's strings `recordid`, `gradenoun`, `maxgrade`, `lastmodifiedgrade`, `lastmodifiedsubmission` and `group`. */
const HEADINGS = {
  id: { en: 'Identifier', fr: 'Identifiant' },
  grade: { en: 'Grade', fr: 'Note' },
  maximum: { en: 'Maximum grade', fr: 'Note maximale' },
  modified: { en: 'Last modified (grade)', fr: 'Dernière modification (note)' },
  submitted: { en: 'Last modified (submission)', fr: 'Dernière modification (travail remis)' },
  group: { en: 'Group', fr: 'Groupe' },
} as const
/** Moodle refuses an upload unless it has these exact headings. */
const REQUIRED_HEADINGS = ['id', 'grade', 'modified'] as const

export interface Worksheet extends Pick<ClassTable, 'columns' | 'rows'> {
  readonly gradeIndex: number
  readonly maximumGrade: number
  /** The index of the feedback comments, or -1 if the assignment has none. */
  readonly feedbackIndex: number
}

/** Returns the index of one of Moodle's columns, or -1. */
export function indexOfHeading(columns: readonly Column[], key: keyof typeof HEADINGS): number {
  const spellings = Object.values(HEADINGS[key]).map(normalize)
  return columns.findIndex(({ heading }) => spellings.includes(normalize(heading)))
}

export function isWorksheet(columns: readonly Column[]): boolean {
  return REQUIRED_HEADINGS.every((key) => indexOfHeading(columns, key) >= 0)
}

/** An identifier is "Participant" and a number. Returns '' for any other row, such as the teacher's row of totals. */
export function participantNumberOf(cells: readonly string[], columns: readonly Column[]): string {
  return /(\d+)\s*$/.exec(cells[indexOfHeading(columns, 'id')] ?? '')?.[1] ?? ''
}

/** Returns null if the file is not a grading worksheet, and the reason if it is one that cannot be filled in. */
export function findWorksheet({ table }: Submissions): Worksheet | { readonly why: LocalizedText } | null {
  if (!table || !isWorksheet(table.columns)) return null
  const rows = table.rows.filter(({ cells }) => participantNumberOf(cells, table.columns) !== '')
  const maximumIndex = indexOfHeading(table.columns, 'maximum')
  // An assignment that is graded with a scale has no maximum grade.
  const [maximumGrade, ...others] = rows.flatMap(({ cells }) => parsePoints(cells[maximumIndex] ?? '') ?? [])
  if (!maximumGrade) return { why: texts.noMaximumGrade }
  if (others.some((other) => other !== maximumGrade)) return { why: texts.severalMaximumGrades }
  return {
    columns: table.columns.map(restoreHeading),
    rows,
    gradeIndex: indexOfHeading(table.columns, 'grade'),
    maximumGrade,
    feedbackIndex: table.columns.findIndex(isFeedbackColumn),
  }
}

export function isFeedbackColumn({ heading }: Column): boolean {
  return /feedback|retroaction/.test(normalize(heading))
}

/** Restores the exact spelling of a heading that Moodle looks for, in case a spreadsheet has changed it. */
function restoreHeading(column: Column): Column {
  const spellings = REQUIRED_HEADINGS.flatMap((key) => Object.values(HEADINGS[key]))
  const heading = spellings.find((spelling) => normalize(spelling) === normalize(column.heading))
  return { ...column, heading: heading ?? column.heading }
}
