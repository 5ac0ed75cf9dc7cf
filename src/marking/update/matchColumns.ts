// Matches the columns of two tables by their headings, and says which of them hold the students' work. One late row can
// change a guess about a column, so a column is left out only if both readings agree that it is no answer.
import { looksLikeLink } from '../../runs/links/findLinks.ts'
import { type Column, isBlank } from '../reading/columns.ts'
import { ANY_URL } from '../reading/explanation.ts'
import { asksForExplanation, isAnswerHeading, normalize, wordsOf } from '../reading/headings.ts'
import type { ClassTable } from '../reading/submission.ts'

/** The columns of one table that are compared. Each list is in the same order for both tables. */
export interface ComparedColumns {
  /** Those that both tables have. */
  readonly shared: readonly Column[]
  /** Those of them that may hold an answer. */
  readonly answers: readonly Column[]
  /** Those that only this table has, and that may hold an answer. Their positions say nothing. */
  readonly ownAnswers: readonly Column[]
  /** Those that only this table has, if the other may have them under another heading. */
  readonly renamed: readonly Column[]
}

/** A date, in figures or in words, and a time. */
const TIMESTAMP = /^.{0,30}?(?:[-/.]\d\d|\d{4}),?[ T]+\d\d?:\d\d.{0,20}$/

export function matchColumns(former: ClassTable, newer: ClassTable): readonly [ComparedColumns, ComparedColumns] {
  const matches = former.columns.flatMap((column) => {
    const found = findColumn(column, former, newer)
    return found ? [[column, found] as const] : []
  })
  // A column without a heading is found by its letter, to which another may have moved.
  const shared = matches.filter(([a, b]) => hasHeading(a) || !matches.some(([c, d]) => d === b && hasHeading(c)))
  const answers = shared.filter(
    ([a, b]) =>
      !(isNoAnswer(a, former) && isNoAnswer(b, newer)) && !holdsTimestamps(a, former) && !holdsTimestamps(b, newer),
  )
  const listOwn = (table: ClassTable) =>
    table.columns.filter((column) => !shared.some((match) => match.includes(column)) && !isNoAnswer(column, table))
  const mayBeRenamed = listOwn(former).length > 0 && listOwn(newer).length > 0

  function describe(table: ClassTable, side: 0 | 1): ComparedColumns {
    const own = listOwn(table)
    // Any other column that comes or goes may be the teacher's notes.
    const isAnswer = (column: Column) => mayBeRenamed || asksForAnswer(column) || valuesIn(column, table).some(isLink)
    return {
      shared: shared.map((match) => match[side]),
      answers: answers.map((match) => match[side]),
      ownAnswers: own.filter((column) => isAnswer(column) && !holdsTimestamps(column, table)),
      renamed: mayBeRenamed ? own : [],
    }
  }

  return [describe(former, 0), describe(newer, 1)]
}

/** Finds a column again in a newer table. Columns that have one heading keep their order. */
export function findColumn(column: Column, former: ClassTable, newer: ClassTable): Column | undefined {
  if (!hasHeading(column)) return newer.columns[column.index]
  const heading = normalize(column.heading)
  const withHeading = ({ columns }: ClassTable) => columns.filter((other) => normalize(other.heading) === heading)
  return withHeading(newer)[withHeading(former).findIndex(({ index }) => index === column.index)]
}

/** For a table that is compared with a list or a folder. */
export function listAnswerColumns(table: ClassTable): Column[] {
  return table.columns.filter((column) => !isNoAnswer(column, table) && !holdsTimestamps(column, table))
}

function hasHeading({ heading }: Column): boolean {
  return normalize(heading) !== ''
}

export function isNoAnswer({ index }: Column, { notAnswers }: ClassTable): boolean {
  return notAnswers.some((other) => other.index === index)
}

function asksForAnswer({ heading }: Column): boolean {
  return isAnswerHeading(heading) || asksForExplanation(wordsOf(heading)) || /^Q ?\d|\?$/i.test(heading)
}

function isLink(cell: string): boolean {
  return ANY_URL.test(cell) || looksLikeLink(cell)
}

/** A form adds these, and changes one whenever the student saves their answers. */
function holdsTimestamps(column: Column, table: ClassTable): boolean {
  const values = valuesIn(column, table)
  return !asksForAnswer(column) && values.filter((value) => TIMESTAMP.test(value)).length > values.length / 2
}

function valuesIn({ index }: Column, { rows }: ClassTable): string[] {
  return rows.map(({ cells }) => cells[index]?.trim() ?? '').filter((cell) => !isBlank(cell))
}
