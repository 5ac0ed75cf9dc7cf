import { BYTE_ORDER_MARK, formatCsvLine } from '../runs/files/csvLine.ts'
import type { Language } from '../text/localizedText.ts'
import type { Adjustments } from './adjustment.ts'
import { changedAfterMarking, describeConflict } from './doubtTexts.ts'
import { explainGrade } from './explainGrade.ts'
import type { Marks } from './marks.ts'
import { countedMarkOf, isMissing } from './missing.ts'
import { EXPLANATION, type Points, toHundredths, totalPoints } from './points.ts'
import { keyOfName } from './reading/names.ts'
import { describeOpenDoubts, describeOtherRows } from './remarks.ts'
import { type Score, scoreOf } from './score.ts'
import { fullNameOf, isFirstRow, type Student } from './student.ts'
import { adjustmentOf } from './studentAdjustment.ts'
import { CSV_STATUSES, HEADINGS, noAttemptAt, pointsOutOf } from './texts.ts'

/** What the teacher decided for the whole class. */
export interface Decisions {
  readonly missingAsZero: boolean
  readonly points?: Points | undefined
  readonly adjustments?: Adjustments
}

/**
 * Formats the marks as CSV: one row per submission, in input order, with a mark from 0 to 1 for each challenge or
 * exercise. A mark that the teacher has yet to decide is empty. Each link starts with `site`, the address of Faultline.
 */
export function marksAsCsv(
  { challenges, students, identical }: Marks,
  language: Language,
  { missingAsZero, points, adjustments }: Decisions,
  site = '',
): string {
  const headings = (...keys: (keyof typeof HEADINGS)[]) => keys.map((key) => HEADINGS[key][language])
  const headingRow = [
    ...headings('row', 'name', 'id', 'solved'),
    ...challenges,
    ...headings('status', 'identical', 'remarks', 'links', 'otherIds', 'explanation'),
    ...(points ? headings('points') : []),
    ...headings('submissionStatus', 'doubts'),
    ...(adjustments ? headings('explanationPoints', 'comment') : []),
  ]
  const body = students.map((student) => {
    const { row, name, id, otherIds, explanation, solved, links, submissionStatus } = student
    const adjustment = adjustments && adjustmentOf(student, adjustments)
    const score = points ? scoreOf(student, points, missingAsZero, adjustment) : null
    const marks = challenges.map((item) => finalMarkOf(student, item, score, missingAsZero))
    const missing = challenges.filter((item, index) => marks[index] === null && isMissing(student, item))
    const conflicts = Object.entries(adjustment?.conflicts ?? {}).map(([id, conflict]) =>
      describeConflict(id, conflict),
    )
    const explanationPoints = score?.parts.find((part) => part.id === EXPLANATION)?.earned ?? null
    return [
      row,
      name,
      id,
      solved.length,
      ...marks.map(round),
      links.map(({ status }) => CSV_STATUSES[status][language]).join(', '),
      // The numbers of the student's groups of identical solutions. Without the #, a spreadsheet would read "1 2" as a
      // number or a date.
      identical.flatMap(({ rows }, index) => (rows.includes(row) ? [`#${index + 1}`] : [])).join(' '),
      toOneLine([
        ...describeOtherRows(student, challenges, score).map((remark) => remark[language]),
        ...links.flatMap(({ file, why, attempt, grade }) => [
          ...(file && why ? [`[${file}]`] : []),
          ...[why, why && attempt, ...explainGrade(grade)].flatMap((text) => text?.[language] ?? []),
        ]),
        ...(missing.length > 0 ? [noAttemptAt(missing)[language]] : []),
      ]),
      links.flatMap(({ link }) => (link ? site + link : [])).join(' '),
      otherIds.join(', '),
      explanation,
      ...(score ? [round(score.earned)] : []),
      submissionStatus,
      toOneLine(
        [
          ...describeOpenDoubts(student, challenges, score),
          ...conflicts,
          ...(score?.isOutdated ? [changedAfterMarking] : []),
        ].map((why) => why[language]),
      ),
      ...(adjustments ? [round(explanationPoints), score?.comment ?? ''] : []),
    ]
  })
  return toCsv([headingRow, ...body], language)
}

/** Formats the short table: each student's name and total, which is empty while the teacher has yet to decide it. */
export function namesAndMarksAsCsv(
  students: readonly Student[],
  language: Language,
  { missingAsZero, points, adjustments = {} }: Decisions & { readonly points: Points },
): string {
  const headingRow = [HEADINGS.name[language], pointsOutOf(toHundredths(totalPoints(points)))[language]]
  const people = students.filter(isFirstRow)
  const names = listDistinctNames(people, language)
  const body = people.map((student, index) => [
    names[index] ?? '',
    round(scoreOf(student, points, missingAsZero, adjustmentOf(student, adjustments)).earned),
  ])
  return toCsv([headingRow, ...body], language)
}

/** Namesakes are told apart by their identifiers if these differ, and otherwise by their rows. */
function listDistinctNames(people: readonly Student[], language: Language): string[] {
  const named = people.map((student) => {
    const name = fullNameOf(student)
    return { student, name, key: keyOfName(name) }
  })
  return named.map(({ student, name, key }) => {
    const rowLabel = `${HEADINGS.row[language]} ${student.row}`
    if (!name) return student.chosenIds?.join(' ').trim() || rowLabel
    const namesakes = named.filter((other) => other.key === key && other.student !== student)
    if (namesakes.length === 0) return name
    const hasOwnId = student.id !== '' && namesakes.every((other) => !isSameId(other.student.id, student.id))
    return `${name} (${hasOwnId ? student.id : rowLabel})`
  })
}

function isSameId(first: string, second: string): boolean {
  return first.toLowerCase() === second.toLowerCase()
}

function toCsv(rows: readonly (readonly (string | number | null)[])[], language: Language): string {
  return BYTE_ORDER_MARK + rows.map((fields) => formatCsvLine(fields, language)).join('')
}

function finalMarkOf(student: Student, item: string, score: Score | null, missingAsZero: boolean): number | null {
  const part = score?.parts.find(({ id }) => id === item)
  if (part?.earned === null) return null
  return part?.isAdjusted && part.maximum > 0 ? part.earned / part.maximum : countedMarkOf(student, item, missingAsZero)
}

function round(value: number | null): number | null {
  return value === null ? null : toHundredths(value)
}

function toOneLine(sentences: readonly string[]): string {
  return sentences.join(' ').replaceAll('\n', ' ')
}
