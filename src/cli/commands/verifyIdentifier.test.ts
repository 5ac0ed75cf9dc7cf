// Tests `verify --id`, and what is said without it about rows that may be one student's.
import { csvFormatRows, csvParse, csvParseRows } from 'd3-dsv'
import { expect, test } from 'vitest'
import { buildArchive } from '../../../tests/tools/archive.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const START = 'https://example.edu/#/leader-election?challenge=two-leaders'
const LINKS: Readonly<Record<string, string>> = {
  solved: `${START}&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`,
  failed: `${START}&do=cut+n1--n2+from+1s&end`,
}
const COMMAND = 'verify in --challenge leader-election/two-leaders --missing-as-zero'

const table = (headings: string, ...rows: readonly string[]) =>
  csvFormatRows([headings, ...rows].map((row) => row.split(';').map((cell) => LINKS[cell] ?? cell)))

/** “Card” and “Team” are no headings that Faultline takes for an identifier. */
const form = (...rows: readonly string[]) => table('Name;Card;Team;Link', ...rows)

async function listTotals(file: string, options = ''): Promise<string[]> {
  const { written } = await runCommand(`${COMMAND} --marks m ${options}`.trim(), { in: file })
  return csvParseRows(written.m ?? '')
    .slice(1)
    .map((cells) => cells.join(' = '))
}

const NAMES_ONLY = form(
  'Eve Adams;;;solved',
  'Chloé Durand;;;solved',
  'Eve Adams;;;solved',
  'CHLOE DURAND;;;',
  'Cy Dunn;;;solved',
  'Dunn Cy;;;failed',
  'Ann Reed;;;failed',
)

test('rows that only share a name keep a line each, and a missing answer costs the other row nothing', async () => {
  expect(await listTotals(NAMES_ONLY)).toEqual([
    'Eve Adams (Row 2) = 1',
    'Chloé Durand (Row 3) = 1',
    'Eve Adams (Row 4) = 1',
    'CHLOE DURAND (Row 5) = ',
    'Cy Dunn (Row 6) = ',
    'Dunn Cy (Row 7) = ',
    'Ann Reed = 0',
  ])
})

test('such rows say so in every output, even if their marks agree', async () => {
  const remark = 'The same name or identifier appears elsewhere (row 4).'
  const { out, written } = await runCommand(`${COMMAND} --csv c`, { in: NAMES_ONLY })
  const { students }: VerifyReport = JSON.parse((await runCommand(`${COMMAND} --json`, { in: NAMES_ONLY })).out)
  expect(out).toMatch(/2 +Eve Adams +The same name .*\(row 4\)\. Enter the points .*with “--id”\.\n/)
  expect(out).toContain('Mark rows 5, 6, 7 by hand')
  expect(csvParse(written.c?.slice(1) ?? '')[0]).toMatchObject({ Remarks: expect.stringContaining(remark) })
  expect(students[0]).toMatchObject({ doubts: [], remarks: [{ en: expect.stringContaining(remark) }] })
  expect(students.at(-1)?.remarks).toEqual([])
})

test('that remark names five rows at most, and none that both an address and a number tell apart', async () => {
  const others = Array(6).fill('Ann;;;failed')
  const file = table('Name;Email;Student number;Link', 'Ann;a@x.test;2101;', 'Ann;b@x.test;2102;', ...others)
  expect((await runCommand(COMMAND, { in: file })).out).toMatch(/^ +2 +Ann +The same .*\(rows 4, 5, 6, 7, 8, …\)/m)
})

test('with the name as the identifier, each student has one line, and the full table keeps every row', async () => {
  expect(await listTotals(NAMES_ONLY, '--id Name')).toEqual([
    'Eve Adams = 1',
    'Chloé Durand = 1',
    'Cy Dunn = ',
    'Ann Reed = 0',
  ])
  const { out, written } = await runCommand(`${COMMAND} --id A --csv c`, { in: NAMES_ONLY })
  expect(csvParse(written.c?.slice(1) ?? '')).toHaveLength(7)
  expect(out).not.toContain('same name')
  expect(out).toMatch(/^Identifier .*: A “Name”$/m)
})

