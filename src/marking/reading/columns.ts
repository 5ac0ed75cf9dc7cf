// Decides which columns of a table hold the students' names and links, and warns whenever it had to guess.
import { looksLikeLink } from '../../runs/links/findLinks.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import * as headings from './headings.ts'
import { isSentence } from './isSentence.ts'

export interface Column {
  /** The column's zero-based position. */
  readonly index: number
  /** The column's label in a spreadsheet: A, B, … AA. */
  readonly letter: string
  readonly heading: string
}

export interface Columns {
  readonly names: readonly Column[]
  /** The column that distinguishes two students with the same name: an email address, or else a student number. */
  readonly id: Column | null
  /** The other columns that identify a student, such as Moodle’s participant number. */
  readonly otherIds: readonly Column[]
  /** The columns that the teacher chose as the identifier. */
  readonly chosenIds: readonly Column[]
  /** The columns whose links count. */
  readonly links: readonly Column[]
  readonly hashes: readonly Column[]
  /** The columns without links in which students explain their answers. */
  readonly explanations: readonly Column[]
  /** Columns that hold links which do not count, usually because they are the teacher's. */
  readonly ignored: readonly Column[]
}

/** Columns that the user named, each by its heading or its letter. */
export interface ColumnChoice {
  readonly names?: readonly string[]
  readonly links?: readonly string[]
  /** They only say which rows are one student's, and change nothing else in how the table is read. */
  readonly ids?: readonly string[]
}

interface ColumnData extends Column {
  /** The heading as normalized by `wordsOf`. */
  readonly words: string
  /** The column's cells, one per row. `values` holds only those that are not blank. */
  readonly cells: readonly string[]
  readonly values: readonly string[]
  readonly hasLinks: boolean
}

type Row = readonly string[]

/** Whether a cell has no letter or digit, or holds Microsoft Forms' placeholder for an anonymous respondent. */
export function isBlank(cell: string): boolean {
  return /^(?:an[oó]n[iy]m(?:ous|e|o)?|[^\p{L}\p{N}]*)$/iu.test(cell.trim())
}

/** Returns the index of the column with this heading, or else with this letter, or -1. */
function findColumn(columns: readonly Column[], label: string): number {
  const index = columns.findIndex(({ heading }) => headings.normalize(heading) === headings.normalize(label))
  return index >= 0 ? index : columns.findIndex(({ letter }) => letter === label)
}

export interface ChosenColumns {
  readonly columns: Columns
  readonly all: readonly Column[]
  /** Those of the link columns that the teacher may have filled in. */
  readonly suspects: readonly Column[]
  /** The columns in which an address may be a student's work. */
  readonly searched: readonly Column[]
  /** The columns that count for nothing, although students may have written in them. */
  readonly unread: readonly Column[]
  /** The columns that say who a student is, or that are the teacher's. */
  readonly notAnswers: readonly Column[]
  readonly warnings: readonly texts.Advice[]
}

