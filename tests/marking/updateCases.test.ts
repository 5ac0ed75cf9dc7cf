// Tests each rule by which a newer file updates a class, and what the teacher is asked.
import { csvFormatRows } from 'd3-dsv'
import { describe, expect, test } from 'vitest'
import { confirmOutdated, type Entries } from '../../src/marking/adjustment.ts'
import type { MarkingWork } from '../../src/marking/markingFile.ts'
import { EXPLANATION } from '../../src/marking/points.ts'
import type { FileChoice } from '../../src/marking/reading/classFile.ts'
import { toClassSource } from '../../src/marking/reading/classSource.ts'
import type { Student } from '../../src/marking/student.ts'
import { adjustmentOf, changeAdjustment, enterForStudent } from '../../src/marking/studentAdjustment.ts'
import { buildArchive } from '../tools/archive.ts'
import { buildWorkbook, toInputFile } from '../tools/workbook.ts'
import { markSource } from './markSource.ts'
import { updateWork } from './updateWork.ts'

const [ITEM, OTHER_ITEM] = ['leader-election/two-leaders', 'leader-election/tenth-term']
const START = 'https://example.edu/#/leader-election?challenge='
const SOLVED = `${START}two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
const LINKS: Readonly<Record<string, string>> = {
  solved: SOLVED,
  failed: `${START}two-leaders&do=cut+n1--n2+from+1s&end`,
  other: `${START}tenth-term&do=crash+n2+at+1s&end`,
}
const POINTS = new Map([ITEM, OTHER_ITEM, EXPLANATION].map((id) => [id, 9]))

type File = string | Uint8Array

const cellsOf = (...rows: readonly string[]) => rows.map((row) => row.split(';').map((cell) => LINKS[cell] ?? cell))
const table = (...rows: readonly string[]) => csvFormatRows(cellsOf(...rows))
const form = (...rows: readonly string[]) => table('Name;Email;Student number;Link', ...rows)
const toSource = (file: File) => toClassSource([toInputFile('class', file)])
const mark = ({ source, choice, assigned }: MarkingWork) => markSource(source, choice, assigned)
const choose = (work: MarkingWork, choice: FileChoice): MarkingWork => ({ ...work, choice })

async function open(file: File, choice: FileChoice = {}): Promise<MarkingWork> {
  const source = await toSource(file)
  return { source, choice, assigned: [ITEM, OTHER_ITEM], typedPoints: {}, missingAsZero: false, adjustments: {} }
}

/** Enters one text in each of the first rows, as the points of `ITEM`, unless it is empty. */
async function enter(work: MarkingWork, ...entries: readonly (string | Entries)[]): Promise<MarkingWork> {
  let { adjustments } = work
  for (const [index, student] of (await mark(work)).entries()) {
    const entry = entries[index]
    if (entry)
      adjustments = enterForStudent(
        student,
        adjustments,
        typeof entry === 'string' ? { points: { [ITEM]: entry } } : entry,
        POINTS,
      )
  }
  return { ...work, adjustments }
}

const ENTRY_SIGNS = { none: '', kept: '=', deleted: '*' }

/**
 * Agrees to the update, and moves the entries of the removed rows to the new rows with the numbers in `targets`. `removed`
 * names the rows without a partner, with the sign of their entries and, after `>`, the rows to which those can be moved.
 */
async function update(work: MarkingWork, file: File, targets: readonly number[] = []) {
  const result = await updateWork(work, await toSource(file), (_, index) => targets[index])
  const removed = result.removed.map(({ submission, entries, candidates }) => {
    const names = entries === 'none' ? '' : candidates.map((other) => other.submission.name).join(', ')
    return `${submission.name}${ENTRY_SIGNS[entries]}${names && ` > ${names}`}`
  })
  return { ...result, removed }
}

/** Writes each row's points for a part, with `-` for none and `!` after outdated ones. */
async function print(work: MarkingWork, id = ITEM): Promise<string> {
  const adjustments = (await mark(work)).map((student) => adjustmentOf(student, work.adjustments))
  return adjustments.map(({ points, outdated }) => (points[id] ?? '-') + (outdated.includes(id) ? '!' : '')).join(' ')
}

/** Gives each row its position as its points for `ITEM` and for the explanation. */
async function enterInAll(work: MarkingWork): Promise<MarkingWork> {
  const texts = (await mark(work)).map((_, index) => String(index + 1))
  return enter(work, ...texts.map((text) => ({ points: { [ITEM]: text, [EXPLANATION]: text } })))
}

const printBoth = async (work: MarkingWork) => `${await print(work)} | ${await print(work, EXPLANATION)}`

const ANN = 'Ann Reed;a@x.test;2101;solved'
const BOB = 'Bob Hale;b@x.test;2102;solved'
const CY = 'Cy Dunn;c@x.test;2103;failed'

test.each([
  ['a late student, and another order', [CY, 'Di Orr;d@x.test;2104;solved', BOB, ANN], '3 - 2 1', []],
  ['an edited answer', ['Ann Reed;a@x.test;2101;failed', BOB, CY], '1! 2 3', []],
  ['an answer to another part', [`Ann Reed;a@x.test;2101;${SOLVED} ${LINKS.other}`, BOB, CY], '1 2 3', []],
  ['two corrected names with one link', ['Rob Hail;b@x.test;;solved', 'Anne Read;;2101;solved', CY], '2 1 3', []],
  ['a corrected address', [BOB, 'A. Reed;ann@x.test;2101;solved', CY], '2 1 3', []],
  ['no more identifiers', ['Bob Hale;;;solved', 'Ann Reed;;;solved', CY], '2 1 3', []],
  [
    'swapped addresses and numbers',
    ['Bob Hale;a@x.test;2101;solved', 'Ann Reed;b@x.test;2102;solved', CY],
    '- - 3',
    ['Ann Reed* > Bob Hale, Ann Reed', 'Bob Hale* > Bob Hale, Ann Reed'],
  ],
  [
    'a sibling with the same address and link',
    ['Tom Reed;a@x.test;2104;solved', BOB, CY],
    '- 2 3',
    ['Ann Reed* > Tom Reed'],
  ],
  ['a classmate with the same number and link', ['Di Orr;;2101;solved', BOB, CY], '- 2 3', ['Ann Reed* > Di Orr']],
  ['a removed row', [BOB, CY], '2 3', ['Ann Reed*']],
  ['another student with the same link', ['Di Orr;d@x.test;2104;solved', BOB, CY], '- 2 3', ['Ann Reed* > Di Orr']],
  ['a namesake with the same link', ['Ann Reed;d@x.test;2104;solved', BOB, CY], '- 2 3', ['Ann Reed* > Ann Reed']],
  [
    'a corrected name and an edited answer',
    ['Anne Reed;a@x.test;2101;failed', BOB, CY],
    '- 2 3',
    ['Ann Reed* > Anne Reed'],
  ],
  [
    'two rows that could each be the edit',
    ['Cy Dunn;c@x.test;2103;solved', 'Cy Dunn;c@x.test;2103;other', ANN, BOB],
    '- - 1 2',
    ['Cy Dunn* > Cy Dunn, Cy Dunn'],
  ],
  [
    'two rows that could each be the correction',
    ['Cy;;;failed', 'Dunn;;;failed', ANN, BOB],
    '- - 1 2',
    ['Cy Dunn* > Cy, Dunn'],
  ],
])('a newer form has %s', async (_, rows, entries, removed) => {
  const result = await update(await enter(await open(form(ANN, BOB, CY)), '1', '2', '3'), form(...rows))
  expect(await print(result.work)).toBe(entries)
  expect(result).toMatchObject({ removed, isAsked: removed.length > 0 })
})

test('each row is counted once, and a removed row is named even without entries', async () => {
  const work = await open(form(ANN, BOB, CY, 'Di Orr;d@x.test;;other', 'Eve Poe;;;'))
  const newer = form(ANN, 'Bob Hale;b@x.test;2102;failed', 'C. Dunn;c@x.test;;failed', 'Eve Poe;;;', 'Fay;;;', 'Gus;;;')
  const { counts, removed } = await update(work, newer)
  expect({ counts, removed }).toEqual({
    counts: { added: 2, changed: 2, removed: 1, unchanged: 2 },
    removed: ['Di Orr'],
  })
})

test('the entries of a mistyped name move only if the teacher says so', async () => {
  const work = await enter(await open(table('Name;Link', 'Jhon;solved', 'Bob;failed', 'Cy;failed')), '1', '2')
  const newer = table('Name;Link', 'Bob;failed', 'Cy;failed', 'John;solved', 'Di;other')
  const [declined, accepted] = [await update(work, newer), await update(work, newer, [4])]
  expect(declined.removed).toEqual(['Jhon* > John, Di'])
  expect([await print(declined.work), await print(accepted.work)]).toEqual(['2 - - -', '2 - 1 -'])
  expect(accepted.counts).toEqual({ added: 1, changed: 1, removed: 0, unchanged: 2 })
})

test.each([
  [
    'their order, if nothing tells them apart',
    ['Name;Link', 'Ann;solved', 'Ann;solved'],
    ['Bob;solved', 'Ann;solved', 'Ann;solved'],
    '- 1 2',
  ],
  ['any other cell', ['Name;Card;Link', 'Ann;k1;solved', 'Ann;k2;solved'], ['Ann;k2;solved', 'Ann;k1;solved'], '2 1'],
  [
    'no count of the responses',
    ['ID;Name;Link', '1;Ann;solved', '2;Bob;failed'],
    ['1;Cy;solved', '2;Bob;failed'],
    '- 2',
  ],
  ['no missing name', ['Name;Link', ';solved', 'Bob;failed'], [';other', 'Bob;failed'], '- 2'],
  ['no missing answer', ['Name;Email;Link', 'Ann;a@x.test;', 'Bob;;failed'], ['Cy;a@x.test;', 'Bob;;failed'], '- 2'],
])('rows pair by %s', async (_, [headings = '', ...rows], newer, entries) => {
  const work = await enter(await open(table(headings, ...rows)), '1', '2')
  expect(await print((await update(work, table(headings, ...newer))).work)).toBe(entries)
})

test.each([
  ['another answer outdates the entry', 'failed', '1! 1! 2'],
  ['the same answer keeps it', 'solved', '1 1 2'],
  ['an answer to another part keeps it', 'other', '1 1 2'],
  ['no answer keeps it', '', '1 1 2'],
])('in a student’s new row, %s', async (_, link, entries) => {
  const work = await enter(await open(form(ANN, BOB)), '1', '2')
  const result = await update(work, form(`Ann Reed;a@x.test;2101;${link}`, ANN, BOB))
  expect([await print(result.work), result.isAsked]).toEqual([entries, false])
})

test('a second row that is edited outdates the entry of the first', async () => {
  const first = await update(
    await enter(await open(form(ANN, BOB)), '1'),
    form(ANN, BOB, 'Ann Reed;a@x.test;2101;other'),
  )
  const second = await update(first.work, form(ANN, BOB, 'Ann Reed;a@x.test;2101;failed'))
  expect([await print(first.work), await print(second.work)]).toEqual(['1 - 1', '1! - 1!'])
})

test('a new explanation outdates its points and the comment, and nothing else', async () => {
  const headings = 'Name;Email;Link;Explanation'
  const entries = { points: { [ITEM]: '1', [EXPLANATION]: '2' }, comment: 'Good.' }
  const first = 'Ann;a@x.test;solved;Two sides.'
  const { work } = await update(
    await enter(await open(table(headings, first)), entries),
    table(headings, first, 'Ann;a@x.test;solved;A partition.'),
  )
  const [ann] = await mark(work)
  expect(adjustmentOf(ann as Student, work.adjustments).outdated).toEqual([EXPLANATION, 'comment'])
})

test('a lookalike’s new answer gets no entry, and outdates it once the two are joined, however they have moved', async () => {
  const work = await enter(await open(table('Name;Link', 'Ann;solved', 'Bob;solved')), '1', '2')
  const added = await update(work, table('Name;Link', 'Ann;solved', 'Bob;solved', 'Ann;failed'))
  const sorted = await update(added.work, table('Name;Link', 'Bob;solved', 'Ann;failed', 'Ann;solved'))
  expect(await print(sorted.work)).toBe('2 - 1')
  expect(await print(choose(sorted.work, { ids: ['A'] }))).toBe('2 1! 1!')
})

test('a new answer stays unseen if another identifier separates one of its student’s rows', async () => {
  const rows = ['Ann Reed;home@x.test;2101;other', ANN]
  const work = await enter(await open(form(...rows), { ids: ['C'] }), '1')
  const result = await update(work, form(...rows, 'Ann Reed;a@x.test;2101;failed'))
  expect(await print(choose(result.work, { ids: ['B'] }))).toBe('1 1! 1!')
})

test('an entry stays with a new row when the first is removed, and is outdated, since either may have earned it', async () => {
  const again = 'Ann Reed;a@x.test;2101;failed'
  const { work } = await update(await enter(await open(form(ANN, BOB, CY)), '1'), form(ANN, BOB, CY, again))
  const [ann] = await mark(work)
  const kept = { ...work, adjustments: changeAdjustment(ann as Student, work.adjustments, confirmOutdated) }
  expect(await print(kept)).toBe('1 - - 1')
  expect(await print((await update(kept, form(BOB, CY, again))).work)).toBe('- - 1!')
  expect(await print((await update(work, form(BOB, CY, again))).work)).toBe('- - 1!')
})

test('the question says that a removed row’s entries are deleted only if its student loses some', async () => {
  const again = 'Ann Reed;a@x.test;2101;failed'
  const listRemoved = async (work: MarkingWork, ...rows: string[]) => (await update(work, form(...rows))).removed
  const both = await enter(await open(form(ANN, again, BOB)), '1')
  expect(await listRemoved(both, again, BOB)).toEqual(['Ann Reed='])
  expect(await listRemoved(both, BOB)).toEqual(['Ann Reed*', 'Ann Reed*'])

  const first = await enter(await open(form(ANN, BOB)), '1')
  const late = (await update(first, form(ANN, BOB, again))).work
  expect(await listRemoved(late, BOB, again)).toEqual(['Ann Reed='])
  expect(await listRemoved(late, ANN, BOB)).toEqual(['Ann Reed='])

  // An answer to another part got no copy of the entry.
  const other = 'Ann Reed;a@x.test;2101;other'
  expect(await listRemoved((await update(first, form(ANN, BOB, other))).work, BOB, other)).toEqual(['Ann Reed*'])

  const team = await enter(await open(form(ANN, 'Bob Hale;;2101;failed'), { ids: ['C'] }), '1')
  expect(await listRemoved(team, ANN)).toEqual(['Bob Hale*'])
})

test('what was typed for two joined names follows the row in which it was typed, and goes with it', async () => {
  const [ann, bob] = ['Ann Reed;;2101;solved', 'Bob Hale;;2101;failed']
  const work = await enter(await open(form(ann, bob, CY), { ids: ['C'] }), '1')
  expect(await print((await update(work, form(CY, bob, ann))).work)).toBe('- 1 1')
  expect(await print((await update(work, form('Bob Hale;;2102;failed', ann, CY))).work)).toBe('- 1! -')
  expect(await print((await update(work, form('Di Orr;;2101;other', bob, CY))).work)).toBe('- - -')
})

test.each([
  [
    'by its heading',
    ['Who;Card;Run', 'Ann;k1;solved'],
    ['Run;Late;card;Who', 'solved;no;k1;Ann'],
    { names: ['D'], links: ['A'], ids: ['C'] },
  ],
  [
    'by its letter, without one',
    ['Ann;k1;solved'],
    ['Bob;k2;failed', 'Ann;k1;solved'],
    { names: ['A'], links: ['C'], ids: ['B'] },
  ],
  [
    'among several with one heading',
    ['Name;Link;Link', 'Ann;failed;solved'],
    ['Date;Name;Link;Link', '1;Ann;failed;solved'],
    { names: ['B'], links: ['D'], ids: ['C'] },
  ],
])('a chosen column is found again %s', async (_, rows, newer, choice) => {
  const work = await open(table(...rows), { names: ['A'], links: ['C'], ids: ['B'] })
  const result = await update(work, table(...newer))
  expect(result).toMatchObject({ choice, isAsked: false, counts: { unchanged: 1 } })
})

test('if a chosen column is gone, the teacher is asked, and the rest of that choice is given up too', async () => {
  const work = await open(table('Name;Team;Card;Link', 'Ann;A;k1;solved'), { ids: ['B', 'C'], links: ['D'] })
  const result = await update(await enter(work, '1'), table('Name;Team;Link', 'Ann;A;solved'))
  expect(result).toMatchObject({ isAsked: true, goneColumns: [{ letter: 'C', heading: 'Card' }] })
  expect([result.choice, await print(result.work)]).toEqual([{ links: ['C'] }, '1'])
})

test.each([
  [['solved', 'solved', 'other', 'other', 'other'], false],
  [['solved', 'other', 'other', 'other', ''], true],
])('the answers %j may be the next homework: %s', async (links, mayBeNextHomework) => {
  const withLinks = (all: readonly string[]) =>
    table('Name;Link', ...all.map((link, index) => `Student ${index};${link}`))
  const work = await open(withLinks(['solved', 'solved', 'solved', 'solved', '']))
  expect(await update(work, withLinks(links))).toMatchObject({ mayBeNextHomework, isAsked: mayBeNextHomework })
})

test.each([
  ['other students, even with the same links', form('Di Orr;d@x.test;2104;solved'), /another class/],
  [
    'Moodle’s worksheet',
    table('Identifier;Full name;Grade;Online text;Last modified (grade)', 'Participant 1;Ann Reed;;solved;-'),
    /another class/,
  ],
  ['Moodle’s archive', await buildArchive({ 'Ann Reed_1_assignsubmission_file/link.txt': SOLVED }), /another class/],
  ['a damaged table', `${form(ANN)}\n"Bob`, /never closed/],
])('an update with %s is refused', async (_, file, reason) => {
  await expect(update(await open(form(ANN)), file)).rejects.toThrow(reason)
})