test.each([
  ['joins one name, in its longest spelling', ['D. Roy;d@x.test;;solved', 'Dan Roy;D@x.test;;'], ['Dan Roy = 1']],
  [
    'joins one name, however it is punctuated',
    ['Al O’Neil;1;;solved', "Al O'Neil;1;;", 'Al ONeil;1;;'],
    ['Al O’Neil = 1'],
  ],
  ['gives no name the mark of another', ['Ann Reed;1;;solved', 'Bob Hale;1;;'], ['Ann Reed / Bob Hale = ']],
  ['gives no name the zero of another', ['Ann Reed;1;;', 'Bob Hale;1;;failed'], ['Ann Reed / Bob Hale = ']],
  ['keeps a mark that each name has earned', ['Daniel Smith;1;;solved', 'Dan;1;;solved'], ['Daniel Smith / Dan = 1']],
  ['asks one attempt of each name', ['Ann Reed;1;;solved', 'A. Reed;1;;', 'Bob;1;;solved'], ['Ann Reed / Bob = 1']],
  ['counts as missing what no name attempted', ['Ann;1;;', 'Bob;1;;', 'Cy;2;;solved'], ['Ann / Bob = 0', 'Cy = 1']],
  [
    'gives two names nothing for an initial',
    ['Ann Lee;1;;', 'A. Lee;1;;solved', 'Ali Lee;1;;'],
    ['Ann Lee / A. Lee / Ali Lee = '],
  ],
  ['gives two names nothing for a row without one', ['Ann;1;;', ';1;;solved', 'Bob;1;;'], ['Ann / Bob = ']],
  ['is compared by name if it is blank', ['Cy;c@x.test;;failed', 'Cy;;;solved'], ['Cy (Row 2) = ', 'Cy (Row 3) = ']],
  [
    'is compared by name if it is rounded',
    ['Cy;2.02E+11;;', 'Cy;2.02E+11;;solved'],
    ['Cy (Row 2) = ', 'Cy (Row 3) = 1'],
  ],
  ['stands in for a missing name', [';k7;;solved', ';K7;;', ';;;failed'], ['k7 = 1', 'Row 4 = 0']],
  ['ignores spaces in a number', ['Ann;20 27;;solved', 'ANN;2027;;'], ['Ann = 1']],
  ['keeps the dots of an address', ['Ann;a.b@x.test;;solved', 'Bob;b.a@x.test;;'], ['Ann = 1', 'Bob = 0']],
  ['keeps the order of a number', ['Ann;20-27;;solved', 'Bob;27-20;;'], ['Ann = 1', 'Bob = 0']],
  ['compares other values as names', ['Ann;Zoé O’Neil;;solved', "ANN;O'NEIL, Zoe;;"], ['Ann = 1']],
  ['takes no initial for a word', ['Ann;Ann Lee;;solved', 'Ali;A. Lee;;'], ['Ann = 1', 'Ali = 0']],
  ['compares no other rows', ['Ann;1;;solved', 'Ann;2;;failed'], ['Ann (Row 2) = 1', 'Ann (Row 3) = 0']],
  ['joins nobody if it is blank', ['Ann;;;solved', 'Bob;-;;', 'Cy;-;;'], ['Ann = 1', 'Bob = 0', 'Cy = 0']],
  ['joins nobody if it is rounded', ['Ann;2.02E+11;;solved', 'Bob;2.02E+11;;'], ['Ann = 1', 'Bob = 0']],
  [
    'joins nobody if three unrelated names share it',
    ['Ann;n/a;;solved', 'Bob;N/A;;', 'Cy;n/a;;'],
    ['Ann = 1', 'Bob = 0', 'Cy = 0'],
  ],
])('a chosen identifier %s', async (_, rows, totals) => {
  expect(await listTotals(form(...rows), '--id Card')).toEqual(totals)
})

test('a row that the chosen identifier cannot join says so, and that column is no other work', async () => {
  const { out } = await runCommand(`${COMMAND} --id Card`, { in: form('Ann;a@x.test;;', 'Ann;;;solved') })
  expect(out.match(/\d +Ann +This row’s identifier is blank/g)).toEqual([expect.stringMatching(/^3/)])
  expect(out).not.toContain('[Card]')
})

test('several columns must all match, even if the whole class shares one', async () => {
  const file = form('Ann;;A;solved', 'Bob;;A;failed', 'Cy;;A;failed', 'Ann;;B;failed', 'Ann;;A;')
  expect(await listTotals(file, '--id Name --id Team')).toEqual([
    'Ann (Row 2) = 1',
    'Bob = 0',
    'Cy = 0',
    'Ann (Row 5) = 0',
  ])
})

test('one name at two addresses is compared, until the teacher chooses either column', async () => {
  const file = table('Name;Email;Link', 'Ann;a@x.test;solved', 'Ann;b@x.test;')
  expect(await listTotals(file)).toEqual(['Ann (a@x.test) = 1', 'Ann (b@x.test) = '])
  expect(await listTotals(file, '--id Name')).toEqual(['Ann = 1'])
  expect(await listTotals(file, '--id Email')).toEqual(['Ann (a@x.test) = 1', 'Ann (b@x.test) = 0'])
})

