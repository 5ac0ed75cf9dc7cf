// Finds the heading row of a table, and the separator of a CSV or TSV export.
import { dsvFormat } from 'd3-dsv'
import { findLinks, looksLikeLink } from '../../runs/links/findLinks.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import type { ColumnChoice } from './columns.ts'
import {
  containsWordForName,
  isAnswerHeading,
  isEmail,
  isIdentifier,
  isStudentHeading,
  normalize,
  wordsOf,
} from './headings.ts'

export type Row = readonly string[]

export interface Table {
  readonly separator: string
  readonly rows: readonly Row[]
  /** Index of the heading row, or -1 if there is none and the user chose the columns by letter. */
  readonly headingIndex: number
  /** True if no heading was recognised, so the heading row was guessed from the shape of the table. */
  readonly isGuess: boolean
}

/** The most rows that a class can have. */
export const MAX_ROWS = 10_000

/** How many rows to search for the headings, since titles may come before them. */
const MAX_TITLE_ROWS = 20

/** Returns null if the text is not a table whose columns can be identified. `text` must have `\n` line endings. */
export function findTable(text: string, choice: ColumnChoice): Table | null {
  // Sort the separators so that the one most consistent with the quotation marks comes first. The parser ends a cell at
  // its closing quotation mark whatever the separator, so a wrong separator can also appear to work.
  const separators = ['\t', ';', ','].sort((a, b) => wellQuotedUpTo(text, b) - wellQuotedUpTo(text, a))
  const parsed = separators.map((separator) => ({ separator, rows: dsvFormat(separator).parseRows(text) }))
  const table = chooseTable(parsed, choice)
  if (!table) return null
  // Reject a stray quotation mark, because the parser would read all the remaining students as one cell.
  const wellQuotedText = text.slice(0, wellQuotedUpTo(text, table.separator))
  if (wellQuotedText !== text) throw new InputError(texts.unclosedQuote(wellQuotedText.split('\n').length))
  return table
}

/** Like `findTable`, for the cells of a spreadsheet. If a link is split across cells, it was split at its commas. */
export function findTableInSheet(rows: readonly Row[], choice: ColumnChoice): Table | null {
  return chooseTable([{ separator: ',', rows }], choice)
}

function chooseTable(parsed: readonly Pick<Table, 'separator' | 'rows'>[], choice: ColumnChoice): Table | null {
  const labels = [...(choice.names ?? []), ...(choice.links ?? [])]
  // A label of one or two capitals is a column letter rather than a heading.
  const givenHeadings = labels.filter((label) => !/^[A-Z]{1,2}$/.test(label)).map(normalize)
  const hasGivenHeadings = (row: Row) => givenHeadings.every((heading) => row.map(normalize).includes(heading))
  const recognised = findWidestHeading(parsed, (rows) =>
    headingCandidates(rows, givenHeadings.length > 0 ? hasGivenHeadings : identifiesStudents),
  )
  const guessed =
    recognised || givenHeadings.length > 0
      ? null
      : findWidestHeading(parsed, (rows) => guessHeadings(rows, labels.length > 0))
  const isByLetter = labels.length > 0 && givenHeadings.length === 0
  const table = recognised ?? guessed ?? (isByLetter ? findTableWithoutHeadings(parsed) : null)
  return table && { ...table, isGuess: table === guessed }
}

export function isFilled(cell: string): boolean {
  return /[\p{L}\p{N}]/u.test(cell)
}

/** Returns the number of filled cells. */
function widthOf(row: Row = []): number {
  return row.filter(isFilled).length
}

/** Returns the widest candidate for the heading row, under any separator. The first one wins a tie. */
function findWidestHeading(
  parsed: readonly Pick<Table, 'separator' | 'rows'>[],
  candidates: (rows: readonly Row[]) => readonly number[],
): Omit<Table, 'isGuess'> | null {
  const tables = parsed.flatMap((table) => candidates(table.rows).map((headingIndex) => ({ ...table, headingIndex })))
  const width = ({ rows, headingIndex }: (typeof tables)[number]) => widthOf(rows[headingIndex])
  return tables.filter((table) => width(table) > 1).sort((a, b) => width(b) - width(a))[0] ?? null
}

/**
 * Parses a table that has no headings. Links can contain commas and semicolons, so it picks the separator that leaves
 * the most links intact.
 */