test('a list becomes a table, which keeps the name as its identifier, and then a folder', async () => {
  const list = await enter(await open(`Ann ${SOLVED}\nBob ${LINKS.failed}`, { ids: ['name'] }), '1', '2')
  const { work } = await update(list, table('Name;Link', 'Bob;failed', 'Ann;solved'))
  const folder = await update(work, await buildArchive({ 'Ann/link.txt': SOLVED, 'Bob/link.txt': SOLVED }))
  expect([work.choice, folder.choice]).toEqual([{ ids: ['A'] }, {}])
  expect([await print(work), await print(folder.work)]).toEqual(['2 1', '1 2!'])
})

const workbook = (sheets: Record<string, readonly string[]>) =>
  buildWorkbook(Object.fromEntries(Object.entries(sheets).map(([name, rows]) => [name, cellsOf('Name;Link', ...rows)])))

test('the entries of every sheet follow their rows, and a sheet that is gone is asked about', async () => {
  const [monday, friday] = [
    ['Ann;solved', 'Bob;failed'],
    ['Cy;solved', 'Di;failed'],
  ]
  const first = await enter(await open(await workbook({ Monday: monday, Friday: friday }), { sheet: 'Friday' }), '3')
  const work = await enter(choose(first, { sheet: 'Monday' }), '1', '2')
  const sorted = await update(work, await workbook({ Friday: friday.toReversed(), Monday: monday.toReversed() }))
  expect([await print(sorted.work), await print(choose(sorted.work, { sheet: 'Friday' }))]).toEqual(['2 1', '- 3'])
  expect(sorted.isAsked).toBe(false)

  const renamed = await update(work, await workbook({ Late: ['Eve;solved'], Lundi: monday }))
  expect(renamed).toMatchObject({ choice: { sheet: 'Lundi' }, removed: ['Cy*'], newSheets: ['Late'] })
  expect(await print(renamed.work)).toBe('1 2')
})

