// Who handed in which links: read from a table with headings, or else from lines of text. Every row that is not empty
// becomes a submission, with or without a link, so that nobody is dropped.
import { dsvFormat } from 'd3-dsv'
import { type FoundLink, findLinks, looksLinked } from '../../runs/pasted.ts'
import { UsageError } from '../io.ts'
import { type Columns, columnsOf } from './columns.ts'
import * as texts from './texts.ts'

export interface Submission {
  /** The row of the table or the line of the text, from 1. */
  readonly row: number
  readonly name: string
  /** An email address or a student number; '' where there is none. */
  readonly id: string
  readonly links: readonly FoundLink[]
  /** Trace hashes that were handed in beside the links. */
  readonly hashes: readonly string[]
  /** Whether it holds any web address, of a run or not. */
  readonly hasAddress: boolean
}

interface Table {
  readonly separator: string
  readonly rows: readonly (readonly string[])[]
  /** Index of the row of headings. */
  readonly head: number
  readonly columns: Columns
}

/** Titles may stand above the headings. */
const TITLE_ROWS_MAX = 20
/** Lines that a link is wrapped over, or cells that its commas split it into. */
const PIECES_MAX = 200
/** In one cell: more than all challenges, each written twice as HTML does. */
const LINKS_MAX = 500
const ADDRESS = /https?:\/\/|\bwww\./i

/** `headingRow` is null where the text was read line by line. */
export function readSubmissions(
  file: string,
  nameHeadings: readonly string[] = [],
): { readonly submissions: readonly Submission[]; readonly headingRow: number | null } {
  const text = file.replace(/\r*\n|\r/g, '\n')
  const table = findTable(text, nameHeadings)
  if (!table && nameHeadings.length > 0) throw new UsageError(texts.noSuchColumns(nameHeadings))
  if (!table) return { submissions: fromLines(text.split('\n')), headingRow: null }
  // The parser takes all that follows a stray quotation mark for one cell, with the students in it.
  const sound = text.slice(0, wellQuotedUpTo(text, table.separator))
  if (sound !== text) throw new UsageError(texts.strayQuote(sound.split('\n').length))
  return { submissions: fromTable(table), headingRow: table.head + 1 }
}

