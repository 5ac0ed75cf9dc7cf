// Writes the files that Moodle's "Upload grading worksheet" reads. They follow Moodle's source
// (https://github.com/moodle/moodle, under public/ since Moodle 5.1):
// - mod/assign/feedback/offline/importgradeslib.php finds the columns by their exact headings. It reads only the
//   identifier, the grade, the grade's date, the markers' marks and the feedback, which is optional.
// - mod/assign/feedback/offline/locallib.php skips a grade that is empty, unchanged or above the maximum. It stores any
//   feedback cell that differs from the stored HTML, even an empty one. The worksheet only has the feedback as plain
//   text, so uploading that cell again would destroy its formatting.
// - lib/csvlib.class.php takes the first row as the headings, and requires the same number of cells in every row.
import { csvFormatRows } from 'd3-dsv'
import { BYTE_ORDER_MARK, withoutControlCharacters, withoutFormulas } from '../runs/files/csvLine.ts'
import { breakEmoticons } from '../text/moodleEmoticons.ts'
import { toUploadDate } from './moodleDate.ts'
import { isGrade, type MoodleGrade } from './moodleGrade.ts'
import { indexOfHeading, isFeedbackColumn, type Worksheet } from './reading/worksheet.ts'
import * as texts from './texts.ts'

/** The outcome for the student in one row of the worksheet. */
export interface RowOutcome {
  readonly row: number
  readonly name: string
  readonly grade: MoodleGrade
  /** Plain text, or '' if there is nothing to say. */
  readonly feedback: string
}

export interface Upload {
  /** The number of rows that the file changes. */
  readonly count: number
  readonly summary: readonly texts.Advice[]
  /** Returns the file in UTF-8 with commas, which are the defaults of Moodle's upload form. */
  toCsv(): string
}

/** Whether the row has feedback in Moodle. Spaces count, because they are all that is exported of an image. */
export function hasFeedback({ rows, feedbackIndex }: Worksheet, row: number): boolean {
  return (rows.find((candidate) => candidate.row === row)?.cells[feedbackIndex] ?? '') !== ''
}

/** The worksheet with its grades filled in, and without its feedback. A grade that is not to change has an empty cell. */
export function gradesUpload(worksheet: Worksheet, outcomes: readonly RowOutcome[]): Upload {
  const rows = fillRows(worksheet, outcomes)
  const count = rows.filter((row) => row.grade !== null && !hasZeroAlready(row, worksheet)).length
  const conflictsWhere = (test: (grade: MoodleGrade) => boolean) =>
    outcomes.flatMap(({ name, grade, grade: { earlier, computed } }) =>
      earlier !== null && computed !== null && test(grade) ? [{ name, earlier, computed }] : [],
    )
  const kept = conflictsWhere(({ isKept }) => isKept)
  const resubmitted = conflictsWhere(({ isResubmitted }) => isResubmitted)
  const replaced = conflictsWhere(({ isKept, isResubmitted }) => !isKept && !isResubmitted)
  const withFormerFeedback = rows.filter(
    ({ row, cells, grade }) =>
      grade !== null && !isGrade(cells[worksheet.gradeIndex] ?? '', grade) && hasFeedback(worksheet, row),
  )
  return {
    count,
    summary: [
      texts.worksheetSummary(count, rows.length - count - kept.length),
      ...(kept.length > 0 ? [texts.gradesKept(kept)] : []),
      ...(resubmitted.length > 0 ? [texts.gradesReplaced(resubmitted, true)] : []),
      ...(replaced.length > 0 ? [texts.gradesReplaced(replaced, false)] : []),
      ...(withFormerFeedback.length > 0 ? [texts.feedbackStays(withFormerFeedback.map(({ name }) => name))] : []),
    ],
    toCsv: () => formatUpload(worksheet, rows, false),
  }
}

/**
 * The rows that get new feedback and had none. They carry their grades too: once this file is uploaded, Moodle takes
 * those rows of the worksheet as outdated. The worksheet must have a feedback column.
 */