test('entries that were made under other columns are asked about, and pass to no other row', async () => {
  const lines = await enter(await open(`Ann\t${SOLVED}\nBob\t${SOLVED}`), '1')
  const result = await update(choose(lines, { names: ['A'], links: ['B'] }), `Bob\t${SOLVED}\nAnn\t${SOLVED}`)
  expect(result).toMatchObject({ hasStrayEntries: true, isAsked: true })
  expect(await print(choose(result.work, {}))).toBe('- -')
})

const [OUTDATED_WORDS, OUTDATED, LIVE] = ['1 2 3 | 1! 2 3', '1! 2 3 | 1! 2 3', '1 2 3 | 1 2 3']

test.each([
  ['other symbols', 'Why', 'solved;if votes < n/2, after 1.5 s', 'solved;if votes > n/2, after 15 s', OUTDATED_WORDS],
  ['one symbol', 'Q2', 'solved;<', 'solved;>', OUTDATED_WORDS],
  ['a symbol for a question mark', 'Q2', 'solved;?', 'solved;≥', OUTDATED_WORDS],
  ['another short answer', 'Q2', 'solved;split brain', 'solved;network partition', OUTDATED_WORDS],
  ['another number', 'Q2', 'solved;1,500', 'solved;1.5', OUTDATED_WORDS],
  ['another order of three nodes', 'Q2', 'solved;1-2-10', 'solved;2-1-10', OUTDATED_WORDS],
  ['another date', 'Q2', 'solved;2027-01-08', 'solved;2027-01-09', OUTDATED_WORDS],
  ['another address', 'Why', 'https://drive.test/1;It splits.', 'https://drive.test/2;It splits.', OUTDATED],
  ['another address beside a link', 'File', 'solved;https://drive.test/1', 'solved;https://drive.test/2', OUTDATED],
  ['other faults, typed without a link', 'Why', 'crash n1;It splits.', 'crash n2;It splits.', OUTDATED],
  ['another link and the same explanation', 'Why', 'solved;It splits.', 'failed;It splits.', '1! 2 3 | 1 2 3'],
  ['other spaces', 'Why', 'solved;if votes < n/2', 'solved; if  votes<n / 2', LIVE],
  ['a date in another spelling', 'Q2', 'solved;2027-01-08', 'solved;8/1/2027', LIVE],
  ['no leading zero', 'Q2', 'solved;007', 'solved;7', LIVE],
  ['lost what Windows-1252 lacks', 'Why', 'solved;if votes ≥ 3', 'solved;if votes ? 3', LIVE],
  ['another timestamp', 'Sent', 'solved;2027/01/08 9:00:01', 'solved;2027/01/09 9:30:00', LIVE],
  [
    'another answer under a heading like a teacher’s',
    'Votre correction',
    'solved;quorum',
    'solved;bail',
    OUTDATED_WORDS,
  ],
  ['another note of the teacher’s', 'Teacher’s notes', 'solved;late', 'solved;accepted', LIVE],
  ['another group', 'Group', 'solved;A', 'solved;B', LIVE],
])('a row has %s', async (_, heading, former, newer, entries) => {
  const withAnn = (cells: string) =>
    table(`Name;Link;${heading}`, `Ann Reed;${cells}`, 'Bob Hale;other;', 'Cy Dunn;other;')
  const { work, isAsked } = await update(await enterInAll(await open(withAnn(former))), withAnn(newer))
  expect([await printBoth(work), isAsked]).toEqual([entries, false])
})

