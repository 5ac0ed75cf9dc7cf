// Reads a class's file: a list of links, a CSV or TSV table, or an Excel workbook. The format is recognised from the
// content, because downloads are often renamed.
import { decodeClassText } from '../../runs/files/decodeText.ts'
import { notUtf8 } from '../../runs/files/fileErrorTexts.ts'
import { isPlainText } from '../../runs/files/isPlainText.ts'
import { findLinks } from '../../runs/links/findLinks.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import type { ColumnChoice } from './columns.ts'
import { holdsAttempt, isFilled, type Row } from './findTable.ts'
import { normalize } from './headings.ts'
import type { NamedBytes } from './inputFile.ts'
import type { Submissions } from './submission.ts'
import { readSubmissions } from './submissions.ts'
import { isZip } from './unzip.ts'
import type { Sheet } from './workbook.ts'

export interface FileChoice extends ColumnChoice {
  /** The name of a workbook's sheet. It must be given if several sheets hold attempts. */
  readonly sheet?: string | undefined
  /** Set in a marking that was saved without a sheet by a version that read the one with the most answers. */
  readonly fullestSheet?: true
  /** True if the teacher says that no student attached a file, so that Moodle's worksheet is enough. */
  readonly noAttachments?: boolean
}

export interface ClassFile extends Submissions {
  /** The name of the sheet that was read, or null if the file is not a workbook. */
  readonly sheet: string | null
  /** The names of the workbook's sheets that are not empty. */
  readonly sheets: readonly string[]
  /** Set if nothing was read, because the teacher has to choose a sheet. */
  readonly sheetRequired?: texts.Advice
}

export const NO_TABLE = { headingRow: null, columns: null, table: null, sheet: null, sheets: [] } as const

/** Starts a compound file, the container of .xls workbooks and of encrypted .xlsx ones. */
const COMPOUND_FILE_SIGNATURE = [0xd0, 0xcf, 0x11, 0xe0]
const JSON_START = /^\s*(\[\s*[[{]|\{\s*")/

/** Rejects with an InputError if the file cannot be read or holds no submission. */
export async function readClassFile(file: NamedBytes, choice: FileChoice = {}): Promise<ClassFile> {
  if (COMPOUND_FILE_SIGNATURE.every((byte, index) => file.bytes[index] === byte))
    throw new InputError(texts.legacyWorkbook)
  const result = isZip(file.bytes) ? await fromWorkbook(file, choice) : fromText(file, choice)
  if (result.submissions.length === 0 && !result.sheetRequired) throw new InputError(texts.noSubmissions)
  return result
}

/**
 * If the text is not Unicode, it is read as Windows-1252 with a warning, because Excel saves CSV that way. Links are
 * ASCII, so a wrong guess can only misspell names and explanations.
 */
function fromText({ name, bytes }: NamedBytes, choice: FileChoice): ClassFile {
  if (choice.sheet !== undefined) throw new InputError(texts.noSuchSheet(choice.sheet, []))
  const { text, isGuessed } = decodeClassText(bytes)
  if (/\.(?:[ct]sv|txt)$/i.test(name) && text.includes('\0')) throw new InputError(notUtf8)
  if (!isPlainText(text) || JSON_START.test(text)) throw new InputError(texts.unsupportedFileType)
  const parsed = readSubmissions(text, choice)
  const looksLikeTable = /\.[ct]sv$/i.test(name) || /^(?:.*[\t;].*\r?\n){2}/.test(text)
  const warnings = [
    ...(isGuessed ? [texts.readAsWindows1252] : []),
    ...parsed.warnings,
    ...(looksLikeTable && !parsed.columns ? [texts.noNameHeading] : []),
  ]
  return { ...parsed, warnings, sheet: null, sheets: [] }
}

async function fromWorkbook(file: NamedBytes, choice: FileChoice): Promise<ClassFile> {
  const { readWorkbook } = await import('./workbook.ts')
  const filledSheets = (await readWorkbook(file)).filter(({ rows }) => rows.some((row) => row.some(isFilled)))
  const sheets = filledSheets.map(({ name }) => name)
  const wanted = choice.sheet
  const attempted = wanted === undefined && !choice.fullestSheet ? await listAttemptedSheets(filledSheets) : []
  if (attempted.length > 1) {
    const sheetRequired = texts.severalSheets(attempted.map(({ name }) => name))
    return { ...NO_TABLE, submissions: [], warnings: [], sheets, sheetRequired }
  }
  const chosen =
    wanted === undefined
      ? (attempted[0] ?? filledSheets.toSorted((a, b) => countAnswers(b.rows) - countAnswers(a.rows))[0])
      : (filledSheets.find(({ name }) => name === wanted) ??
        filledSheets.find(({ name }) => normalize(name) === normalize(wanted)))
  if (!chosen) throw new InputError(wanted === undefined ? texts.noSubmissions : texts.noSuchSheet(wanted, sheets))
  const parsed = readSubmissions(chosen.rows, choice)
  const others = sheets.filter((name) => name !== chosen.name)
  const warnings = [
    ...(wanted === undefined && others.length > 0 ? [texts.otherSheetsIgnored(chosen.name, others)] : []),
    ...(chosen.droppedCell ? [texts.farCellsIgnored(chosen.droppedCell)] : []),
    ...parsed.warnings,
    ...(parsed.columns ? [] : [texts.noNameHeading]),
  ]
  const submissions = parsed.submissions.map((submission) => ({
    ...submission,
    keys: submission.keys.map((key) => key.replace(/^(?=row|line)/, () => keyPrefixOf(chosen.name))),
  }))
  return { ...parsed, submissions, warnings, sheet: chosen.name, sheets }
}

/** Starts the keys of a sheet's rows. */
export function keyPrefixOf(sheet: string): string {
  return `sheet ${sheet} `
}

async function listAttemptedSheets(sheets: readonly Sheet[]): Promise<readonly Sheet[]> {
  const candidates = sheets.filter(({ rows }) => rows.some((row) => row.some(holdsAttempt)))
  if (candidates.length < 2) return candidates
  const areAttempted = await Promise.all(candidates.map(isAttempted))
  return candidates.filter((_, index) => areAttempted[index])
}

async function isAttempted({ rows }: Sheet): Promise<boolean> {
  const { isUntouchedLink } = await import('../isUntouched.ts')
  for (const cell of new Set(rows.flat()))
    for (const link of holdsAttempt(cell) ? findLinks(cell) : []) if (!(await isUntouchedLink(link))) return true
  return false
}

function countAnswers(rows: readonly Row[]): number {
  return rows.filter((row) => row.some(holdsAttempt)).length
}
