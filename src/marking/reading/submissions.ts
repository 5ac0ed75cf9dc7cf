// Reads who handed in which links, from a table with headings or else from lines of text. Every student gets a
// submission, even without a link, so that nobody is dropped. Titles and headings are skipped.

import { findLinks, looksLikeLink } from '../../runs/links/findLinks.ts'
import { maskFreeText } from '../../runs/links/freeText.ts'
import { mayBeTeachers, otherAddress } from '../doubtTexts.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import { type ChosenColumns, type Column, type ColumnChoice, chooseColumns, isBlank } from './columns.ts'
import { ANY_URL, explanationOf, hasOtherAddress } from './explanation.ts'
import { findTable, findTableInSheet, holdsAttempt, isFilled, MAX_ROWS, type Row, type Table } from './findTable.ts'
import { hashesAfterLink, hashesInColumn, withoutHashes } from './hashes.ts'
import { normalize } from './headings.ts'
import { isSentence } from './isSentence.ts'
import { splitName } from './names.ts'
import { doubtUnnamedLinks, findLostLinks, findOtherAddresses, readStatus } from './rowDoubts.ts'
import type { Submission, Submissions } from './submission.ts'
import { indexOfHeading, isWorksheet, participantNumberOf } from './worksheet.ts'

/** The maximum number of lines or cells that one link can be split across. */
const MAX_PIECES = 200
/**
 * The maximum number of links read from one cell. It allows a link to every challenge, even if each link appears twice,
 * as it does in an HTML anchor.
 */
export const MAX_LINKS_PER_CELL = 500
/**
 * Matches the start of another URL. Unlike `ANY_URL`, it never matches within a link's notes, where spaces and slashes
 * are encoded.
 */