test.each([
  ['Notes', 'Sent it by email first, and I accepted it', LIVE],
  ['Explain your answer', 'It splits.', OUTDATED_WORDS],
  ['How many leaders?', '2', OUTDATED_WORDS],
  ['Upload', 'https://drive.test/1', OUTDATED],
])('a column “%s” is added, and then removed', async (heading, cell, entries) => {
  const without = form(ANN, BOB, CY)
  const added = table(`Name;Email;Student number;Link;${heading}`, `${ANN};${cell}`, `${BOB};`, `${CY};`)
  expect(await printBoth((await update(await enterInAll(await open(without)), added)).work)).toBe(entries)
  expect(await printBoth((await update(await enterInAll(await open(added)), without)).work)).toBe(entries)
})

test('the answers under a renamed heading are compared', async () => {
  const withHeading = (heading: string, cell: string) =>
    table(`Name;Link;${heading}`, `Ann;solved;${cell}`, 'Bob;solved;quorum', 'Cy;failed;')
  const work = await enterInAll(await open(withHeading('Theory', 'split brain')))
  expect(await printBoth((await update(work, withHeading('Part 2', 'two terms'))).work)).toBe(OUTDATED_WORDS)
})

test('a late remark that changes the guess about its column outdates nothing', async () => {
  const rows = [
    'Name;Link;Why;Anything else?',
    'Ann;solved;It splits.;No',
    'Bob;solved;Two sides.;Thanks',
    'Cy;solved;A cut.;No',
  ]
  const late = 'Eli;solved;A partition.;I am sorry that this is late because I was ill'
  const result = await update(await enterInAll(await open(table(...rows))), table(...rows, late))
  expect(await printBoth(result.work)).toBe('1 2 3 - | 1 2 3 -')
  expect(result).toMatchObject({ isAsked: false, counts: { added: 1, changed: 0, unchanged: 3 } })
})

