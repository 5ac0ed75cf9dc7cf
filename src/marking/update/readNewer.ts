// Reads a newer file as the open one was read: the same sheet and the same columns, wherever they have moved.
import { InputError, nullIfRefused } from '../inputError.ts'
import type { ClassFile, FileChoice } from '../reading/classFile.ts'
import { type ClassSource, isFromMoodle, readClass } from '../reading/classSource.ts'
import type { Column } from '../reading/columns.ts'
import * as texts from '../texts.ts'
import { findColumn } from './matchColumns.ts'
import { pairRows } from './pairRows.ts'

export interface Reading {
  readonly file: ClassFile
  readonly choice: FileChoice
}

export interface NewerReading extends Reading {
  /** The chosen columns that the file lacks. The choices that had one are given up, since half a choice is another. */
  readonly goneColumns: readonly texts.ColumnLabel[]
}

const ROLES = ['names', 'links', 'ids'] as const

/** Rejects with an InputError if the source cannot be read, or comes from Moodle. */
export async function readNewer(
  former: Reading,
  source: ClassSource,
  assigned: readonly string[] | null,
): Promise<NewerReading> {
  const read = (sheet?: string) => readSheet(former, source, sheet, assigned)
  const sameSheet = former.file.sheet === null ? null : await read(former.file.sheet).catch(nullIfRefused)
  const first = sameSheet ?? (await read())
  if (!first.file.sheetRequired) return first
  // The class's sheet has another name, and is the one that has most of its rows.
  const sheets = await Promise.all(first.file.sheets.map((sheet) => read(sheet).catch(nullIfRefused)))
  const counted = sheets.flatMap((newer) =>
    newer ? { newer, count: pairRows(former.file, newer.file).pairs.length } : [],
  )
  return counted.toSorted((a, b) => b.count - a.count)[0]?.newer ?? first
}

async function readSheet(
  former: Reading,
  source: ClassSource,
  sheet: string | undefined,
  assigned: readonly string[] | null,
): Promise<NewerReading> {
  const read = (choice: FileChoice) => readClass(source, { ...choice, sheet }, assigned)
  const roles = ROLES.filter((role) => former.choice[role]?.length)
  // A table without usual headings is recognised only once a column is chosen.
  const asTable = roles.some((role) => role !== 'ids') ? await read({ links: ['A'] }).catch(nullIfRefused) : null
  const found = asTable ?? (await read({}))
  if (isFromMoodle(source, found)) throw new InputError(texts.otherClass)
  if (found.sheetRequired) return { file: found, choice: {}, goneColumns: [] }

  const choices = roles.map((role) => ({ role, ...findChoice(role, former, found) }))
  const kept = choices.filter(({ gone }) => gone.length === 0)
  const columns = source.folder ? {} : Object.fromEntries(kept.map(({ role, labels }) => [role, labels]))
  const file = roles.length > 0 ? await read(columns) : found
  const goneByLetter = new Map(choices.flatMap(({ gone }) => gone).map((column) => [column.letter, column]))
  const choice = { ...columns, ...(file.sheets.length > 1 && file.sheet && { sheet: file.sheet }) }
  return { file, choice, goneColumns: [...goneByLetter.values()] }
}

/** Returns the labels of one choice's columns in the newer file, and those of its columns that are not there. */
function findChoice(
  role: (typeof ROLES)[number],
  { file, choice }: Reading,
  newer: ClassFile,
): { readonly labels: readonly string[]; readonly gone: readonly texts.ColumnLabel[] } {
  // A list has no columns, and its identifier is the name.
  if (!file.columns) {
    const labels = newer.columns?.names.map(({ letter }) => letter) ?? choice[role] ?? []
    return { labels, gone: [] }
  }
  const chosen = file.columns[role === 'ids' ? 'chosenIds' : role]
  const find = (column: Column) => (file.table && newer.table ? findColumn(column, file.table, newer.table) : undefined)
  return {
    labels: chosen.flatMap((column) => find(column)?.letter ?? []),
    gone: chosen.filter((column) => !find(column)),
  }
}
