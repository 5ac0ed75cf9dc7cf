// Tests `verify --moodle` on worksheets with the columns that Moodle's gradingtable.php writes.
import { csvFormatRows, csvParseRows, dsvFormat } from 'd3-dsv'
import { expect, test } from 'vitest'
import { buildWorkbook } from '../../../tests/tools/workbook.ts'
import { runCommand } from '../testing.ts'

const SITE = 'https://example.edu/#/leader-election'
const TWO_LEADERS = `${SITE}?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
const TENTH_TERM = `${SITE}?challenge=tenth-term&do=cut+n5--*+from+0s+to+3s&end`
const ASSIGNMENT = '--challenge leader-election/two-leaders --challenge leader-election/tenth-term'

const ENGLISH =
  'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Online text,Last modified (grade),Feedback comments'
const FRENCH =
  'Identifiant,Nom complet,Adresse de courriel,Statut,Note,Note maximale,La note peut être modifiée,Dernière modification (travail remis),Texte en ligne,Dernière modification (note),Feedback par commentaires'
const GRADE = 4
const TEXT = 8
const DATE = 9

function worksheet(headings: string, maximum: string, answers: readonly (readonly [text: string, grade?: string])[]) {
  const rows = answers.map(([text, grade = ''], index) => {
    const student = [`Participant ${index + 1}`, `Zoé ${index + 1}`, `zoe${index + 1}@example.edu`, 'Submitted']
    return [...student, grade, maximum, 'Yes', 'Monday, 5 October 2026, 10:15 AM', text, '-', '- Seen']
  })
  return [headings.split(','), ...rows]
}

async function fill(file: string | Uint8Array, options = `${ASSIGNMENT} --points two-leaders=2 --replace-grades`) {
  const { written, ...result } = await runCommand(`verify in --no-attachments --moodle out.csv ${options}`.trim(), {
    in: file,
  })
  return { ...result, written, rows: csvParseRows(written['out.csv']?.slice(1) ?? '') }
}

const ANSWERS = [
  [`${TWO_LEADERS} ${TENTH_TERM}`],
  [`${TWO_LEADERS}\nBoth sides elect a "leader".`, '5.00'],
  [`${SITE}?challenge=two-leaders`],
  ['', '3.00'],
  [`${TENTH_TERM} ${TWO_LEADERS.replace('challenge', 'engine=4&challenge').slice(0, -4)}`],
] as const
/** Moodle skips the empty cells of the last two rows, without a link and with a truncated one. */
const GRADES = ['20', '13.33', '0.000001', '', '']

const english = worksheet(ENGLISH, '20.00', ANSWERS)
const french = worksheet(FRENCH, '20,00', ANSWERS)

test.each([
  ['in English', english, `\ufeff${csvFormatRows(english)}`],
  ['in French', french, csvFormatRows(french)],
  [
    'saved by a French spreadsheet, with a title',
    french,
    Buffer.from(dsvFormat(';').formatRows([['Devoir 1'], [], ...french]), 'latin1'),
  ],
  ['saved as a workbook', english, await buildWorkbook({ Grades: english })],
])('fills in the grades of a worksheet %s, and drops its feedback', async (_, original, file) => {
  const { rows, err } = await fill(file)
  expect(rows).toEqual(
    original.map((cells, index) => cells.with(GRADE, GRADES[index - 1] ?? cells[GRADE] ?? '').slice(0, -1)),
  )
  expect(err).toMatch(/filled in: 3\..* to upload: 2\.\n.*as you asked: Zoé 2 \(5.00 in Moodle, 13.33 here\)\./)
})

test.each([
  [
    'Submitted for grading - Graded',
    '15.00',
    '',
    /keep the grade .*: Zoé 1 \(15.00 in Moodle, 10 here\).*“--replace-grades”/,
  ],
  ['Submitted for grading - Graded', '0.00', '', /keep the grade/],
  ['Remis pour évaluation - Noté', '10,00', '10', /filled in: 1\..*\nRows with new feedback: 1/],
  [
    'Submitted for grading - Graded - resubmitted',
    '15.00',
    '10',
    /submitted again .*: Zoé 1 \(15.00 in Moodle, 10 here\)/,
  ],
  ['Submitted for grading - Graded - follow up submission received', '15.00', '10', /submitted again/],
  ['Remis pour évaluation - Évalué - travail supplémentaire reçu', '15,00', '10', /submitted again/],
])('with the status “%s”, the grade %s is uploaded as “%s”', async (status, earlier, grade, message) => {
  const [headings = [], row = []] = worksheet(ENGLISH, '20.00', [[TWO_LEADERS, earlier]])
  const file = csvFormatRows([headings, row.with(3, status).with(-1, '')])
  const { rows, written, err } = await fill(file, `${ASSIGNMENT} --feedback why.csv`)
  expect(rows[1]?.[GRADE]).toBe(grade)
  expect(err).toMatch(message)
  // Feedback on a grade that the student does not get would contradict it.
  expect(
    csvParseRows(written['why.csv'] ?? '')
      .slice(1)
      .map((cells) => cells[GRADE]),
  ).toEqual(grade === '' ? [] : [grade])
})

test.each([
  ['lundi 4 janvier 2027, 10:00', '2027-01-04 10:00'],
  ['mardi 17 août 2027, 09 h 05', '2027-08-17 09:05'],
  ['Wednesday, 1 December 2027, 12:30\u202fAM', '2027-12-01 00:30'],
  ['Monday, February 1, 2027, 3:07 PM', '2027-02-01 15:07'],
  ['Monday, 1 February 2027, 12:07 PM', '2027-02-01 12:07'],
  ['04/01/2027 10:00', '04/01/2027 10:00'],
  ['Montag, 4. Januar 2027, 10:00', 'Montag, 4. Januar 2027, 10:00'],
])('both uploads write the grade’s date “%s” as “%s”', async (date, uploaded) => {
  const [headings = [], row = []] = worksheet(FRENCH, '20,00', [[TWO_LEADERS]])
  const file = csvFormatRows([headings, row.with(DATE, date).with(-1, '')])
  const { rows, written } = await fill(file, `${ASSIGNMENT} --feedback why.csv`)
  expect([rows[1]?.[DATE], csvParseRows(written['why.csv'] ?? '')[1]?.[DATE]]).toEqual([uploaded, uploaded])
})

test('the students whose grade changes under their former feedback are named', async () => {
  const both = `${TWO_LEADERS} ${TENTH_TERM}`
  const rows = worksheet(ENGLISH, '20.00', [[both, '0.00'], [both, '20.00'], [both], [both, '0.00'], ['', '0.00']])
  const file = csvFormatRows(rows.map((cells, index) => (index === 4 ? cells.with(-1, '') : cells)))
  expect((await fill(file)).err).toContain('keep the feedback that they have in Moodle: Zoé 1, Zoé 3.')
})

test.each([
  ["Remis pour évaluation - En cours d'évaluation -  - ", '10'],
  ["Brouillon (non remis) - En cours d'évaluation", ''],
  ['En cours', ''],
])('with the status « %s », the grade is “%s”', async (status, grade) => {
  const [headings = [], row = []] = worksheet(FRENCH, '20,00', [[TWO_LEADERS]])
  expect((await fill(csvFormatRows([headings, row.with(3, status)]), ASSIGNMENT)).rows[1]?.[GRADE]).toBe(grade)
})

test('restores the headings that Moodle looks for, and takes the maximum grade from the rows that have one', async () => {
  const edited = (maximum: string) =>
    csvFormatRows([...worksheet(ENGLISH.toUpperCase(), maximum, [[TENTH_TERM]]), ...english.slice(2)])
  const { rows } = await fill(edited(''))
  expect(rows[0]).toEqual(expect.arrayContaining(['Identifier', 'Grade', 'Last modified (grade)']))
  expect(rows[1]?.[GRADE]).toBe('6.67')
  expect((await fill(edited('100'))).err).toContain('not the same in every row')
})

test('a student’s text can neither break Moodle’s parser nor run as a formula', async () => {
  const { rows } = await fill(csvFormatRows(worksheet(ENGLISH, '20.00', [[`=1+1 ${TWO_LEADERS} \\"a\\`]])))
  expect(rows[1]?.[TEXT]).toBe(`'=1+1 ${TWO_LEADERS} \\ "a\\ `)
})

