// Tests the marks that depend on more than one link: a student's other rows, and what the table cannot settle.
import { csvFormatRows, csvParse } from 'd3-dsv'
import { expect, test } from 'vitest'
import { buildArchive } from '../../../tests/tools/archive.ts'
import { findLinks } from '../../runs/links/findLinks.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const SITE = 'https://example.edu/#/leader-election'
const FIRST = `${SITE}?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
const FAILED = `${SITE}?challenge=two-leaders&do=cut+n1--n2+from+1s&end`
const SECOND = `${SITE}?challenge=tenth-term&do=cut+n5--*+from+0s+to+3s&end`
const TRUNCATED = FIRST.replace('challenge', 'engine=6&challenge').slice(0, -4)
const ASSIGNMENT = '--challenge leader-election/two-leaders --challenge leader-election/tenth-term'

async function verify(file: string | Uint8Array, options = ''): Promise<VerifyReport['students']> {
  const { out } = await runCommand(`verify in ${ASSIGNMENT} --missing-as-zero --json ${options}`.trim(), { in: file })
  return (JSON.parse(out) as VerifyReport).students
}

/** Writes each row's two marks, with `?` for an empty one. */
function printMarks(students: VerifyReport['students']): string {
  return students
    .map(({ marks }) =>
      Object.values(marks)
        .map((mark) => mark ?? '?')
        .join(''),
    )
    .join(' ')
}

const form = (...rows: readonly string[]) =>
  csvFormatRows([['Name', 'Email', 'Link'], ...rows.map((row) => row.split('; '))])

test.each([
  ['once per challenge', [`Ann Reed; ann@x.test; ${FIRST}`, `A. Reed; Ann@X.test; ${SECOND}`], '11 11'],
  ['twice, and once empty', [`Ann; a@x.test; ${FIRST}`, `Ann; a@x.test; ${FIRST}`, 'Ann; a@x.test; '], '10 10 10'],
  ['with different marks', [`Ann; a@x.test; ${FIRST} ${SECOND}`, `Ann; a@x.test; ${FAILED}`], '?1 ?1'],
  ['with a truncated link', [`Ann; a@x.test; ${SECOND}`, `Ann; a@x.test; ${TRUNCATED}`], '?1 ?1'],
  ['under one name from two addresses', [`Ann; a@x.test; ${FIRST}`, `Ann; b@x.test; ${FAILED}`], '?0 ?0'],
  ['with and without an apostrophe', [`Al O’Neil; ; ${FIRST}`, `Al ONeil; ; ${FAILED}`], '?0 ?0'],
  ['by two names that differ in their vowel marks', [`राम; a@x.test; ${FIRST}`, 'रमा; a@x.test; '], '10 ?0'],
  ['by namesakes without an identifier', [`Ann; ; ${FIRST} ${SECOND}`, `ANN; ; ${SECOND}`], '11 ?1'],
  [
    'with and without an identifier',
    [`Ann; a@x.test; ${FIRST}`, `Ann; ; ${FAILED}`, `Bob; b@x.test; ${FAILED}`],
    '?0 ?0 00',
  ],
  ['by two students with one identifier', [`Ann; none; ${FIRST}`, `Bob; none; ${SECOND}`], '1? ?1'],
  ['by two students with one identifier and one surname', [`Ann Lee; n/a; ${FIRST}`, 'Bob Lee; n/a; '], '10 ?0'],
  ['by two groups with one identifier', [`Group 1; 1; ${FIRST}`, 'Group 12; 1; '], '10 ?0'],
  ['with identifiers that Excel rounded', [`Wei Wang; 2.02E+11; ${FIRST}`, 'Li Wang; 2.02E+11; '], '10 00'],
  [
    'by two students with one address and one initial',
    [`Ann Lee; lee@x.test; ${FIRST}`, 'A. Lee; lee@x.test; ', 'Ali Lee; lee@x.test; '],
    '10 ?0 ?0',
  ],
  ['by two students whose names only overlap', [`Ann Lee; n/a; ${FIRST}`, 'Ann Lee Roy; n/a; '], '10 ?0'],
  ['with the name in another order', [`Zoé Roy; z@x.test; ${FIRST}`, `ROY Zoe; z@x.test; ${SECOND}`], '11 11'],
  ['with the name in another order, and no identifier', [`Zoé Roy; ; ${FIRST}`, `ROY Zoe; ; ${FAILED}`], '?0 ?0'],
  ['once without a name', [`Ann; a@x.test; ${FIRST}`, `; a@x.test; ${SECOND}`], '11 11'],
  [
    'with a tutor’s address',
    [`Ann Lee; t@x.test; ${FIRST}`, `Bob Roy; t@x.test; ${FAILED}`, `Cy Orr; t@x.test; ${SECOND}`],
    '10 00 01',
  ],
  [
    'with one address, two names and no name',
    [`Ann Lee; t@x.test; ${FIRST}`, `Bob Roy; t@x.test; ${FAILED}`, `; t@x.test; ${FAILED}`],
    '?0 ?0 ?0',
  ],
  ['with a row that has no name', [`Ann; ; ${FIRST}`, `; ; ${SECOND}`, `Bob; ; ${FIRST}`], '1? 01 10'],
])('a form that is sent %s', async (_, rows, marks) => {
  expect(printMarks(await verify(form(...rows)))).toBe(marks)
})

test.each([
  [
    'does not tell apart two names with one address',
    [`Ann Lee; t@x.test; 1; ${FIRST}`, 'Bob Lee; t@x.test; 2; '],
    '10 ?0',
  ],
  [
    'may be mistyped beside a nickname',
    [`Tom Vale; t@x.test; 2132; ${FAILED}`, `Thomas Vale; t@x.test; 2123; ${FIRST}`],
    '?0 ?0',
  ],
  [
    'tells apart rows that have one address and no name',
    [`; t@x.test; 2101; ${FIRST}`, `; t@x.test; 2102; ${FAILED}`],
    '10 00',
  ],
  ['keeps similar names from merging', [`Li Yang; t@x.test; 1; ${FIRST}`, 'Yang Li; t@x.test; 2; '], '10 ?0'],
  ['keeps namesakes from merging', [`Wei Wang; n/a; 1; ${FIRST}`, 'Wei Wang; n/a; 2; '], '10 ?0'],
  [
    'does not tell apart namesakes with no address',
    [`Wei Wang; ; 2101; ${FIRST}`, `Wei Wang; ; 2102; ${FAILED}`],
    '?0 ?0',
  ],
  ['may be typed with a prefix', [`Ann Reed; ; s2100111; ${FAILED}`, `Ann Reed; ; 2100111; ${FIRST}`], '?0 ?0'],
  [
    'that may count the responses tells nobody apart',
    [`Ann; a@x.test; 1; ${FIRST}`, `Ann; b@x.test; 2; ${FAILED}`],
    '?0 ?0',
  ],
  [
    'tells apart namesakes with two addresses',
    [`Ann; a@x.test; 2101; ${FIRST}`, `Ann; b@x.test; 2102; ${FAILED}`],
    '10 00',
  ],
  [
    'is compared without its leading zero',
    [`Ann; a@x.test; 02101; ${FIRST}`, `Ann; b@x.test; 2101; ${FAILED}`],
    '?0 ?0',
  ],
  ['gives away a second address', [`Ann; a@x.test; 1; ${FIRST}`, `Ann; b@x.test; 1; ${SECOND}`], '1? ?1'],
  ['is enough without an address', [`Gil Orr; g@x.test; 1; ${FIRST}`, `Orr Gil; ; 1; ${SECOND}`], '11 11'],
  ['does not merge two names', [`Gil Orr; g@x.test; 1; ${FIRST}`, `Hal Poe; ; 1; ${SECOND}`], '1? ?1'],
  ['gives nobody the work of a row without a name', ['Ann Lee; ; n/a; ', `; b@x.test; n/a; ${FIRST}`], '00 10'],
  ['may be given only once', [`Ann; a@x.test; 1; ${FIRST}`, `Ann; a@x.test; ; ${SECOND}`], '11 11'],
])('a student number %s', async (_, rows, marks) => {
  const file = csvFormatRows([['Name', 'Email', 'Student number', 'Link'], ...rows.map((row) => row.split('; '))])
  expect(printMarks(await verify(file))).toBe(marks)
})

test.each([
  [
    'gives nobody the work of a similar name',
    [`Wang Li; ; t@x.test; ${FIRST}`, 'Li Wang; li@x.test; t@x.test; '],
    '10 ?0',
  ],
  [
    'does not affect two students with the same tutor',
    [`Ann; ; t@x.test; ${FIRST}`, `Bob; b@x.test; t@x.test; ${FAILED}`],
    '10 00',
  ],
  [
    'does not affect two students who wrote “none”',
    [`Ann; ; none; ${FIRST}`, `Bob; b@x.test; none; ${FAILED}`],
    '10 00',
  ],
  [
    'tells apart two students whose first is a tutor’s',
    [`Ann; t@x.test; a@x.test; ${FIRST}`, `Bob; t@x.test; b@x.test; ${FAILED}`],
    '10 00',
  ],
  ['gives away a second address', [`Ann; a@x.test; c@x.test; ${FIRST}`, `Ann; b@x.test; c@x.test; ${SECOND}`], '1? ?1'],
  [
    'identifies a student if the first is a tutor’s',
    [
      `Ann; t@x.test; a@x.test; ${FIRST}`,
      `Ann; t@x.test; a@x.test; ${SECOND}`,
      'Bob; t@x.test; ; ',
      'Cy; t@x.test; ; ',
    ],
    '11 11 00 00',
  ],
])('a second column of addresses %s', async (_, rows, marks) => {
  const file = csvFormatRows([['Name', 'Email', 'Other email', 'Link'], ...rows.map((row) => row.split('; '))])
  expect(printMarks(await verify(file))).toBe(marks)
})

test.each([
  ['Start time', '11 11 1? ?1'],
  ['Heure de début', '11 11 1? ?1'],
  ['Group', '1? ?1 1? ?1'],
])('an ID before “%s” gives the marks %s: only Microsoft Forms numbers its responses', async (heading, marks) => {
  const file = csvFormatRows([
    ['ID', heading, 'Email', 'Name', 'Link'],
    ['1', '9:00', 'ann@x.test', 'Ann Reed', FIRST],
    ['2', '9:05', 'ann@x.test', 'Ann Reed', SECOND],
    ['3', '9:10', 'bob@x.test', 'Robert Hale', FIRST],
    ['4', '9:15', 'bob@x.test', 'Bob Hale', SECOND],
  ])
  expect(printMarks(await verify(file))).toBe(marks)
})

test('in a table that is not Moodle’s worksheet, any part of a status can say that it is a draft', async () => {
  const file = csvFormatRows([
    ['Name', 'Status', 'Link'],
    ['Ann', 'Late - Draft', FIRST],
  ])
  expect(printMarks(await verify(file))).toBe('??')
})

test('rows that disagree name each other, and have no total', async () => {
  const file = form(`Ann; a@x.test; ${FIRST}`, `Bob; b@x.test; ${FIRST}`, `Ann; a@x.test; ${FAILED}`)
  const { out, written } = await runCommand(`verify in ${ASSIGNMENT} --missing-as-zero --marks m.csv`, { in: file })
  expect(out).toMatch(/2 +Ann +to check .*different marks: see row 4\..*4 +Ann +to check .*see row 2\./s)
  expect(written['m.csv']).toMatch(/\r\nAnn,\r\nBob,1\r\n$/)
})

test('two of Moodle’s participants are two students, even with one name and one address', async () => {
  const sheet = csvFormatRows([
    ['Identifier', 'Full name', 'Email address', 'Grade', 'Online text', 'Last modified (grade)'],
    ['Participant 1', 'Ann Reed', 'family@x.test', '', FIRST, '-'],
    ['Participant 2', 'Ann Reed', 'family@x.test', '', SECOND, '-'],
  ])
  expect(printMarks(await verify(sheet, '--no-attachments'))).toBe('10 01')
})

test('two folders with one name are two students, but two rows of a quiz’s export are compared', async () => {
  const archive = await buildArchive({
    'Ann Reed_1_assignsubmission_file/link.txt': FIRST,
    'Ann Reed_2_assignsubmission_file/link.txt': FAILED,
  })
  const quiz = csvFormatRows([
    ['Last name', 'First name', 'Email address', 'State', 'Response 1'],
    ['Reed', 'Ann', 'a@x.test', 'Finished', FIRST],
    ['Reed', 'Ann', 'b@x.test', 'Finished', FAILED],
  ])
  expect(printMarks(await verify(archive))).toBe('10 00')
  expect(printMarks(await verify(quiz))).toMatch(/^\?. \?.$/)
})

test.each([
  ['fails in our engine, but may not in theirs', FAILED.replace('?', '?engine=3&'), '?0'],
  ['fails in an engine that plays like ours', FAILED.replace('?', '?engine=5&'), '00'],
  ['fails in our engine, beside a solution', `${FAILED.replace('?', '?engine=3&')} ${FIRST}`, '10'],
  ['is a solution, with another trace hash', `${FIRST} 0123456789abcdef`, '?0'],
  ['fails, with another trace hash', `${FAILED} 0123456789abcdef`, '00'],
])('a link that %s', async (_, links, marks) => {
  expect(printMarks(await verify(`Ann ${links}`))).toBe(marks)
})

test.each([
  ['Comments', '?? 10'],
  ['Any questions or comments?', '?? 10'],
  ['Avez-vous des remarques ?', '?? 10'],
  ['Second link, with comments', '10 10'],
  ['Défi 2 : réponse et commentaires', '10 10'],
  ['Question 2, with comments', '10 10'],
  ['Part 2: your run and comments', '10 10'],
  ['Partie 2 : votre exécution et vos remarques', '10 10'],
  ['Comment obtenir deux leaders ?', '10 10'],
])('a solution under “%s” gives the marks %s until the teacher chooses the columns', async (heading, marks) => {
  const file = csvFormatRows([
    ['Name', 'Link', heading],
    ['Ann', FAILED, `Compare with ${FIRST}`],
    ['Bob', FIRST, ''],
  ])
  const marksWith = async (options: string) => printMarks(await verify(file, options))
  expect(await Promise.all(['', '--link B', '--link B --link C'].map(marksWith))).toEqual([marks, '00 10', '10 10'])
})

test.each(['en', 'fr'] as const)(
  'however a file in “%s” is split, no text of a student starts a formula',
  async (language) => {
    const noted = FAILED.replace('&end', '&note=1s:+a,=1,+b&end')
    const text = 'I split them;=1+1;done,+2\t@SUM(1)\n-3;"=4" ; =5'
    const sheet = csvFormatRows([
      [
        'Identifier',
        'Full name',
        'Grade',
        'Maximum grade',
        'Online text',
        'Last modified (grade)',
        'Feedback comments',
      ],
      ['Participant 1', '=1+1 Cy;@a', '', '20,00', `${text} ${noted}`, 'Monday, 4 January 2027', ''],
    ])
    const command =
      'verify in --challenge leader-election/two-leaders --no-attachments --csv a --marks b --moodle c --feedback d'
    const { written } = await runCommand(command, { in: sheet }, language)
    expect(Object.keys(written)).toHaveLength(4)
    for (const file of Object.values(written)) expect(file).not.toMatch(/(?:^|[,;\t\r\n])[ "]*[=+\-@]/)
    const [row] = csvParse(written.c?.slice(1) ?? '')
    expect(row).toMatchObject({ Identifier: 'Participant 1', Grade: '0.000001', 'Maximum grade': '20,00' })
    expect(findLinks(row?.['Online text'] ?? '')).toEqual(findLinks(noted))
    expect(findLinks(written.a ?? '')[0]?.params).toContainEqual(['note', '1s: a,=1, b'])
  },
)