test('a new column that joins two rows outdates what was entered for only one', async () => {
  const work = await enter(await open(table('Name;Link', 'Ann;solved', 'Ann;failed', 'Bob;solved')), '1', '', '2')
  const newer = table('Name;Student number;Link', 'Ann;2101;solved', 'Ann;2101;failed', 'Bob;2102;solved')
  expect(await print((await update(work, newer)).work)).toBe('1! 1! 2')
})

test('a new row outdates an entry once any column joins the two', async () => {
  const rows = ['Candidate;Link', '4711;solved', '4712;solved']
  const { work } = await update(await enter(await open(table(...rows)), '1', '2'), table(...rows, '4711;failed'))
  expect([await print(work), await print(choose(work, { ids: ['A'] }))]).toEqual(['1 2 -', '1! 2 1!'])
})

test.each([[[]], [['B']]])('a namesake with another number gets no entry, with the identifier %j', async (ids) => {
  const withNumber = (number: string) =>
    table('Name;Student number;Link', `Wei Wang;${number};solved`, 'Bob;2102;failed')
  const result = await update(await enter(await open(withNumber('2101'), { ids }), '1', '2'), withNumber('2109'))
  expect([await print(result.work), result.removed]).toEqual(['- 2', ['Wei Wang* > Wei Wang']])
})