test('the CSV and JSON results keep the identifiers and the explanation', async () => {
  const { out, written } = await fill(
    csvFormatRows(english),
    `${ASSIGNMENT} --points tenth-term=0,5 --json --csv marks.csv`,
  )
  const explanation = 'Both sides elect a "leader".'
  expect(JSON.parse(out).students[1]).toMatchObject({
    id: 'zoe2@example.edu',
    otherIds: ['Participant 2'],
    explanation,
  })
  const [headings, first, second] = csvParseRows(written['marks.csv'] ?? '').map((cells) => cells.slice(-5, -2))
  expect([headings, first, second]).toEqual([
    ['Other identifiers', 'Explanation', 'Points'],
    ['Participant 1', '', '1.5'],
    ['Participant 2', explanation, '1'],
  ])
})

test.each([
  ['', ENGLISH, 'depends on what you assigned'],
  [`${ASSIGNMENT} --points saga=2`, ENGLISH, 'not “saga=2”'],
  [`${ASSIGNMENT} --points two-leaders=-1`, ENGLISH, '“--points” takes'],
  ['--exercise token-bucket --points token-bucket=0', ENGLISH, 'worth no points'],
  [`${ASSIGNMENT} --csv out.csv`, ENGLISH, 'an output file of its own'],
  [`${ASSIGNMENT} --name Pupil`, ENGLISH, 'choose the column again with “--name”.'],
  [ASSIGNMENT, ENGLISH.replace('Maximum Grade', 'Scale'), 'no maximum grade'],
  [ASSIGNMENT, ENGLISH.replace('Last modified (grade)', 'Date'), 'not a Moodle grading worksheet'],
])('with the options “%s” and the headings “%s”, refuses because of “%s”', async (options, headings, message) => {
  const result = await fill(csvFormatRows(worksheet(headings, '20.00', ANSWERS)), options)
  expect(result).toMatchObject({ code: 2, out: '', rows: [], err: expect.stringContaining(message) })
})