test('a number under two names says what to do, and choosing the name too gives each their own mark', async () => {
  const file = table('Name;Student number;Link', 'Ann Reed;101;solved', 'Bob Hale;101;failed', 'Cy;102;', 'Di;102;')
  const { out } = await runCommand(`${COMMAND} --id B`, { in: file })
  expect(out).toMatch(/3 +Bob Hale .*different names \(Ann Reed, Bob Hale\).*If this is one student, enter .*the name/)
  expect(out).toMatch(/4 +Cy \/ Di +leader-election/)
  expect(await listTotals(file, '--id B --id A')).toEqual(['Ann Reed = 1', 'Bob Hale = 0', 'Cy = 0', 'Di = 0'])
})

test('two students who give a tutor’s address are compared, until the teacher chooses their numbers', async () => {
  const rows = ['Ann Reed;t@x.test;2101;solved', 'Bob Hale;t@x.test;2102;failed']
  const file = table('Name;Tutor email;Student number;Link', ...rows)
  expect(await listTotals(file)).toEqual(['Ann Reed = ', 'Bob Hale = '])
  expect(await listTotals(file, '--id C')).toEqual(['Ann Reed = 1', 'Bob Hale = 0'])
})

test.each([
  ['a nickname with the same address', 'Name', ['Dan;d@x.test;;solved', 'Daniel Smith;d@x.test;;failed']],
  ['a mistyped number with the same address', 'C', ['Dan;d@x.test;101;solved', 'Dan;d@x.test;110;failed']],
  [
    'a nickname and a mistyped number with the same address',
    'C',
    ['Tom Vale;t@x.test;2132;solved', 'Thomas Vale;t@x.test;2123;failed'],
  ],
  ['a second address with the same number', 'Email', ['Dan;d@x.test;101;solved', 'Dan;e@x.test;101;failed']],
  ['an initial with the same number', 'C --id Name', ['Dan Roy;;101;solved', 'D. Roy;;101;failed']],
  ['a nickname with the same number', 'C --id Name', ['Daniel Roy;;101;solved', 'Dan;;101;failed']],
  ['a misspelling with the same number', 'C --id Name', ['Dan Roy;;101;solved', 'Dan Riy;;101;failed']],
  ['two misspelt words with the same number', 'C --id Name', ['Jon Smyth;;101;solved', 'John Smith;;101;failed']],
  ['a word in place of a number', 'C', ['Dan;;unknown;solved', 'Dan;;2101;failed']],
  ['a number without its leading zero', 'C', ['Dan;;0101;solved', 'Dan;;101;failed']],
  ['a blank address with another number', 'Email', ['Dan;d@x.test;101;solved', 'Dan;;110;failed']],
  ['a name without its apostrophe', 'Name', ['Al O’Neil;;;solved', 'ONeil Al;;;failed']],
  ['a name without its space', 'Name', ['Al da Silva;;;solved', 'Al Dasilva;;;failed']],
])('%s keeps its line and is compared, with --id %s', async (_, id, rows) => {
  const file = table('Name;Email;Student number;Link', ...rows)
  expect(await listTotals(file, `--id ${id}`)).toEqual(Array(2).fill(expect.stringMatching(/ = $/)))
  expect((await runCommand(`${COMMAND} --id ${id}`, { in: file })).out).toMatch(
    /\(row 3\).*same identifier in your file/,
  )
})

test('a row is compared with each attempt of another, even if that one’s own mark is empty', async () => {
  const file = table('Name;Email;Link', 'Ann Reed;a@x.test;solved', 'Ann Reed;;failed', 'Annie Reed;a@x.test;failed')
  expect(await listTotals(file, '--id Email')).toEqual(['Ann Reed / Annie Reed = ', 'Ann Reed = '])
})

test('the name does not hide namesakes whose numbers differ, unless they share an address', async () => {
  const headings = 'Name;Email;Student number;Link'
  const file = table(headings, 'Wei Li;;2101;solved', 'Wei Li;;2102;', 'Al;a@x.test;2103;solved', 'Al;a@x.test;2130;')
  const noAddresses = table('Name;Student number;Link', 'Wei Li;2101;solved', 'Wei Li;2102;')
  expect(await listTotals(file, '--id Name')).toEqual(['Wei Li (2101) / Wei Li (2102) = ', 'Al = 1'])
  expect((await runCommand(`${COMMAND} --id Name`, { in: noAddresses })).out).toContain('choose the student number')
  expect(await listTotals(noAddresses, '--id B')).toEqual(['Wei Li (2101) = 1', 'Wei Li (2102) = 0'])
})