/** The headings are the widest of the first rows that has a column of names, under whichever separator. */
function findTable(text: string, nameHeadings: readonly string[]): Table | null {
  let found: Table | null = null
  let widest = 1
  // The parser splits quoted cells under any separator, so the one that fits the quotes is tried first.
  const separators = ['\t', ';', ','].sort((a, b) => wellQuotedUpTo(text, b) - wellQuotedUpTo(text, a))
  for (const separator of separators) {
    const rows = dsvFormat(separator).parseRows(text)
    for (const [head, row] of rows.slice(0, TITLE_ROWS_MAX).entries()) {
      // A title or a question may mention a link; a cell that begins with one is an answer.
      if (row.some((cell) => /^\s*(https?:|#\/)/.test(cell))) {
        if (found) break
        continue
      }
      const width = row.filter(isFilled).length
      const columns = width > widest ? columnsOf(row, nameHeadings) : null
      if (!columns) continue
      found = { separator, rows, head, columns }
      widest = width
    }
  }
  return found
}

/** The index of the first quotation mark that opens a cell and does not close it; the text's length if there is none. */
function wellQuotedUpTo(text: string, separator: string): number {
  const quotedCell = new RegExp(`(?<=^|[${separator}\n])"([^"]*(?:""[^"]*)*"(?=$|[${separator}\n]))?`, 'g')
  return [...text.matchAll(quotedCell)].find(([, closed]) => closed === undefined)?.index ?? text.length
}

function fromTable({ separator, rows, head, columns }: Table): Submission[] {
  const headings = rows[head] ?? []
  return rows.flatMap((split, index) => {
    const isTitle = index < head && !split.some(looksLinked)
    if (isTitle || !split.some(isFilled) || String(split) === String(headings)) return []
    const cells = rejoined(split, separator, split.length - headings.length).map(({ text }) => text)
    const cell = (column = -1) => cells[column] ?? ''
    const answers = cells.filter((_, column) => !columns.ignored.includes(column))
    const id = tidy(cell(columns.id))
    return {
      row: index + 1,
      name: tidy(columns.names.map(cell).join(' ')) || id,
      id,
      ...linksIn(answers),
      hashes: cells.flatMap((text, column) => hashesIn(columns.hashes.includes(column) ? text : around(text).after)),
    }
  })
}

function fromLines(lines: readonly string[]): Submission[] {
  const all = rejoined(lines, '\n')
    .filter(({ text }) => isFilled(text))
    .map(({ text, index }) => {
      const { before, after } = around(text)
      const name = nameIn(before) || nameIn(after.replace(HASH, ''))
      return { row: index + 1, name, id: '', ...linksIn([text]), hashes: hashesIn(after) }
    })
  const isAnswer = (one?: Submission) => one !== undefined && (one.links.length > 0 || one.hasAddress)
  const isBare = (at: number) => isAnswer(all[at]) && all[at]?.name === ''
  // A line without a link names the bare link below it. Above several of them it may be a title, and stays a row of its own.
  const namesNext = (at: number) => at >= 0 && !isAnswer(all[at]) && isBare(at + 1) && !isBare(at + 2)
  return all
    .map((one, at) => (namesNext(at - 1) ? { ...one, name: all[at - 1]?.name ?? '' } : one))
    .filter((_, at) => !namesNext(at))
}

/**
 * Puts links together again that were split into lines or cells. Pieces are joined only where that reaches the link's
 * closing mark, so that a cut link does not swallow the next student, or where a row has `surplus` cells too many.
 */
function rejoined(pieces: readonly string[], glue: string, surplus = 0): { text: string; index: number }[] {
  const whole: { text: string; index: number }[] = []
  for (let index = 0; index < pieces.length; ) {
    const joined = (more: number) => pieces.slice(index, index + more + 1).join(glue)
    const lastLink = (more: number) => findLinks(joined(more), LINKS_MAX).at(-1)
    let more = 0
    if (lastLink(0)?.ended === false) {
      const following = pieces.slice(index + 1, index + PIECES_MAX)
      const next = following.findIndex((piece) => looksLinked(piece) || ADDRESS.test(piece))
      const free = next < 0 ? following : following.slice(0, next)
      const closing = free.findIndex((_, at) => lastLink(at + 1)?.ended)
      const stillSurplus = Math.max(0, surplus - (index - whole.length))
      more = closing >= 0 ? closing + 1 : Math.min(stillSurplus, free.length)
    }
    whole.push({ text: joined(more), index })
    index += more + 1
  }
  return whole
}

function linksIn(cells: readonly string[]): Pick<Submission, 'links' | 'hasAddress'> {
  return {
    links: cells.flatMap((cell) => findLinks(cell, LINKS_MAX)),
    hasAddress: cells.some((cell) => ADDRESS.test(cell)),
  }
}

/** The text before the first address and after the last one. */
function around(text: string): { readonly before: string; readonly after: string } {
  const [before = '', ...addresses] = text.split(/https?:\/\/|\bwww\.|[\w./~-]{0,200}#\//i)
  const last = addresses.at(-1) ?? ''
  return { before, after: last.replace(/^.*[&;]end\b|^\S*/s, '') }
}

/** As the Share dialog shows it. */
const HASH = /(?<![\w=%-])[\da-f]{16}(?![\w@-])/gi

function hashesIn(text: string): string[] {
  return text.toLowerCase().match(HASH) ?? []
}

/** Without the bullets, quotation marks and separators that stand around it in a list. */
function nameIn(text: string): string {
  return tidy(text.replace(/[";|<>[\]]/g, ' ')).replace(/^[ ,.:*•)–—-]+|[ ,:(–—-]+$/g, '')
}

function tidy(text: string): string {
  return text.normalize().replace(/\s+/g, ' ').trim()
}

function isFilled(cell: string): boolean {
  return /[\p{L}\p{N}]/u.test(cell)
}