const NEXT_URL = /https?(?::\/\/|%(?:25)*3A)|(?:#|%23)\/|\swww\./i

/** Matches the label of a row that sums up the class, such as the last row of a Moodle quiz's grades. */
const SUMMARY_LABEL =
  /^(?:(?:grand |sous |sub ?)?tota(?:l|ls|ux)|(?:overall |group |class )?(?:average|mean)|moyenne|somme|sum|gesamt)(?: (?:generale?|globale|du groupe|de la classe|students?|etudiants?|\d+))*$/

/**
 * Matches a cell that an export adds: a score, a duration such as "5 mins 3 secs", or a date in figures. A date in words
 * cannot be told from a student's note, so it is shown.
 */
const FIGURE_OR_DATE =
  /^(?:\P{L}*(?:[AP]M)?|\P{L}*:\d\d:\d\d(?: [AP]M)? [A-Z]{3,4}\P{L}*|(?:\d+ (?:s|sec|min|h|hour|heure|day|jour)s? ?)+)$/u

/** `file` is the text of a file, or the cells of a spreadsheet. */
export function readSubmissions(file: string | readonly Row[], choice: ColumnChoice = {}): Submissions {
  const isText = typeof file === 'string'
  const lines = isText ? file.split(/\r*\n|\r/) : file.map((cells) => cells.join(' '))
  const table = isText ? findTable(lines.join('\n'), choice) : findTableInSheet(file, choice)
  if (table) return fromTable(table, choice)
  if (choice.names?.length)
    throw new InputError(texts.noSuchColumns([...choice.names, ...(choice.links ?? [])], 'name'))
  if (choice.links?.length) throw new InputError(texts.noSuchColumns(choice.links, 'link'))
  requireClassSize(lines.map((line) => [line]))
  const { ids = [] } = choice
  if (ids.some((label) => !/^(?:name|nom)$/i.test(label))) throw new InputError(texts.listHasOnlyNames)
  const entries = fromLines(lines).map((entry) => (ids.length > 0 ? { ...entry, chosenIds: [entry.name] } : entry))
  const summaries = entries.filter(({ name, links }) => links.length === 0 && isSummary([name]))
  const submissions = doubtUnnamedLinks(entries.filter((entry) => !summaries.includes(entry)))
  const warnings = [...warnAboutUnnamed(submissions), ...warnAboutSummaries(summaries)]
  return { submissions, headingRow: null, columns: null, table: null, warnings }
}

function requireClassSize(rows: readonly Row[]): void {
  if (rows.filter((row) => row.some(isFilled)).length > MAX_ROWS) throw new InputError(texts.tooManyRows(MAX_ROWS))
}

/** Whether a row holds nothing but a label such as "Total" and figures. */
function isSummary(cells: Row): boolean {
  const [label = '', ...others] = cells.filter((cell) => /\p{L}/u.test(cell)).map(normalize)
  return SUMMARY_LABEL.test(label) && others.every((cell) => /^\d+ \p{L}+$/u.test(cell))
}

function warnAboutSummaries(summaries: readonly { readonly row: number }[]): texts.Advice[] {
  return summaries.length > 0 ? [texts.summaryRowsSkipped(summaries.map(({ row }) => row))] : []
}

/**
 * Warns about links that have no name in a list that has names. They may belong to a student who is otherwise reported
 * as missing.
 */
function warnAboutUnnamed(submissions: readonly Submission[]): texts.Advice[] {
  const unnamed = submissions.filter(({ name, links }) => name === '' && links.length > 0)
  const hasNames = submissions.some(({ name }) => name !== '')
  return hasNames && unnamed.length > 0 ? [texts.unnamedLinks(unnamed.map(({ row }) => row))] : []
}

function fromTable({ separator, rows, headingIndex, isGuess }: Table, choice: ColumnChoice): Submissions {
  requireClassSize(rows)
  const headings = rows[headingIndex] ?? []
  const filledRows = rows.flatMap((rawCells, index) => {
    const isTitle = index < headingIndex && !rawCells.some(holdsAttempt)
    if (isTitle || !rawCells.some(isFilled) || String(rawCells) === String(headings)) return []
    const surplus = headingIndex < 0 ? 0 : rawCells.length - headings.length
    return { row: index + 1, cells: rejoinLinks(rawCells, separator, surplus).map(({ text }) => text) }
  })
  const summaries = filledRows.filter(({ cells }) => isSummary(cells))
  const body = filledRows.filter((row) => !summaries.includes(row))
  const headingRow = headingIndex + 1
  const rowsBelowHeadings = body.filter(({ row }) => row > headingRow).map(({ cells }) => cells)
  const chosen = chooseColumns(headings, rowsBelowHeadings, choice)
  const { columns, all, notAnswers, warnings } = chosen
  const submissions = body.map(({ row, cells }) => ({
    ...fromCells(row, cells, chosen),
    // A row above the headings does not follow the columns, but a link in it must still be reported.
    ...(row < headingRow && { ...linksIn(cells), raw: { texts: cells, files: [] } }),
  }))
  const headingWarnings = isGuess
    ? [texts.guessedHeadingRow(headingRow)]
    : headingIndex > 0
      ? [texts.titleRowsSkipped(headingRow)]
      : []
  return {
    submissions: doubtUnnamedLinks(submissions),
    headingRow: headingIndex < 0 ? null : headingRow,
    columns,
    table: { columns: all, notAnswers, rows: body },
    warnings: [...headingWarnings, ...warnAboutSummaries(summaries), ...warnings],
  }
}

function fromCells(row: number, cells: Row, { columns, all, suspects, searched, unread }: ChosenColumns): Submission {
  const cell = (column: Column | null) => (column && cells[column.index]) ?? ''
  const identifierIn = (column: Column | null) => (isBlank(cell(column)) ? '' : normalizeSpace(cell(column)))
  const identifiers = [columns.id, ...columns.otherIds].map(identifierIn)
  const [id = '', ...otherIds] = identifiers
  const answers = columns.links.map(cell)
  const written = [...columns.links, ...columns.explanations].sort((a, b) => a.index - b.index).map(cell)
  const notIgnored = cells.filter((_, index) => !columns.ignored.some((column) => column.index === index))
  const { submissionStatus, doubts } = readStatus(cells, all)
  const participant = isWorksheet(all) ? participantNumberOf(cells, all) : ''
  const submittedAt = cells[indexOfHeading(all, 'submitted')]
  const lostLinks = findLostLinks(cells, columns)
  return {
    row,
    name: joinNames(columns.names.map(cell)) || id,
    id,
    otherIds: otherIds.filter((text) => text !== ''),
    identifiers,
    ...(columns.chosenIds.length > 0 && { chosenIds: columns.chosenIds.map(identifierIn) }),
    explanation: explanationOf(written),
    written,
    otherCells: (participant ? [] : unread)
      .filter((column) => !FIGURE_OR_DATE.test(cell(column).trim()))
      .map((column) => `[${texts.shortHeading(column) || column.letter}] ${cell(column).trim()}`),
    links: linksIn(answers).links,
    hasAddress: notIgnored.some((text) => ANY_URL.test(text)),
    hashes: [...answers.flatMap(hashesIn), ...columns.hashes.map(cell).flatMap(hashesInColumn)],
    files: [],
    submissionStatus,
    ...(submittedAt && { submittedAt }),
    doubts: [
      ...doubts,
      ...lostLinks,
      ...(lostLinks.some(({ why }) => why === otherAddress) ? [] : findOtherAddresses(cells, searched, columns)),
      ...(suspects.map(cell).some(holdsAttempt) ? [{ when: 'always', why: mayBeTeachers } as const] : []),
    ],
    keys: [participant ? `participant ${participant}` : `row ${row}`],
  }
}

/**
 * Joins first and last names. A form may export both the account's name and a typed name, so a cell that only repeats
 * another is dropped.
 */
function joinNames(cells: readonly string[]): string {
  const parts = cells.filter((cell) => !isBlank(cell)).map((text) => ({ text, words: splitName(text) }))
  const distinct = parts.filter(({ words }, index) =>
    parts.every((other, otherIndex) => {
      const takesPrecedence = other.words.length > words.length || (otherIndex < index && other.words.length > 1)
      return !(takesPrecedence && words.every((word) => other.words.includes(word)))
    }),
  )
  return normalizeSpace(distinct.map(({ text }) => text).join(' '))
}

function fromLines(lines: readonly string[]): Submission[] {
  const entries = rejoinLinks(lines, '\n')
    .filter(({ text }) => isFilled(text))
    .map(({ text, index }) => fromLine(index + 1, text))
  const isAnswer = (entry?: Submission) => entry !== undefined && (entry.links.length > 0 || entry.hasAddress)
  const isUnnamedAnswer = (index: number) => isAnswer(entries[index]) && entries[index]?.name === ''
  // A line without a link is taken as the name for an unnamed link on the next line. If several unnamed links follow,
  // the line may be a title, so it stays a separate row.
  const isNameForNextEntry = (index: number) =>
    index >= 0 && !isAnswer(entries[index]) && isUnnamedAnswer(index + 1) && !isUnnamedAnswer(index + 2)
  return entries
    .map((entry, index) => (isNameForNextEntry(index - 1) ? { ...entry, name: entries[index - 1]?.name ?? '' } : entry))
    .filter((_, index) => !isNameForNextEntry(index))
}

function fromLine(row: number, text: string): Submission {
  const { before, after } = splitAroundLinks(text)
  const isExplained = nameIn(before) !== '' || isSentence(withoutHashes(after))
  const written = isExplained ? [text.slice(before.length)] : []
  // What is taken for a name may hold an answer.
  const hasPlainName = before !== text && !isSentence(nameIn(before))
  return {
    row,
    name: nameIn(isExplained ? before : withoutHashes(after)),
    id: '',
    otherIds: [],
    identifiers: [],
    explanation: explanationOf(written),
    written,
    raw: { texts: [hasPlainName ? text.slice(before.length) : text], files: [] },
    otherCells: [],
    ...linksIn([text]),
    hashes: hashesIn(text),
    files: [],
    submissionStatus: '',
    doubts: hasOtherAddress(text) ? [{ when: 'missing', why: otherAddress }] : [],
    keys: [`line ${row}`],
  }
}

/**
 * Rejoins links that were split across lines or cells. Pieces are joined only if the result includes the link's `&end`
 * marker, or if the row has more cells than there are headings (`surplus` is the difference). Otherwise a truncated
 * link would absorb the next student's data.
 */
function rejoinLinks(pieces: readonly string[], separator: string, surplus = 0): { text: string; index: number }[] {
  const result: { text: string; index: number }[] = []
  for (let index = 0; index < pieces.length;) {
    const joined = (extra: number) => pieces.slice(index, index + extra + 1).join(separator)
    const lastLink = (extra: number) => findLinks(joined(extra), MAX_LINKS_PER_CELL).at(-1)
    let extra = 0
    if (lastLink(0)?.hasEndMarker === false) {
      const following = pieces.slice(index + 1, index + MAX_PIECES)
      const next = following.findIndex((piece) => NEXT_URL.test(piece))
      const candidates = next < 0 ? following : following.slice(0, next)
      const endMarkerOffset = candidates.findIndex((_, offset) => lastLink(offset + 1)?.hasEndMarker)
      // `index - result.length` is the number of pieces that earlier joins have absorbed.
      const remainingSurplus = Math.max(0, surplus - (index - result.length))
      extra = endMarkerOffset >= 0 ? endMarkerOffset + 1 : Math.min(remainingSurplus, candidates.length)
    }
    result.push({ text: joined(extra), index })
    index += extra + 1
  }
  return result
}

function linksIn(cells: readonly string[]): Pick<Submission, 'links' | 'hasAddress'> {
  return {
    links: cells.flatMap((cell) => findLinks(cell, MAX_LINKS_PER_CELL)),
    hasAddress: cells.some((cell) => ANY_URL.test(cell)),
  }
}

const URL_START = /https?:\/\/|\bwww\.|(?:(?<![\w./~-])[\w./~-]+)?#\//i

/** Returns the text before the first URL and after the last one. */
function splitAroundLinks(text: string): { readonly before: string; readonly after: string } {
  const [before = '', ...urls] = text.split(URL_START)
  return { before, after: textAfterUrl(urls.at(-1) ?? '') }
}

/** Removes the URL that starts the text: up to its `&end` (or `&amp;end`) marker, or else up to the first space. */
function textAfterUrl(text: string): string {
  return text.replace(/^.*?[&;]end|^\S*/is, '')
}

export function hashesIn(text: string): string[] {
  const textFromEachUrl = maskFreeText(text).split(/(?=https?:\/\/|#\/)/i)
  return textFromEachUrl.filter(looksLikeLink).map(textAfterUrl).flatMap(hashesAfterLink)
}

/** Strips the bullets, quotation marks and separators that surround a name in a list. */
function nameIn(text: string): string {
  return normalizeSpace(text.replace(/[";|<>[\]]/g, ' ')).replace(/^[ ,.:*•)–—-]+|[ ,:(–—-]+$/g, '')
}

function normalizeSpace(text: string): string {
  return text.normalize().replace(/\s+/g, ' ').trim()
}