export function chooseColumns(headingRow: Row, rows: readonly Row[], choice: ColumnChoice): ChosenColumns {
  const width = rows.reduce((widest, row) => Math.max(widest, row.length), headingRow.length)
  const allColumns = Array.from({ length: width }, (_, index) => readColumn(index, headingRow[index] ?? '', rows))
  const resolveColumns = (option: 'name' | 'link' | 'id', labels: readonly string[] = []) =>
    labels.map((label) => {
      const column = allColumns[findColumn(allColumns, label)]
      if (!column) throw new InputError(texts.noSuchColumns([label], option))
      return column
    })
  const givenNames = resolveColumns('name', choice.names)
  const givenLinks = resolveColumns('link', choice.links)
  const givenIds = resolveColumns('id', choice.ids)
  const teacherColumns = allColumns.filter((column) => isTeacherColumn(column, allColumns))
  const studentColumns = allColumns.filter((column) => !teacherColumns.includes(column))
  const textColumns = studentColumns.filter(({ hasLinks, values }) => !hasLinks && values.length > 0)
  const [id = null, ...otherIds] = findIdColumns(studentColumns)
  const names =
    givenNames.length > 0 ? { matches: givenNames, warnings: [] } : findNameColumns(studentColumns, textColumns, id)
  const links =
    givenLinks.length > 0 ? { matches: givenLinks, warnings: [] } : findLinkColumns(studentColumns, allColumns)
  const hashes = textColumns.filter(({ words }) => headings.mentionsHash(words))
  const used = [...names.matches, id, ...otherIds, ...links.matches, ...hashes]
  const explanations = textColumns.filter((column) => !used.includes(column) && holdsExplanations(column))
  const columns = {
    names: names.matches.map(toColumn),
    id: id && toColumn(id),
    otherIds: otherIds.map(toColumn),
    chosenIds: givenIds.map(toColumn),
    links: links.matches.map(toColumn),
    hashes: hashes.map(toColumn),
    explanations: explanations.map(toColumn),
    ignored: allColumns.filter((column) => column.hasLinks && !links.matches.includes(column)).map(toColumn),
  }
  const suspects = givenLinks.length > 0 ? [] : links.matches.filter((column) => isSuspect(column, links.matches))
  const ownColumns = [...links.matches, ...textColumns.filter(({ words }) => !headings.suggestsTeacher(words))]
  const unread = allColumns.filter(
    (column) =>
      (ownColumns.includes(column) || column.hasLinks) &&
      ![...used, ...explanations, ...givenIds].includes(column) &&
      !headings.isCategory(column.words) &&
      !isSameInEveryRow(column),
  )
  // Cells that only look like names may be short answers.
  const sureNames = names.matches.filter(
    ({ words }) => headings.isStudentHeading(words) || headings.containsWordForName(words),
  )
  const notAnswers = [
    ...givenNames,
    ...sureNames,
    ...givenIds,
    ...teacherColumns,
    ...allColumns.filter(hasNoAnswerByHeading),
  ]
  return {
    columns,
    notAnswers: notAnswers.filter((column) => ![...links.matches, ...explanations].includes(column)).map(toColumn),
    searched: (givenLinks.length > 0 ? givenLinks : ownColumns).map(toColumn),
    unread: unread.map(toColumn),
    all: allColumns.map(toColumn),
    suspects: suspects.map(toColumn),
    warnings: [...names.warnings, ...links.warnings],
  }
}

function readColumn(index: number, heading: string, rows: readonly Row[]): ColumnData {
  const cells = rows.map((row) => row[index]?.trim() ?? '')
  const values = cells.filter((cell) => !isBlank(cell))
  const words = headings.wordsOf(heading)
  return {
    index,
    letter: letterOf(index),
    heading: heading.trim(),
    words,
    cells,
    values,
    hasLinks: values.some(looksLikeLink),
  }
}

function toColumn({ index, letter, heading }: Column): Column {
  return { index, letter, heading }
}

function letterOf(index: number): string {
  return (index < 26 ? '' : letterOf(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26))
}

function hasNoAnswerByHeading({ heading, words }: ColumnData): boolean {
  // A question to the student may mention a teacher or a correction.
  const isTeachers = headings.suggestsTeacher(words) && !/\?$|\b(?:your|votre)\b/i.test(heading)
  return isTeachers || headings.isEmail(words) || headings.isIdentifier(words) || headings.isCategory(words)
}

function isTeacherColumn(column: ColumnData, allColumns: readonly ColumnData[]): boolean {
  const isGradingColumn = [1, 2].some((offset) => hasGradingColumns(allColumns, column.index - offset))
  const allWords = allColumns.map(({ words }) => words)
  return isGradingColumn || headings.isTeacherHeading(column.words, allWords)
}

/**
 * True if the two columns after column `question` hold its score and feedback. Quizzes add them as "Q [Score]" and "Q
 * [Feedback]" in Google Forms, and as "Points - Q" and "Feedback - Q" in Microsoft Forms. The labels are translated, so
 * only the layout is tested.
 */
