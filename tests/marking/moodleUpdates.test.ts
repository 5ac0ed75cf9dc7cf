// Tests what becomes of the teacher's entries when one of Moodle's downloads is added or replaced.
import { csvFormatRows } from 'd3-dsv'
import { expect, test } from 'vitest'
import type { MarkingWork } from '../../src/marking/markingFile.ts'
import { EXPLANATION } from '../../src/marking/points.ts'
import type { ClassSource } from '../../src/marking/reading/classSource.ts'
import type { Student } from '../../src/marking/student.ts'
import { adjustmentOf, enterForStudent } from '../../src/marking/studentAdjustment.ts'
import { buildArchive } from '../tools/archive.ts'
import { readFiles } from './classFiles.ts'
import { markSource } from './markSource.ts'
import { addFromMoodle } from './updateWork.ts'

const ITEM = 'leader-election/two-leaders'
const LINK = 'https://example.edu/#/leader-election?challenge=two-leaders&do=cut+n1--n2+from+1s&end'
const POINTS = new Map([ITEM, EXPLANATION].map((id) => [id, 9]))
const [MONDAY, LUNDI, FRIDAY] = [
  'Monday, 4 January 2027, 9:30 AM',
  'lundi 4 janvier 2027, 09:30',
  'Friday, 8 January 2027, 9:30 AM',
]

/** What Ann handed in, besides her link. */
interface Work {
  readonly text?: string
  readonly report?: string
  readonly date?: string
}

async function archive({ text = 'It splits.', report }: Work, name = 'Ann Reed'): Promise<ClassSource> {
  const files = {
    [`${name}_1_assignsubmission_onlinetext/onlinetext.html`]: `<p>${LINK}</p><p>${text}</p>`,
    ...(report && { [`${name}_1_assignsubmission_file/report.pdf`]: report }),
    'Bob Hale_2_assignsubmission_file/link.txt': LINK,
  }
  return readFiles({ 'class.zip': await buildArchive(files) })
}

function worksheet({ text = 'It splits.', date = '' }: Work, name: string | null = 'Ann Reed'): Promise<ClassSource> {
  const rows = [
    ['Identifier', 'Full name', 'Grade', 'Online text', 'Last modified (submission)', 'Last modified (grade)'],
    ...(name ? [['Participant 1', name, '', `${LINK} ${text}`, date, '-']] : []),
    ['Participant 2', 'Bob Hale', '', '', '', '-'],
  ]
  return readFiles({ 'grades.csv': csvFormatRows(rows) })
}

const both = async (work: Work, name?: string) => ({ ...(await archive(work, name)), ...(await worksheet(work, name)) })
const findAnn = async ({ source, choice, assigned }: MarkingWork) =>
  (await markSource(source, choice, assigned))[0] as Student

async function enterForAnn(source: ClassSource, noAttachments = false): Promise<MarkingWork> {
  const work = {
    source,
    choice: { noAttachments },
    assigned: [ITEM],
    typedPoints: {},
    missingAsZero: false,
    adjustments: {},
  }
  const entries = { points: { [ITEM]: '1', [EXPLANATION]: '2' } }
  return { ...work, adjustments: enterForStudent(await findAnn(work), {}, entries, POINTS) }
}

/** Applies the updates in turn, and writes Ann's two entries, with `!` after an outdated one. */
async function printAfter(start: MarkingWork, ...updates: readonly ClassSource[]): Promise<string> {
  let work = start
  for (const added of updates) work = await addFromMoodle(work, added)
  const { points, outdated } = adjustmentOf(await findAnn(work), work.adjustments)
  return [ITEM, EXPLANATION].map((id) => `${points[id]}${outdated.includes(id) ? '!' : ''}`).join(' ')
}

const ADDRESS = 'See https://drive.test/1'

test.each<[string, Work, Work, string]>([
  ['another report of the same size', { report: 'first' }, { report: 'other' }, '1! 2!'],
  ['another address', { text: ADDRESS }, { text: 'See https://drive.test/2' }, '1! 2!'],
  ['another symbol', { text: 'votes < 3', date: MONDAY }, { text: 'votes > 3', date: FRIDAY }, '1 2!'],
  ['the same report, submitted again', { report: 'first', date: MONDAY }, { report: 'first', date: FRIDAY }, '1 2'],
  ['the same address, submitted again', { text: ADDRESS, date: MONDAY }, { text: ADDRESS, date: FRIDAY }, '1! 2!'],
  ['the same date in French', { text: ADDRESS, date: MONDAY }, { text: ADDRESS, date: LUNDI }, '1 2'],
])('newer downloads have %s', async (_, former, newer, entries) => {
  expect(await printAfter(await enterForAnn(await both(former)), await both(newer))).toBe(entries)
})

test('punctuation is ignored only between the worksheet and the archive', async () => {
  const alone = await enterForAnn(await worksheet({ text: 'Two sides: * left * right' }))
  expect(await printAfter(alone, await archive({ text: 'Two sides:<ul><li>left<li>right</ul>' }))).toBe('1 2')
  expect(await printAfter(alone, await archive({ text: 'Two sides:<ul><li>left<li>wrong</ul>' }))).toBe('1 2!')
  expect(await printAfter(alone, await worksheet({ text: 'Two sides: > left > right' }))).toBe('1 2!')
})

test('with the worksheet alone, a later submission may have other attachments, unless there are none', async () => {
  const [monday, friday] = [await worksheet({ date: MONDAY }), await worksheet({ date: FRIDAY })]
  expect(await printAfter(await enterForAnn(monday), friday)).toBe('1! 2!')
  expect(await printAfter(await enterForAnn(monday, true), friday)).toBe('1 2')
})

test('entries that were made with the archive alone follow their student, and are compared again', async () => {
  const first = { report: 'first' }
  const work = await enterForAnn(await archive(first))
  const added = await worksheet(first)
  expect(await printAfter(work, added)).toBe('1 2')
  expect(await printAfter(work, added, await both(first, 'Ann Roy'))).toBe('1 2')
  expect(await printAfter(work, added, await archive({ report: 'other' }))).toBe('1! 2!')
})

test('the entries of a student who was missing from a worksheet are kept, but cannot be compared', async () => {
  const work = await enterForAnn(await worksheet({ text: 'votes < 3' }))
  expect(await printAfter(work, await worksheet({}, null), await worksheet({ text: 'votes > 3' }))).toBe('1! 2!')
})

test('without the sizes of an older marking, only a newer worksheet can show that a report is the same', async () => {
  const first = { report: 'first', date: MONDAY }
  async function openOlder(source: ClassSource): Promise<MarkingWork> {
    const files = source.folder?.files.map(({ path, bytes }) => ({ path, bytes })) ?? []
    return enterForAnn({ ...source, folder: { name: 'class.zip', files } })
  }
  const work = await openOlder(await both(first))
  expect(await printAfter(work, await both(first))).toBe('1 2')
  expect(await printAfter(work, await worksheet(first))).toBe('1 2')
  expect(await printAfter(work, await archive(first))).toBe('1! 2!')
  expect(await printAfter(work, await both({ ...first, date: FRIDAY }))).toBe('1! 2!')
  expect(await printAfter(await openOlder(await both({ report: 'first' })), await both({ report: 'first' }))).toBe(
    '1! 2!',
  )
  // She may have submitted again between the archive and the first worksheet.
  expect(await printAfter(await openOlder(await archive(first)), await worksheet(first), await both(first))).toBe(
    '1! 2!',
  )
})