export function feedbackUpload(worksheet: Worksheet, outcomes: readonly RowOutcome[]): Upload {
  const withFeedback = fillRows(worksheet, outcomes).filter(({ feedback }) => feedback !== '')
  const rows = withFeedback.filter(({ row }) => !hasFeedback(worksheet, row))
  const keptNames = withFeedback.filter((row) => !rows.includes(row)).map(({ name }) => name)
  return {
    count: rows.length,
    summary: [texts.feedbackSummary(rows.length, keptNames)],
    toCsv: () => formatUpload(worksheet, rows, true),
  }
}

interface FilledRow {
  readonly row: number
  readonly name: string
  readonly cells: readonly string[]
  readonly grade: number | null
  readonly feedback: string
}

function fillRows(worksheet: Worksheet, outcomes: readonly RowOutcome[]): FilledRow[] {
  const outcomesByRow = new Map(outcomes.map((outcome) => [outcome.row, outcome]))
  return worksheet.rows.map(({ row, cells }) => {
    const outcome = outcomesByRow.get(row)
    const grade = outcome && !outcome.grade.isKept ? outcome.grade.computed : null
    return { row, name: outcome?.name ?? '', cells, grade, feedback: outcome?.feedback ?? '' }
  })
}

/**
 * The importer takes this for a grade, and the database, which keeps five decimals, rounds it to a true 0.
 * - A plain 0 may be skipped. In `process_import_grades`, Moodle 5.3 skips every one (see `$grademodified`), and 4.5 and
 *   5.2 skip it for a student who has only a comment.
 * - A tiny grade that is stored can abort the upload. mod/assign/classes/penalty/helper.php divides a late penalty by it,
 *   and the result overflows its column.
 */
const STORED_ZERO = '0.000001'

function hasZeroAlready({ cells, grade }: FilledRow, { gradeIndex }: Worksheet): boolean {
  return grade === 0 && isGrade(cells[gradeIndex] ?? '', 0)
}

function formatUpload(worksheet: Worksheet, rows: readonly FilledRow[], withFeedback: boolean): string {
  const { gradeIndex, feedbackIndex } = worksheet
  const columns = worksheet.columns.filter(
    (column) => !isFeedbackColumn(column) || (withFeedback && column.index === feedbackIndex),
  )
  const [idIndex, dateIndex] = [indexOfHeading(worksheet.columns, 'id'), indexOfHeading(worksheet.columns, 'modified')]

  function formatCell(row: FilledRow, index: number): string {
    const { cells, grade, feedback } = row
    const cell = cells[index]?.trim() ?? ''
    if (index === gradeIndex && grade === 0) return hasZeroAlready(row, worksheet) ? '' : STORED_ZERO
    // Moodle's `unformat_float` accepts a decimal point in every language, but a comma only in some.
    if (index === gradeIndex) return String(grade ?? '')
    if (index === feedbackIndex) return toHtml(feedback)
    if (index === dateIndex) return withoutControlCharacters(toUploadDate(cell))
    // A lone dash stands for no date.
    return index === idIndex || /^-?[\d.,]*$/.test(cell) ? withoutControlCharacters(cell) : withoutFormulas(cell)
  }

  const table = [
    columns.map(({ heading }) => withoutControlCharacters(heading)),
    ...rows.map((row) => columns.map(({ index }) => formatCell(row, index))),
  ]
  return `${BYTE_ORDER_MARK}${csvFormatRows(table.map((cells) => cells.map(separateBackslashes)))}\n`
}

/**
 * Moodle shows feedback as HTML, and it can quote an error that the student's program threw. A sign after a separator is an
 * entity too, or a spreadsheet could take it for the start of a formula.
 */
function toHtml(text: string): string {
  const escaped = withoutControlCharacters(text).replace(/[&<>"\\]/g, toEntity)
  return breakEmoticons(escaped)
    .replace(/(?<=[,;])[ =+\-@]+/g, (signs) => signs.replace(/\S/g, toEntity))
    .replace(/`([^`\n]+)`/g, '<code>$1</code>')
    .split(/\n{2,}/)
    .map((paragraph) => `<p>${paragraph.replaceAll('\n', '<br>')}</p>`)
    .join('')
}

function toEntity(character: string): string {
  return `&#${character.charCodeAt(0)};`
}

/** Moodle parses with PHP's `fgetcsv`, for which a backslash escapes a quotation mark, even the one that ends a cell. */
function separateBackslashes(cell: string): string {
  return cell.replace(/\\(?="|$)/g, '\\ ')
}
