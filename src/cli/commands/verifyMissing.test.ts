// Tests what `verify` does with the answers that it does not find.
import { csvFormatRows, csvParse } from 'd3-dsv'
import { expect, test } from 'vitest'
import { buildArchive } from '../../../tests/tools/archive.ts'
import { buildWorkbook } from '../../../tests/tools/workbook.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const ITEM = 'leader-election/two-leaders'
const START = 'https://example.edu/#/leader-election?challenge=two-leaders'
const SOLUTION = `${START}&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
const OTHER_SOLUTION = 'https://example.edu/#/leader-election?challenge=tenth-term&do=cut+n5--*+from+0s+to+3s&end'
const BOTH = `--challenge ${ITEM} --challenge leader-election/tenth-term`

const CLASS = csvFormatRows([
  ['Name', 'Link', 'Extra'],
  ['Ann', SOLUTION, ''],
  ['Bob', `${START}&do=cut+n1--n2+from+1s&end`, ''],
  ['Cy', `${START}&end`, 'sent by email'],
  ['Dee', '', ''],
])

async function verify(file: string | Uint8Array, options: string): Promise<VerifyReport['students']> {
  const { out } = await runCommand(`verify in --json ${options}`.trim(), { in: file })
  return (JSON.parse(out) as VerifyReport).students
}

test.each([
  [`--challenge ${ITEM}`, [1, 0, null, null], [[], [], [ITEM], [ITEM]]],
  [`--challenge ${ITEM} --missing-as-zero`, [1, 0, 0, 0], [[], [], [ITEM], [ITEM]]],
  ['', [1, 0, 0, 0], [[], [], [], []]],
])('with “%s”, the marks are %j, and a missing answer is no doubt', async (options, marks, missing) => {
  const students = await verify(CLASS, options)
  expect(students.map((student) => student.marks[ITEM])).toEqual(marks)
  expect(students.map((student) => student.missing)).toEqual(missing)
  expect(students.flatMap(({ doubts }) => doubts)).toEqual([])
})

test('lists the students who lack an answer with what else they handed in, and leaves their totals empty', async () => {
  const { code, out, written } = await runCommand(`verify in --challenge ${ITEM} --marks m --csv c`, { in: CLASS })
  expect(code).toBe(0)
  expect(out).toMatch(/2 answers are missing\..*“--missing-as-zero”.*4 +Cy.*sent by email.*5 +Dee.*Nothing else/s)
  expect(out).not.toContain('by hand')
  expect(written.m).toContain('\r\nAnn,1\r\nBob,0\r\nCy,\r\nDee,\r\n')
  expect(csvParse(written.c?.slice(1) ?? '').map(({ Points }) => Points)).toEqual(['1', '0', '', ''])
})

test.each([
  ['Emailed it to you at 23:50', true],
  ['2 attachments', true],
  ['4 January 2027 10:00 AM', true],
  ['2027/01/04 11:50:00 PM GMT+1', false],
  ['2027/01/04 10:05:00 AM EST', false],
  ['23:50 SENT', true],
  ['5 mins 3 secs', false],
])('whether the cell “%s” is listed as other work: %s', async (cell, isListed) => {
  const file = `Name,Link,Note\nAnn,"${SOLUTION}",\nBen,,${cell}`
  const { out } = await runCommand(`verify in --challenge ${ITEM}`, { in: file })
  expect([out.includes(`[Note] ${cell}`), out.includes('Nothing else')]).toEqual([isListed, !isListed])
})

test('a class in which everyone attempted everything needs no option', async () => {
  const { out, written } = await runCommand(`verify in ${BOTH} --marks m`, { in: `Ann ${SOLUTION} ${OTHER_SOLUTION}` })
  expect(out).not.toContain('missing')
  expect(written.m).toContain('\r\nAnn,2\r\n')
})

const table = (heading: string, ...cells: readonly string[]) =>
  csvFormatRows([
    ['Name', 'Link', heading],
    ['Ann', ...cells],
    ['Bob', SOLUTION, ''],
  ])

test.each([
  ['in a line of a list', `Ann ${SOLUTION} https://short.example/a`, '', 'not a Faultline run'],
  ['on the line above a link', table('Group', `https://short.example/a\n${SOLUTION}`, ''), '', 'not a Faultline run'],
  ['in another column', table('File', SOLUTION, 'https://drive.example/a'), '', /C “File”.*--link/],
  ['in a chosen column', table('File', SOLUTION, 'https://drive.example/a'), ' --link B --link C', 'not a Faultline'],
])('an address %s leaves a missing answer doubtful', async (_, file, options, reason) => {
  const [ann] = await verify(file, `${BOTH} --missing-as-zero${options}`)
  expect(Object.values(ann?.marks ?? {})).toEqual([1, null])
  expect(ann).toMatchObject({ missing: [], doubts: [{ en: expect.stringMatching(reason) }] })
})

test.each([
  ['the teacher’s column', 'Feedback', ''],
  ['a column that was not chosen', 'File', ' --link B'],
])('an address in %s does not', async (_, heading, options) => {
  const [ann] = await verify(table(heading, SOLUTION, 'https://help.example/a'), `${BOTH} --missing-as-zero${options}`)
  expect(Object.values(ann?.marks ?? {})).toEqual([1, 0])
})

test('a submission that Moodle’s archive lacks is doubtful, unlike a student who handed in nothing', async () => {
  const sheet = csvFormatRows([
    ['Identifier', 'Full name', 'Status', 'Grade', 'Maximum Grade', 'Last modified (grade)'],
    ['Participant 1', 'Ann Lee', 'Submitted for grading', '', '20.00', '-'],
    ['Participant 2', 'Bob Roy', 'Submitted for grading', '', '20.00', '-'],
    ['Participant 3', 'Cy Orr', 'No submission', '', '20.00', '-'],
  ])
  const zip = await buildArchive({ 'Ann Lee_1_assignsubmission_file/answer.txt': SOLUTION })
  const command = `verify zip sheet --challenge ${ITEM} --missing-as-zero --marks m --moodle up`
  const { written } = await runCommand(command, { zip, sheet })
  expect(written.m).toContain('\r\nAnn Lee,1\r\nBob Roy,\r\nCy Orr,0\r\n')
  expect(csvParse(written.up?.slice(1) ?? '').map(({ Grade }) => Grade)).toEqual(['20', '', ''])
})

test('if several sheets hold attempts, it names them and marks nothing', async () => {
  const sheet = (name: string) => [
    ['Name', 'Link'],
    [name, SOLUTION],
  ]
  const files = { in: await buildWorkbook({ Monday: sheet('Ann'), Late: sheet('Bob') }) }
  const command = `verify in --challenge ${ITEM} --marks m`
  const { code, err, written } = await runCommand(command, files)
  expect({ code, written }).toEqual({ code: 2, written: {} })
  expect(err).toMatch(/“Monday”, “Late”.*--sheet/s)
  expect((await runCommand(`${command} --sheet Late`, files)).written.m).toContain('\r\nBob,1\r\n')
})