test.each([
  ['Nguyễn Văn Hưng', 'Nguyễn Văn Hùng'],
  ['Yang Li', 'Li Yang'],
])('the name does not hide %s and %s, if their addresses differ', async (first, second) => {
  const withAddress = (address: string) =>
    table('Email;Your name;Link', `a@x.test;${first};`, `${address};${second};solved`)
  const file = withAddress('b@x.test')
  expect(await listTotals(file, '--id B')).toEqual([`${first} (a@x.test) / ${second} (b@x.test) = `])
  expect((await runCommand(`${COMMAND} --id B`, { in: file })).out).toMatch(/different identifiers.*or the address/)
  expect(await listTotals(file, '--id A')).toEqual([`${first} (a@x.test) = 0`, `${second} (b@x.test) = 1`])
  for (const address of ['a@x.test', ''])
    expect(await listTotals(withAddress(address), '--id B')).toEqual([`${first} = 1`])
})

test('the name joins two addresses, if it differs only in case and spaces', async () => {
  const file = table('Name;Email;Link', 'Jean - Luc Roy;a@x.test;solved', 'jean-luc ROY;b@x.test;')
  expect(await listTotals(file, '--id Name')).toEqual(['Jean - Luc Roy = 1'])
})

test.each(['Student number', 'ID'])(
  'one name with two values of “%s” is compared, until that is chosen',
  async (id) => {
    const file = table(`Name;${id};Link`, 'Ann Reed;s2100111;failed', 'Ann Reed;2100111;solved')
    expect(await listTotals(file)).toEqual(['Ann Reed (s2100111) = ', 'Ann Reed (2100111) = '])
    expect(await listTotals(file, '--id B')).toEqual(['Ann Reed (s2100111) = 0', 'Ann Reed (2100111) = 1'])
  },
)

test.each([
  [
    'a login with a digit',
    'Username',
    ['Name;Username;Link', 'Al;al;solved', 'Al;al2;failed'],
    ['Al (al) = 1', 'Al (al2) = 0'],
  ],
  ['a count of the responses', 'Name', ['id;Name;Link', '1;Al;solved', '2;Al;'], ['Al = 1']],
  [
    'a tutor’s address in an anonymous class',
    'Card',
    ['Card;Tutor email;Link', 'k1;t@x.test;solved', 'k2;t@x.test;failed', 'k3;t@x.test;'],
    ['t@x.test (Row 2) = 1', 't@x.test (Row 3) = 0', 't@x.test (Row 4) = 0'],
  ],
])('%s leaves no doubt with --id %s', async (_, id, [headings = '', ...rows], totals) => {
  expect(await listTotals(table(headings, ...rows), `--id ${id}`)).toEqual(totals)
})

test('a first and a last name that are swapped keep their lines, and are compared', async () => {
  const file = table('First name;Last name;Link', 'Ann;Reed;solved', 'Reed;Ann;failed', 'Ann;Hale;failed')
  expect(await listTotals(file, '--id A --id B')).toEqual([
    'Ann Reed (Row 2) = ',
    'Reed Ann (Row 3) = ',
    'Ann Hale = 0',
  ])
})

test.each([
  ['Devanagari', 'राम', 'रमा', 2],
  ['Thai', 'มานี', 'มานิ', 2],
  ['Japanese', 'かず', 'かす', 2],
  ['Latin', 'Nguyễn İpek', 'NGUYEN Ipek', 1],
  ['Greek', 'Ελένη', 'ΕΛΕΝΗ', 1],
  ['Cyrillic', 'Пётр', 'Петр', 1],
  ['Arabic', 'مُحَمَّد', 'محمد', 1],
  ['Hebrew', 'דָּוִד', 'דוד', 1],
])('in %s, the names %s and %s make %i lines', async (_, first, second, count) => {
  const totals = await listTotals(form(`${first};;;solved`, `${second};;;`), '--id Name')
  expect(totals).toEqual([`${first} = 1`, `${second} = 0`].slice(0, count))
})

const LIST = `Ann Lee ${LINKS.solved}\nBob ${LINKS.failed}\nLee Ann ${START}&end`

test.each(['name', 'Nom'])('a list takes “%s” as its identifier', async (label) => {
  expect(await listTotals(LIST, `--id ${label}`)).toEqual(['Ann Lee = 1', 'Bob = 0'])
})

test.each([
  ['a list', LIST, 'A', 'can only be “name”'],
  ['a table', NAMES_ONLY, 'Email', /“Email”.*“--id”/],
  [
    'a folder',
    await buildArchive({ 'Ann/link.txt': START, 'Bob/link.txt': START }),
    'name',
    'already tell their students apart',
  ],
  [
    'Moodle’s worksheet',
    'Identifier,Full name,Grade,Last modified (grade)\nParticipant 1,Ann,,-',
    'B',
    'already tell their students apart',
  ],
])('%s refuses an identifier that it cannot use', async (_, file, label, reason) => {
  const { code, err, written } = await runCommand(`${COMMAND} --marks m --id ${label}`, { in: file })
  expect({ code, written }).toEqual({ code: 2, written: {} })
  expect(err).toMatch(reason)
})