test('both uploads write a zero that Moodle imports and rounds to 0, unless it already has one', async () => {
  const failure = `${SITE}?challenge=two-leaders&do=cut+n1--n2+from+1s&end`
  const earlier = ['', '20.00', '0.00', '0,00001']
  const [headings = [], ...rows] = worksheet(
    ENGLISH,
    '20.00',
    earlier.map((grade) => [failure, grade]),
  )
  const withoutFeedback = csvFormatRows([headings, ...rows.map((cells) => cells.with(-1, ''))])
  const options = '--challenge leader-election/two-leaders --replace-grades'
  const { written } = await fill(withoutFeedback, `${options} --feedback why.csv --marks marks.csv`)
  const cellsOf = (file: string, index: number) =>
    csvParseRows(written[file] ?? '')
      .map((cells) => cells[index])
      .slice(1)
  for (const file of ['out.csv', 'why.csv']) expect(cellsOf(file, GRADE)).toEqual(['0.000001', '0.000001', '', ''])
  expect(cellsOf('marks.csv', 1)).toEqual(['0', '0', '0', '0'])

  const { err } = await fill(csvFormatRows([headings, ...rows]), options)
  expect(err).toContain('Grades filled in: 2. Rows without a grade to upload: 2.')
  expect(err).toContain('as you asked: Zoé 2 (20.00 in Moodle, 0 here).')
  expect(err).toContain('keep the feedback that they have in Moodle: Zoé 1, Zoé 2.')
})