test('without names, the entries follow the cells, and no other time is taken for a row’s', async () => {
  const headings = 'Timestamp;Candidate;Link'
  const former = table(
    headings,
    '2027/01/10 9:00:07;4711;solved',
    '2027/01/10 9:01:07;4712;solved',
    '2027/01/10 13:02:07;4713;solved',
  )
  const work = await enterInAll(await open(former))
  const sorted = table(
    headings,
    '1/10/27 1:02 PM;4713;solved',
    '10/01/2027 09:01;4712;solved',
    '10/01/2027 09:00;4711;solved',
  )
  expect(await printBoth((await update(work, sorted)).work)).toBe('3 2 1 | 3 2 1')
  expect(await update(work, former.replace('9:00:07', '9:00:41'))).toMatchObject({ removed: ['*'] })
})

test('short answers that are taken for names pair no rows, and are compared', async () => {
  const withRow = (row: string) => table('Candidate;Link;Q2', row, '4712;solved;Lease', '4713;failed;Epoch')
  const work = await enterInAll(await open(withRow('4711;solved;Quorum')))
  expect((await update(work, withRow('4714;failed;Quorum'))).removed).toEqual(['Quorum* > Quorum'])
  expect(await printBoth((await update(work, withRow('4711;solved;Fencing'), [2])).work)).toBe(OUTDATED_WORDS)
})

