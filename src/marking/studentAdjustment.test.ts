// Tests what a teacher's entry in one row does to the other rows that are, or may be, that student's.
import { csvFormatRows, csvParse } from 'd3-dsv'
import { expect, test } from 'vitest'
import { toInputFile } from '../../tests/tools/workbook.ts'
import { type Adjustments, clearEntries, confirmOutdated, type Entries } from './adjustment.ts'
import { markClass } from './marks.ts'
import { marksAsCsv } from './marksAsCsv.ts'
import { EXPLANATION } from './points.ts'
import { readClass, toClassSource } from './reading/classSource.ts'
import { scoreOf } from './score.ts'
import type { Student } from './student.ts'
import { adjustmentOf, changeAdjustment, enterForStudent } from './studentAdjustment.ts'
import { verifyLink } from './verifyLink.ts'

const ITEM = 'leader-election/two-leaders'
const START = 'https://example.edu/#/leader-election?challenge=two-leaders'
const SOLVED = `${START}&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
const FAILED = `${START}&do=cut+n1--n2+from+1s&end`
const POINTS = new Map([[ITEM, 4]])
const BY_NAME = ['Name']

/** Marks a form in which every row has the same card and, by default, is named Eve. */
async function markRows(
  links: readonly string[],
  ids: readonly string[] = [],
  names: readonly string[] = [],
): Promise<readonly Student[]> {
  const rows = links.map((link, index) => [names[index] ?? 'Eve', '7', link])
  const file = toInputFile('class.csv', csvFormatRows([['Name', 'Card', 'Link'], ...rows]))
  const { submissions } = await readClass(await toClassSource([file]), { ids })
  const { students } = await markClass(submissions, {
    assigned: [ITEM],
    startWorkers: () => ({ run: verifyLink, close: () => {} }),
    startGraders: () => expect.unreachable(),
  })
  return students
}

function adjust(student: Student | undefined, entries: Entries, adjustments: Adjustments = {}): Adjustments {
  return enterForStudent(student as Student, adjustments, entries, POINTS)
}

const give = (typed: string): Entries => ({ points: { [ITEM]: typed } })

function totalsOf(students: readonly Student[], adjustments: Adjustments): (number | null)[] {
  return students.map((student) => scoreOf(student, POINTS, true, adjustmentOf(student, adjustments)).earned)
}

test('an entry empties that part in a row that may be the same student’s, until it is entered there too', async () => {
  const rows = await markRows([SOLVED, SOLVED])
  const first = adjust(rows[0], give('3'))
  expect(totalsOf(rows, first)).toEqual([3, null])
  expect(adjustmentOf(rows[1] as Student, first).conflicts).toEqual({
    [ITEM]: { cause: 'lookalike', entries: [{ row: 2, points: '3 / 4' }] },
  })
  expect(totalsOf(rows, adjust(rows[1], give('4'), first))).toEqual([3, 4])
  expect(totalsOf(rows, adjust(rows[0], give(''), first))).toEqual([4, 4])
})

test.each<[string, string[], Entries, (number | null)[]]>([
  ['the computed points', [SOLVED, SOLVED], give('4,0'), [4, 4]],
  ['a comment', [SOLVED, SOLVED], { comment: 'Good.' }, [4, 4]],
  ['points for the explanation', [SOLVED, SOLVED], { points: { [EXPLANATION]: '1' } }, [4, 4]],
  ['points in a row without an attempt', ['', SOLVED], give('0'), [0, 4]],
  ['points beside a row without an attempt', [FAILED, ''], give('1'), [1, 0]],
])('entering %s leaves the other row as it is', async (_, links, entries, totals) => {
  const rows = await markRows(links)
  expect(totalsOf(rows, adjust(rows[0], entries))).toEqual(totals)
})

test.each([
  ['3', [SOLVED, FAILED], [3, 3]],
  ['0', [FAILED, FAILED], [0, 0]],
  // It may only have been meant to cancel a duplicate.
  ['0', [SOLVED, SOLVED], [null, null]],
  ['0', ['', SOLVED], [null, null]],
])('%s in one row, before the identifier is chosen (%#)', async (typed, links, totals) => {
  const adjustments = adjust((await markRows(links))[0], { ...give(typed), comment: 'Seen.' })
  const rows = await markRows(links, BY_NAME)
  expect(totalsOf(rows, adjustments)).toEqual(totals)
  for (const row of rows) expect(adjustmentOf(row, adjustments)).toMatchObject({ outdated: [], comment: 'Seen.' })
  expect(totalsOf(rows, adjust(rows[1], give('0'), adjustments))).toEqual([0, 0])
})

test('an entry stays current when the identifier is given up', async () => {
  const adjustments = adjust((await markRows([SOLVED, FAILED], BY_NAME))[0], give('3'))
  expect(totalsOf(await markRows([SOLVED, FAILED]), adjustments)).toEqual([3, 3])
})

test('a new answer in one row outdates the student’s entry, which is then kept or cleared in all', async () => {
  const adjustments = adjust((await markRows([FAILED, ''], BY_NAME))[0], give('1'))
  const rows = await markRows([FAILED, FAILED], BY_NAME)
  const eve = rows[0] as Student
  const { outdated } = adjustmentOf(eve, adjustments)
  const cleared = changeAdjustment(eve, adjustments, (adjustment) => clearEntries(adjustment, outdated))
  expect(totalsOf(rows, adjustments)).toEqual([null, null])
  expect(totalsOf(rows, changeAdjustment(eve, adjustments, confirmOutdated))).toEqual([1, 1])
  expect(totalsOf(rows, cleared)).toEqual([0, 0])
})

test('points that were entered for one name do not pass to another that is joined to it later', async () => {
  const names = ['Eve', 'Bob']
  const adjustments = adjust((await markRows([SOLVED, SOLVED], [], names))[0], give('3'))
  const rows = await markRows([SOLVED, SOLVED], ['Card'], names)
  expect(totalsOf(rows, adjustments)).toEqual([null, null])
  expect(totalsOf(rows, adjust(rows[1], give('2'), adjustments))).toEqual([2, 2])
  expect(totalsOf(await markRows([SOLVED, SOLVED], ['Card', 'Name'], names), adjustments)).toEqual([3, 4])
})

test('what was entered for two joined names stays only where it was typed, once they are separated', async () => {
  const names = ['Eve', 'Bob']
  const joined = await markRows([SOLVED, FAILED], ['Card'], names)
  const adjustments = adjust(joined[0], { ...give('3'), comment: 'Close.' })
  const separated = await markRows([SOLVED, FAILED], ['Card', 'Name'], names)
  expect(totalsOf(joined, adjustments)).toEqual([3, 3])
  expect(totalsOf(separated, adjustments)).toEqual([3, 0])
  expect(separated.map((row) => adjustmentOf(row, adjustments).comment)).toEqual(['Close.', ''])
  expect(totalsOf(separated, adjust(separated[1], give('1'), adjustments))).toEqual([3, 1])
})

test.each([
  ['joined rows that disagree', BY_NAME, ['Eve', 'Eve']],
  ['two names with one identifier', ['Card'], ['Eve', 'Bob']],
  ['rows that may be one student’s', [], ['Eve', 'Eve']],
])('%s ask for a decision until valid points are entered', async (_, ids, names) => {
  const students = await markRows([SOLVED, FAILED], ids, names)
  const asksAfter = (typed: string) => {
    const decisions = { points: POINTS, missingAsZero: false, adjustments: adjust(students[0], give(typed)) }
    const csv = marksAsCsv({ engine: '', challenges: [ITEM], students, identical: [] }, 'en', decisions)
    const [row = {}] = csvParse(csv.slice(1))
    return /decide|enter the points|a mark is|same mark/i.test(Object.values(row).join(' '))
  }
  expect(['', 'x', '5', '3', '0'].map(asksAfter)).toEqual([true, true, true, false, false])
})

test.each(['.5', ',5', ' 0.5 '])('“%s” is half a point', async (typed) => {
  const rows = await markRows([SOLVED])
  expect(totalsOf(rows, adjust(rows[0], give(typed)))).toEqual([0.5])
})
