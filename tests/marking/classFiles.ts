// Writes a class as the files that a teacher receives. Each format lists the students in the order of the rows.
import { csvFormatRows } from 'd3-dsv'
import { type ClassSource, toClassSource } from '../../src/marking/reading/classSource.ts'
import { buildArchive } from '../tools/archive.ts'
import { buildWorkbook, type Cell, toInputFile } from '../tools/workbook.ts'
import type { Class, Entry, Row } from './randomClass.ts'

export type Files = Readonly<Record<string, string | Uint8Array>>

const SHORT_LINK = 'https://short.example/x7Kp'
const UPLOAD = 'https://drive.example/open?id=1aB2'
const WORDS = 'my answer'
/** Starts like a PDF file, whose text is never read. */
const DOCUMENT = '%PDF-1.7\n\0\0'

/** Returns the text that stands for an entry where nothing but plain text is kept. */
export function textOf({ item, answer, hasUntouched, hiding }: Entry): string {
  const texts = answer && {
    shortened: SHORT_LINK,
    cut: answer.link.slice(0, Math.floor(answer.link.length * (hiding?.share ?? 1))),
    pasted: answer.source,
    uploaded: '',
    'behind words': WORDS,
    formula: '=HYPERLINK(Z1)',
  }
  const text = hiding ? texts?.[hiding.way] : answer?.link
  return [hasUntouched && item.untouched, text].filter(Boolean).join(' ')
}

const uploadsOf = ({ entries }: Row): Entry[] => entries.filter(({ hiding }) => hiding?.way === 'uploaded')

function formTable<Value>({ items, rows }: Class, cellOf: (entry: Entry) => Value): (string | Value)[][] {
  const questions = items.map(({ title }) => `Your link for “${title}”`)
  return [
    ['Timestamp', 'Name', 'Email', 'Student number', ...questions, 'Why does it work?', 'File'],
    ...rows.map((row, index) => [
      `2027-01-04 10:${10 + index}`,
      row.name,
      row.email,
      row.number,
      ...row.entries.map(cellOf),
      row.remark,
      uploadsOf(row).length > 0 ? UPLOAD : '',
    ]),
  ]
}

function workbookCell(entry: Entry): Cell {
  const { answer, hiding } = entry
  if (answer && hiding?.way === 'behind words') return { text: textOf(entry), hyperlink: answer.link }
  return hiding?.way === 'formula' ? { text: WORDS, formula: `HYPERLINK(Z1,"${WORDS}")` } : textOf(entry)
}

function list({ rows }: Class): string {
  const lineOf = (row: Row) => [`${row.name}:`, ...row.entries.map(textOf)].join(' ').replace(/\s+/g, ' ')
  return rows.map(lineOf).join('\n')
}

/** A program is attached as a file, unless it is hidden. Anything else goes into one text. */
function splitWork(row: Row): { readonly typed: readonly Entry[]; readonly attached: Record<string, string> } {
  const programs = row.entries.filter(({ item, answer, hiding }) => item.file && answer && !hiding)
  return {
    typed: row.entries.filter((entry) => !programs.includes(entry)),
    attached: Object.fromEntries([
      ...programs.map(({ item, answer }) => [item.file, answer?.source]),
      ...uploadsOf(row).map(({ item }) => [`${item.title}.pdf`, DOCUMENT]),
      ...(row.report ? [['report.pdf', DOCUMENT + row.report]] : []),
    ]),
  }
}

const plainText = (entries: readonly Entry[], { remark }: Row): string =>
  [...entries.map(textOf), remark].filter(Boolean).join('\n')

function inFolder(folder: string, files: Record<string, string>): [string, string][] {
  return Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text])
}

function folder({ rows }: Class): Promise<Uint8Array> {
  const files = rows.flatMap((row) => {
    const { typed, attached } = splitWork(row)
    return inFolder(`class/${row.name}`, { 'answers.txt': `${plainText(typed, row)}\n`, ...attached })
  })
  return buildArchive(Object.fromEntries(files))
}

const escapeHtml = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')

function htmlOf(entry: Entry): string {
  const text = escapeHtml(textOf(entry)).replaceAll('\n', '<br>')
  return entry.hiding?.way === 'behind words' ? `<a href="${escapeHtml(entry.answer?.link ?? '')}">${text}</a>` : text
}

export const formatTime = (minutes: number): string =>
  `${10 + Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`

async function moodle({ rows }: Class): Promise<Files> {
  const students = rows.map((row) => {
    const { typed, attached } = splitWork(row)
    const paragraphs = [...typed.map(htmlOf), row.remark].filter(Boolean).map((html) => `<p>${html}</p>`)
    const page = `<!DOCTYPE html><html><body>${paragraphs.join('')}</body></html>`
    const start = `${row.name}_${100 + row.student}_assignsubmission`
    const files = [
      ...(paragraphs.length > 0 ? inFolder(`${start}_onlinetext`, { 'onlinetext.html': page }) : []),
      ...inFolder(`${start}_file`, attached),
    ]
    const status = files.length > 0 ? 'Submitted for grading -  - ' : 'No submission -  - '
    const text = plainText(typed, row).replace(/\s+/g, ' ')
    const date = row.sentAt === undefined ? [] : [`Monday, 4 January 2027, ${formatTime(row.sentAt)}`]
    const cells = [`Participant ${100 + row.student}`, row.name, row.email, status, '', '20.00', text, '-', ...date]
    return { files, cells }
  })
  const headings = [
    'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Online text,Last modified (grade)',
    ...(rows[0]?.sentAt === undefined ? [] : ['Last modified (submission)']),
  ].join()
  return {
    'submissions.zip': await buildArchive(Object.fromEntries(students.flatMap(({ files }) => files))),
    'worksheet.csv': csvFormatRows([headings.split(','), ...students.map(({ cells }) => cells)]),
  }
}

export const FORMATS = {
  'a form’s table': (drawn) => ({ 'answers.csv': csvFormatRows(formTable(drawn, textOf)) }),
  'a form’s workbook': async (drawn) => ({
    'answers.xlsx': await buildWorkbook({ Answers: formTable(drawn, workbookCell) }),
  }),
  'a list': (drawn) => ({ 'answers.txt': list(drawn) }),
  'a folder': async (drawn) => ({ 'class.zip': await folder(drawn) }),
  'Moodle’s two downloads': moodle,
} satisfies Record<string, (drawn: Class) => Files | Promise<Files>>

export type Format = keyof typeof FORMATS

export async function toSource(drawn: Class, format: Format): Promise<ClassSource> {
  return readFiles(await FORMATS[format](drawn))
}

export function readFiles(files: Files): Promise<ClassSource> {
  return toClassSource(Object.entries(files).map(([name, content]) => toInputFile(name, content)))
}
