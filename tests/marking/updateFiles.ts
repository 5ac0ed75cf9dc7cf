// Writes the two exports of `randomUpdate.ts` in each of the forms in which a teacher may have them.
import { csvFormatRows } from 'd3-dsv'
import { expect } from 'vitest'
import type { FileChoice } from '../../src/marking/reading/classFile.ts'
import type { ClassSource } from '../../src/marking/reading/classSource.ts'
import type { FolderFile } from '../../src/marking/reading/inputFile.ts'
import { buildWorkbook } from '../tools/workbook.ts'
import { formatTime, readFiles, textOf, toSource } from './classFiles.ts'
import type { Export, FormRow, Population, RowChange } from './randomUpdate.ts'

export interface Setting extends Population {
  /** What the files hold of a row, besides its links. */
  readonly holds: readonly ('name' | 'sentAt' | 'remark' | 'short' | 'address' | 'report' | 'aside' | 'extra')[]
  write(drawn: Export, isNewer: boolean): Promise<ClassSource>
  /** How the teacher reads the class when they enter points. */
  readonly choice?: FileChoice
  /** How it is read during the update, if that is another sheet. */
  readonly otherSheet?: FileChoice
  /** The identifier that the teacher chooses after the update. */
  readonly laterIds?: readonly string[]
  /** What can happen to a row, if not everything. */
  readonly changes?: readonly RowChange[]
  /** Set if the former marking knows too little of a report to tell that it is the same. */
  readonly lacksSizes?: true
}

type Column = readonly [heading: string, cellOf: (row: FormRow) => string]

const NAME: Column = ['Name', ({ name }) => name]
const SPLIT_NAME: readonly Column[] = [
  ['Last name', ({ name }) => name.replace(/^\S+ /, '')],
  ['First name', ({ name }) => name.replace(/ .*/, '')],
]
const EMAIL: Column = ['Email', ({ email }) => email]
const numberUnder = (heading: string): Column => [heading, ({ number }) => number]
const NUMBER = numberUnder('Student number')
const FORM = ['sentAt', 'remark', 'short', 'address', 'aside', 'extra'] as const

const WINDOWS_1252 = new TextDecoder('windows-1252').decode(Uint8Array.from(Array(256).keys()))

function toWindows1252(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => WINDOWS_1252.indexOf(WINDOWS_1252.includes(character) ? character : '?'))
}

function formTable(drawn: Export, identity: readonly Column[]): string[][] {
  const { items, rows, isSavedAgain, hasNotes, hasOtherOrder, hasSplitNames } = drawn
  const columns: Column[] = [
    [
      'Timestamp',
      ({ sentAt }) => (isSavedAgain ? `04/01/2027 ${formatTime(sentAt)}` : `2027/01/04 ${formatTime(sentAt)}:07`),
    ],
    ...identity.flatMap((column) => (column === NAME && hasSplitNames ? SPLIT_NAME : [column])),
    ...items.map(
      ({ title }, index): Column => [`Your link for “${title}”`, ({ entries }) => entries.map(textOf)[index] ?? ''],
    ),
    ['Why does it work?', ({ remark }) => (isSavedAgain ? ` ${remark.replace(' ', '  ')}` : remark)],
    ['Q2', ({ short }) => short],
    ['File', ({ address }) => address],
    ['Anything else?', ({ aside }) => aside],
  ]
  if (rows.some(({ extra }) => extra)) columns.push(['Explain the quorum', ({ extra }) => extra])
  if (hasNotes)
    columns.push(['Notes', ({ student }) => (student % 2 ? '' : 'Sent it by email first, and I accepted it')])
  if (hasOtherOrder) columns.reverse()
  const cells = rows.map((row) => columns.map(([, cellOf]) => cellOf(row)))
  const saved = isSavedAgain ? cells.map((row) => row.map((cell) => cell.replace(/^0(?=\d+$)/, ''))) : cells
  return [columns.map(([heading]) => heading), ...saved]
}

function table(drawn: Export, identity: readonly Column[]): Promise<ClassSource> {
  const text = csvFormatRows(formTable(drawn, identity))
  return readFiles({ 'answers.csv': drawn.isSavedAgain ? toWindows1252(text) : text })
}

const fullTable = (drawn: Export) => table(drawn, [NAME, EMAIL, NUMBER])

async function workbook(drawn: Export): Promise<ClassSource> {
  if (drawn.isSavedAgain) return fullTable(drawn)
  return readFiles({ 'answers.xlsx': await buildWorkbook({ Answers: formTable(drawn, [NAME, EMAIL, NUMBER]) }) })
}

const linksOf = ({ entries }: FormRow): string => entries.map(textOf).filter(Boolean).join(' ')

async function twoSheets({ items, rows }: Export): Promise<ClassSource> {
  const Monday = [
    ['Name', 'Link'],
    ['Ada King', items[0]?.answers[0]?.link ?? ''],
  ]
  const Friday = [
    ['Who', 'Card', 'Run', 'Text'],
    ...rows.map((row) => [row.name, row.number, linksOf(row), row.remark]),
  ]
  return readFiles({ 'answers.xlsx': await buildWorkbook({ Monday, Friday }) })
}