function hasGradingColumns(allColumns: readonly ColumnData[], question: number): boolean {
  const questionColumn = allColumns[question]
  const score = allColumns[question + 1]
  const feedback = allColumns[question + 2]
  if (!questionColumn?.heading || !score || !feedback || score.values.some((cell) => /\p{L}/u.test(cell))) return false
  return [score, feedback].every(({ heading }) => {
    // `\0` stands for the question's heading. Microsoft Forms may append a digit to keep headings unique.
    const label = heading.replace(questionColumn.heading, '\0')
    return /^(?:\0 \[[^\]\d]+\]|[^\d\0]+\s[-–]\s\0)\d?$/u.test(label)
  })
}

/** Returns the columns that identify a student, email addresses first. */
function findIdColumns(columns: readonly ColumnData[]): ColumnData[] {
  const emailColumns = columns.filter(({ words }) => headings.isEmail(words))
  // In Microsoft Forms, a plain "ID" is the number of the response and identifies no one.
  const isFromForms =
    emailColumns.some(isAnonymous) || (emailColumns.length > 0 && headings.isStartTime(columns[1]?.words ?? ''))
  const identifierColumns = columns.filter(
    ({ words }) => headings.isIdentifier(words) && !(words === 'id' && isFromForms),
  )
  return [...emailColumns, ...identifierColumns].filter(({ values, hasLinks }) => values.length > 0 && !hasLinks)
}

function isAnonymous({ cells, values }: ColumnData): boolean {
  return values.length === 0 && cells.some((cell) => cell !== '')
}

interface ColumnMatch {
  readonly matches: readonly ColumnData[]
  readonly warnings: readonly texts.Advice[]
}

/**
 * Finds the columns that hold names, by heading or else by content. `textColumns` are the student columns that are
 * filled in and hold no links.
 */
function findNameColumns(
  studentColumns: readonly ColumnData[],
  textColumns: readonly ColumnData[],
  id: ColumnData | null,
): ColumnMatch {
  const nameColumns = studentColumns.filter(
    ({ words, values }) => headings.isStudentHeading(words) && !values.every(looksLikeLink),
  )
  if (nameColumns.length > 0) return { matches: nameColumns, warnings: [] }
  const others = textColumns.filter(
    ({ words }) => !headings.isIdentifier(words) && !headings.isEmail(words) && !headings.isCategory(words),
  )
  const columnsMentioningName = others.filter(
    ({ words, values }) => headings.containsWordForName(words) && values.some(isShortText),
  )
  // If there is an id column, only accept a column whose values have two or more words as a guess for the names. The id
  // identifies a student better than a single word, which might be anything.
  const guessed =
    columnsMentioningName.length > 0
      ? columnsMentioningName
      : others.filter((column) => !asksForText(column) && holdsNames(column, id ? 2 : 1)).slice(0, 1)
  return {
    matches: guessed,
    warnings: [guessed.length > 0 ? texts.guessedNameColumns(guessed) : texts.noNameColumn(id)],
  }
}

function asksForText({ words }: ColumnData): boolean {
  return headings.asksForExplanation(words) || headings.isRemark(words) || headings.isOnlineText(words)
}

/**
 * True for text of at most six words. This rules out scores, and essays that answer a question such as "Name the
 * safeguard that failed".
 */
function isShortText(value: string): boolean {
  return /\p{L}/u.test(value) && value.split(/\s+/).length <= 6
}

/**
 * Whether the column holds names: the distinct values that look like a person's name, with at least `minWords` words,
 * must outnumber half of the rows.
 */