test('a late namesake does not get the entries of a student whose name was corrected', async () => {
  const headings = 'Name;Link;Why'
  const work = await enterInAll(await open(table(headings, 'Ann Reed;failed;A cut.', 'Bo Tarn;solved;Two sides.')))
  const newer = table(
    headings,
    'Ann Reed;failed;A cut.',
    'Bo Tarn-Ortiz;solved;Two sides.',
    'Bo Tarn;solved;It splits.',
  )
  const [deleted, moved, misplaced] = [
    await update(work, newer),
    await update(work, newer, [3]),
    await update(work, newer, [4]),
  ]
  expect(deleted.removed).toEqual(['Bo Tarn* > Bo Tarn-Ortiz, Bo Tarn'])
  expect(await printBoth(deleted.work)).toBe('1 - - | 1 - -')
  expect(await printBoth(moved.work)).toBe('1 2 - | 1 2 -')
  expect(await printBoth(misplaced.work)).toBe('1 - 2 | 1 - 2!')
})

test.each([
  [
    'a name in another case, and another answer',
    ['ann reed;a@x.test;solved;First try.'],
    ['Ann Reed;a@x.test;solved;It splits.'],
    '2 | 2!',
  ],
  [
    'a corrected name in two rows',
    Array(2).fill('Jhon Reed;a@x.test;solved;It splits.'),
    Array(2).fill('John Reed;a@x.test;solved;It splits.'),
    '3 3 | 3 3',
  ],
])('one address pairs %s', async (_, former, newer, entries) => {
  const withBob = (rows: readonly string[]) => table('Name;Email;Link;Why', 'Bob;b@x.test;failed;A cut.', ...rows)
  const result = await update(await enterInAll(await open(withBob(former))), withBob(newer))
  expect([await printBoth(result.work), result.isAsked]).toEqual([`1 ${entries.replace('| ', '| 1 ')}`, false])
})