/** Each line has a link, so that its words are not taken for a name. */
function list(
  { items, rows, isSavedAgain }: Export,
  lineOf: (row: FormRow, links: string) => string,
): Promise<ClassSource> {
  const text = rows.map((row) => lineOf(row, linksOf(row) || (items[0]?.untouched ?? ''))).join('\n')
  return readFiles({ 'answers.txt': isSavedAgain ? toWindows1252(text) : text })
}

/** The short answer and the address go into the student's text. */
function inFiles({ items, rows }: Export, hasDates = false) {
  const toRow = ({ sentAt, ...row }: FormRow) => ({
    ...row,
    remark: [row.remark, row.short, row.address].filter(Boolean).join(' '),
    ...(hasDates && { sentAt }),
  })
  return { items, rows: rows.map(toRow) }
}

const folder = (drawn: Export) => toSource(inFiles(drawn), 'a folder')
const moodle = (drawn: Export, hasDates: boolean) => toSource(inFiles(drawn, hasDates), 'Moodle’s two downloads')

const worksheet = async (drawn: Export) => ({ table: (await moodle(drawn, true)).table ?? expect.unreachable() })

function without(keys: readonly (keyof FolderFile)[], source: ClassSource): ClassSource {
  if (!source.folder) return source
  const files = source.folder.files.map((file) => ({
    ...file,
    ...Object.fromEntries(keys.map((key) => [key, undefined])),
  }))
  return { ...source, folder: { ...source.folder, files } }
}

const asOlderMarking = (source: ClassSource, isNewer: boolean) =>
  isNewer ? source : without(['size', 'checksum'], source)

const IN_FORM = { hasIdentifiers: true, holds: ['name', ...FORM] } as const
const IN_FILES = { hasOneRowEach: true, holds: ['name', 'remark', 'short', 'address', 'report'] } as const
const IN_MOODLE = { ...IN_FILES, hasIdentifiers: true }
/** A worksheet dates every change. */
const DATED: readonly RowChange[] = ['removed', 'edited', 'replaced']

export const SETTINGS: Readonly<Record<string, Setting>> = {
  'a form’s table': { ...IN_FORM, write: fullTable, laterIds: ['Email'] },
  'a form’s table with the number chosen': {
    ...IN_FORM,
    write: fullTable,
    choice: { ids: ['Student number'] },
    laterIds: ['Email'],
  },
  'a form’s workbook with the address chosen': {
    ...IN_FORM,
    write: workbook,
    choice: { ids: ['Email'] },
    laterIds: ['Student number'],
  },
  'a form with only names, which may gain numbers': {
    holds: IN_FORM.holds,
    write: (drawn) => table(drawn, drawn.gainsNumbers ? [NAME, NUMBER] : [NAME]),
  },
  'a form without names': {
    holds: FORM,
    write: (drawn) => table(drawn, [numberUnder('Candidate')]),
    laterIds: ['Candidate'],
  },
  'a sheet that is not open': {
    hasIdentifiers: true,
    holds: ['name', 'remark'],
    write: twoSheets,
    choice: { sheet: 'Friday', names: ['A'], ids: ['B'], links: ['C'] },
    otherSheet: { sheet: 'Monday' },
  },
  'a list': {
    holds: ['name', 'remark', 'short', 'address'],
    write: (drawn) => list(drawn, (row, links) => `${row.name}: ${links} ${row.remark} ${row.short} ${row.address}`),
    laterIds: ['name'],
  },
  'a list of bare links': { holds: [], write: (drawn) => list(drawn, (_, links) => links) },
  'an archive': { ...IN_FILES, write: folder },
  // A folder has no checksums, so it cannot tell two reports of one size apart.
  'a folder': {
    ...IN_FILES,
    write: async ({ items, rows }) => {
      const resized = rows.map((row) => (row.report === 'other' ? { ...row, report: 'another' } : row))
      return without(['checksum'], await folder({ items, rows: resized }))
    },
  },
  'an archive in an older marking': {
    ...IN_FILES,
    lacksSizes: true,
    write: async (drawn, isNewer) => asOlderMarking(await folder(drawn), isNewer),
  },
  'Moodle’s downloads': { ...IN_MOODLE, write: (drawn) => moodle(drawn, true) },
  'Moodle’s downloads without dates': { ...IN_MOODLE, write: (drawn) => moodle(drawn, false) },
  'Moodle’s downloads in an older marking': {
    ...IN_MOODLE,
    changes: DATED,
    write: async (drawn, isNewer) => asOlderMarking(await moodle(drawn, true), isNewer),
  },
  'Moodle’s worksheet alone': {
    ...IN_MOODLE,
    changes: DATED,
    write: worksheet,
  },
  'Moodle’s worksheet, and then both downloads': {
    ...IN_MOODLE,
    changes: DATED,
    lacksSizes: true,
    write: (drawn, isNewer) => (isNewer ? moodle(drawn, true) : worksheet(drawn)),
  },
}