function holdsNames({ cells, values }: ColumnData, minWords: number): boolean {
  const names = values.filter((value) => {
    const count = value.split(/\s+/).length
    return count >= minWords && count <= 5 && !isSentence(value) && /^[\p{Lu}\p{Lo}][\p{L}\p{M}\s'’.,-]*$/u.test(value)
  })
  return new Set(names).size > cells.length / 2
}

function findLinkColumns(studentColumns: readonly ColumnData[], allColumns: readonly ColumnData[]): ColumnMatch {
  const columnsWithLinks = studentColumns.filter(({ hasLinks }) => hasLinks)
  const excluded = allColumns.filter((column) => column.hasLinks && !columnsWithLinks.includes(column))
  // If every link is in a teacher's column, warn, because that column's heading has probably been misclassified.
  if (columnsWithLinks.length === 0 && excluded.length > 0)
    return { matches: [], warnings: [texts.teacherColumnsIgnored(excluded)] }
  const likelyTeacherColumns = columnsWithLinks.filter(
    (column) => headings.suggestsTeacher(column.words) || isRepeatedByQuiz(column, allColumns),
  )
  const matches = columnsWithLinks.filter((column) => !likelyTeacherColumns.includes(column))
  // If the only columns with links look like the teacher's, count them anyway. Otherwise a wrong guess would mark the
  // whole class as having handed in nothing.
  if (matches.length === 0 && likelyTeacherColumns.length > 0)
    return { matches: likelyTeacherColumns, warnings: [texts.guessedLinkColumns(likelyTeacherColumns)] }
  // Warn about a comments column and, if several columns have links, about one that does not look like an answer.
  const isDoubtful = (column: ColumnData) =>
    headings.isRemark(column.words) ||
    (matches.length > 1 && (!headings.isAnswerHeading(column.heading) || isSameInEveryRow(column)))
  return {
    matches,
    warnings: [
      ...(likelyTeacherColumns.length > 0 ? [texts.teacherColumnsIgnored(likelyTeacherColumns)] : []),
      ...(matches.some(isDoubtful) ? [texts.guessedLinkColumns(matches)] : []),
    ],
  }
}

/** A column may be the teacher's if its heading says so or, beside other link columns, if it holds remarks or one same link. */
function isSuspect(column: ColumnData, linkColumns: readonly ColumnData[]): boolean {
  const isRepeated = isSameInEveryRow(column) && !headings.isAnswerHeading(column.heading)
  return (
    headings.suggestsTeacher(column.words) ||
    (linkColumns.length > 1 && (headings.isRemark(column.words) || isRepeated))
  )
}

/**
 * True if the column holds a Moodle quiz's question or right answer, in any language. Such a column is the same in
 * every row, and its heading ends in the same number as that of the response column next to it.
 */
function isRepeatedByQuiz(column: ColumnData, allColumns: readonly ColumnData[]): boolean {
  const numberOf = ({ words }: ColumnData) => / (\d+)$/.exec(words)?.[1]
  if (numberOf(column) === undefined || !isConstant(column) || headings.isAnswerHeading(column.heading)) return false
  const neighbours = [allColumns[column.index - 1], allColumns[column.index + 1]]
  return neighbours.some((other) => other?.hasLinks && numberOf(other) === numberOf(column) && !isConstant(other))
}

/** A cell with this many words is a sentence, and not a name or a date. */
const MIN_SENTENCE_WORDS = 7

/** Whether students wrote in this column, judging by its heading or else by the length of its cells. */
function holdsExplanations(column: ColumnData): boolean {
  const { heading, words, values } = column
  if (headings.isCategory(words) || headings.suggestsTeacher(words)) return false
  if (headings.asksForExplanation(words)) return true
  if (isSameInEveryRow(column)) return false
  const minWords = headings.isAnswerHeading(heading) ? 1 : MIN_SENTENCE_WORDS
  return values.some((value) => (value.match(/\p{L}+/gu)?.length ?? 0) >= minWords)
}

/** Two students can write the same by chance. */
function isSameInEveryRow(column: ColumnData): boolean {
  return column.cells.length > 2 && isConstant(column)
}

function isConstant({ cells }: ColumnData): boolean {
  return cells.every((cell) => cell === cells[0])
}