test('a name is split into two columns', async () => {
  const work = await enterInAll(await open(table('Name;Link', 'Ann Reed;solved', 'Bob Hale;solved', 'Cy Dunn;failed')))
  const result = await update(
    work,
    table('Last name;First name;Link', 'Dunn;Cy;failed', 'Hale;Bob;solved', 'Orr;Di;solved'),
  )
  expect([await printBoth(result.work), result.removed]).toEqual(['3 2 - | 3 2 -', ['Ann Reed* > Orr Di']])
})

test('in a list of bare links, the entries follow the links', async () => {
  const work = await enterInAll(await open(`${SOLVED}\n${LINKS.failed}`))
  const result = await update(work, [LINKS.other, LINKS.failed, SOLVED].join('\n'))
  expect([await printBoth(result.work), result.isAsked]).toEqual(['- 2 1 | - 2 1', false])
})

test('in a list, an answer that was taken for part of the name is compared too', async () => {
  const withLine = (line: string) => `Bob ${SOLVED}\n${line}`
  const work = await enterInAll(await open(withLine('Ann: n1')))
  expect(await printBoth((await update(work, withLine('Ann: n2'), [2])).work)).toBe('1 2! | 1 2!')
})

test.each([
  ['the same report', 'report.pdf', 'first', 'first', LIVE],
  ['another report of the same size', 'report.pdf', 'first', 'other', OUTDATED],
  ['other tests, which are not marked', 'test.js', 'first', 'other', OUTDATED],
  [
    'another address behind a word',
    'a.html',
    '<a href="https://drive.test/1">Here</a>',
    '<a href="https://drive.test/2">Here</a>',
    OUTDATED,
  ],
  ['another symbol in a text', 'why.txt', 'votes < 3', 'votes > 3', OUTDATED_WORDS],
])('a student’s folder has %s', async (_, name, former, newer, entries) => {
  const archive = (text: string) =>
    buildArchive({
      'Ann/link.txt': SOLVED,
      'Ann/a.js': 'export default {}',
      [`Ann/${name}`]: text,
      'Bob/link.txt': SOLVED,
      'Cy/link.txt': SOLVED,
    })
  const { work } = await update(await enterInAll(await open(await archive(former))), await archive(newer))
  expect(await printBoth(work)).toBe(entries)
})

describe('a sheet that is not open, and whose columns were chosen', () => {
  const FRIDAY = { sheet: 'Friday', names: ['A'], links: ['B'] }
  const twoSheets = (...friday: readonly string[]) =>
    buildWorkbook({ Monday: cellsOf('Who;Run', 'Di;solved'), Friday: cellsOf('Who;Run', ...friday) })

  async function updateClosed(
    former: readonly string[],
    newer: readonly string[],
    ids: readonly string[] = [],
    targets: readonly number[] = [],
  ) {
    const friday = { ...FRIDAY, ids }
    const work = await enter(await open(await twoSheets(...former), friday), '1', '2', '3')
    const result = await update(choose(work, { ...FRIDAY, sheet: 'Monday' }), await twoSheets(...newer), targets)
    return [await print(choose(result.work, friday)), ...result.removed]
  }

  test('keeps the entries of namesakes with their rows', async () => {
    const rows = ['wei;solved', 'wei;failed', 'cy;failed']
    expect(await updateClosed(rows, rows.toReversed())).toEqual(['3 2 1'])
  })

  test('asks about an edited row, whose entries are outdated if they are moved', async () => {
    const [former, newer] = [
      ['ann;solved', 'bob;failed'],
      ['bob;failed', 'ann;failed'],
    ]
    expect(await updateClosed(former, newer)).toEqual(['2 -', 'ann* > ann'])
    expect(await updateClosed(former, newer, [], [3])).toEqual(['2 1!', 'ann* > ann'])
  })

  test('outdates the entries of a student who gains or loses a row', async () => {
    const rows = ['ann;solved', 'ann;failed', 'bob;failed']
    expect(await updateClosed(rows, [...rows, 'bob;solved'], ['A'])).toEqual(['2 2 3! 3!'])
    expect(await updateClosed(rows, rows.slice(1), ['A'])).toEqual(['2! 3', 'ann*'])
  })
})