function findTableWithoutHeadings(parsed: readonly Pick<Table, 'separator' | 'rows'>[]): Omit<Table, 'isGuess'> | null {
  const scored = parsed.map((table) => {
    const links = table.rows.filter((row) => row.length > 1).flatMap((row) => row.flatMap((cell) => findLinks(cell)))
    return { table, linkCount: links.length, intact: links.filter(({ hasEndMarker }) => hasEndMarker).length }
  })
  const [best] = scored.filter(({ linkCount }) => linkCount > 0).sort((a, b) => b.intact - a.intact)
  return best ? { ...best.table, headingIndex: -1 } : null
}

/** Whether the row has a heading for the students' names, email addresses or identifiers. */
function identifiesStudents(row: Row): boolean {
  const words = row.map(wordsOf)
  // In a row that also holds a link, "Student" or "ID" may be data, so require a heading that clearly means a name or
  // an email address.
  if (hasLinkCell(row))
    return words.some(
      (heading) =>
        (isStudentHeading(heading) && containsWordForName(heading)) || /^(adresse )?e ?mail( address)?$/.test(heading),
    )
  return words.some((heading) => isStudentHeading(heading) || isEmail(heading) || isIdentifier(heading))
}

/** Whether any cell in the row starts with a URL or with `#/`. */
function hasLinkCell(row: Row): boolean {
  return row.some((cell) => /^\s*(https?:|#\/)/.test(cell))
}

function headingCandidates(rows: readonly Row[], isHeadingRow: (row: Row) => boolean): number[] {
  const indexes: number[] = []
  for (const [index, row] of rows.slice(0, MAX_TITLE_ROWS).entries()) {
    // Stop at the first row with a link below a candidate heading row. A form's question may itself be a link, but
    // below the headings a link is an answer.
    if (indexes.length > 0 && hasLinkCell(row)) break
    if (widthOf(row) > 1 && isHeadingRow(blankDataCells(row, rows))) indexes.push(index)
  }
  return indexes
}

/** Blanks the cells that recur in other students' rows: in a table without headings, "Student" can be a value. */
function blankDataCells(row: Row, rows: readonly Row[]): Row {
  const answers = rows.slice(0, MAX_TITLE_ROWS).filter((other) => hasLinkCell(other) && String(other) !== String(row))
  return row.map((cell, column) =>
    answers.some((other) => other[column] === cell) && !looksLikeLink(cell) ? '' : cell,
  )
}

/**
 * Guesses the heading row: the widest row above the first answer, provided that the rows below have at least as many
 * cells. Returns a list with its index, or an empty list. `hasColumnChoice` is true if the user chose columns by
 * letter, which implies that the file is a table.
 */
function guessHeadings(rows: readonly Row[], hasColumnChoice: boolean): number[] {
  const firstAnswer = rows.findIndex((row) => row.some(holdsAttempt))
  const rowsAboveAnswers = rows.slice(0, Math.min(Math.max(0, firstAnswer), MAX_TITLE_ROWS))
  const widths = rowsAboveAnswers.map(widthOf)
  // The index is -1 if no row has at least two filled cells.
  const headingIndex = widths.indexOf(Math.max(2, ...widths))
  const row = rows[headingIndex]
  if (!row || rows.slice(headingIndex).some((other) => widthOf(other) > 1 && other.length < row.length)) return []
  if (!hasColumnChoice && !rows.some(hasLinkCell) && rows.some(isLineOfList)) return []
  // Require some sign that the row holds headings. Otherwise this could be a list whose first student handed in
  // nothing.
  const hasHeadingWords = row.some((cell) => containsWordForName(wordsOf(cell)) || isAnswerHeading(cell))
  const hasNoData = widthOf(row) > 2 && !row.some((cell) => looksLikeLink(cell) || /@|\d{3}/.test(cell))
  return hasColumnChoice || hasHeadingWords || hasNoData ? [headingIndex] : []
}

/** A line of a list has no separator after its link, or one that falls inside it. */
function isLineOfList([first = '', ...others]: Row): boolean {
  return looksLikeLink(first) && (others.length === 0 || (!first.includes('&end') && /^\S*&end/.test(others.join())))
}

/**
 * Whether a cell holds a student's attempt: a link with more parameters than the bare challenge link that a teacher
 * hands out.
 */
export function holdsAttempt(cell: string): boolean {
  return findLinks(cell).some(({ params }) => params.some(([name]) => name !== 'challenge'))
}

/** Returns the index of the first quotation mark that opens a cell without closing it, or else the text's length. */
function wellQuotedUpTo(text: string, separator: string): number {
  const quotedCell = new RegExp(`(?<=^|[${separator}\n])"([^"]*(?:""[^"]*)*"(?=$|[${separator}\n]))?`, 'g')
  return [...text.matchAll(quotedCell)].find(([, closed]) => closed === undefined)?.index ?? text.length
}
