// Tests `verify` and `grade` on Moodle's "Download all submissions", alone and with the grading worksheet.
// @module-tag long
import { csvFormatRows, csvParse } from 'd3-dsv'
import { describe, expect, test } from 'vitest'
import { readAnswer } from '../../../tests/exercises/answers.ts'
import { buildArchive } from '../../../tests/tools/archive.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const SITE = 'https://example.edu/#/leader-election'
const TWO_LEADERS = `${SITE}?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1500ms&end`
const TENTH_TERM = `${SITE}?challenge=tenth-term&do=cut+n5--*+from+0s+to+3s&end`
const NO_FAULT = `${SITE}?challenge=two-leaders&end`
const ASSIGNMENT = '--challenge leader-election/two-leaders --challenge leader-election/tenth-term'

const escapeHtml = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
const behindWords = (link: string) => `<a href="${escapeHtml(escapeHtml(link))}">my run</a>`
const onlineText = (folder: string, html: string) => ({
  [`${folder}_assignsubmission_onlinetext/onlinetext.html`]: `<!DOCTYPE html><html><body><p>${html}</p></body></html>`,
})

const FILES = {
  ...onlineText('Ada King_31', `${escapeHtml(TENTH_TERM)}</p><p>${behindWords(TWO_LEADERS)}`),
  ...onlineText('Bob ONeil_32', escapeHtml(NO_FAULT)),
  ...onlineText('Cy Young_33', escapeHtml(`${TWO_LEADERS} ${TENTH_TERM}`)),
  ...onlineText('Dee Ray_34', escapeHtml(TWO_LEADERS)),
}

const WORKSHEET = csvFormatRows([
  [
    'Identifier',
    'Full name',
    'Status',
    'Grade',
    'Maximum Grade',
    'Online text',
    'Last modified (grade)',
    'Feedback comments',
  ],
  ['Participant 34', 'Dee Ray', 'Submitted for grading -  - ', '', '10.00', `${TWO_LEADERS}   `, '-', 'See me.   '],
  [
    'Participant 31',
    'Ada King',
    'Submitted for grading - 2 hours late -  - ',
    '',
    '10.00',
    `${TENTH_TERM}      my run   `,
    '-',
    '',
  ],
  ['Participant 32', "Bob O'Neil", 'Submitted for grading -  - ', '', '10.00', `${NO_FAULT}   `, '-', ''],
  [
    'Participant 33',
    'Cy Young',
    'Draft (not submitted) -  - ',
    '',
    '10.00',
    `${TWO_LEADERS} ${TENTH_TERM}   `,
    '-',
    '',
  ],
  ['Participant 35', 'Eve Hart', 'No submission -  - ', '', '10.00', '', '-', ''],
])

const inFolder = (files: Readonly<Record<string, string>>) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`class/${path}`, text]))
const INPUTS = { 'class.zip': await buildArchive(FILES), 'sheet.csv': WORKSHEET, ...inFolder(FILES) }

const parse = (csv = '') => csvParse(csv.slice(1))
const column = (csv: string | undefined, heading: string) => parse(csv).map((row) => row[heading])

describe('verify', () => {
  test.each(['class.zip', 'class'])(
    'reads %s, with the names of its folders and the links behind words',
    async (path) => {
      const { out, err } = await runCommand(`verify ${path} ${ASSIGNMENT} --json`, INPUTS)
      const { students } = JSON.parse(out) as VerifyReport
      expect(students.map(({ name, id, solved }) => [name, id, solved.length])).toEqual([
        ['Ada King', 'Participant 31', 2],
        ['Bob ONeil', 'Participant 32', 0],
        ['Cy Young', 'Participant 33', 2],
        ['Dee Ray', 'Participant 34', 1],
      ])
      expect(err).toContain('includes drafts')
    },
  )

  test('leaves empty the grade of a draft, and of a row whose link the worksheet may have dropped', async () => {
    const { out, written } = await runCommand(
      `verify sheet.csv ${ASSIGNMENT} --no-attachments --moodle up.csv --csv marks.csv`,
      INPUTS,
    )
    expect(column(written['up.csv'], 'Grade')).toEqual(['5', '', '0.000001', '', ''])
    expect(column(written['marks.csv'], 'leader-election/two-leaders')).toEqual(['1', '', '0', '', '0'])
    expect(column(written['marks.csv'], 'Points')).toEqual(['1', '', '0', '', '0'])
    expect(out).toMatch(
      /Ada King +status +Submitted for grading - 2 hours late\n.*Ada King +to check .*Download all submissions/,
    )
    expect(out).toMatch(/Cy Young +status +Draft \(not submitted\)\n/)
    expect(out).toContain('Mark rows 3, 5 by hand: doubtful marks are left empty.')
  })

  test('fills in the worksheet from the archive, and sends feedback only to rows that have none', async () => {
    const command = `verify class.zip sheet.csv ${ASSIGNMENT} --missing-as-zero --moodle up.csv --feedback why.csv`
    const { err, written } = await runCommand(command, INPUTS)
    expect(column(written['up.csv'], 'Grade')).toEqual(['5', '10', '0.000001', '', ''])
    expect(parse(written['up.csv']).columns).not.toContain('Feedback comments')
    expect([...parse(written['why.csv'])]).toMatchObject([
      {
        Identifier: 'Participant 32',
        Grade: '0.000001',
        'Feedback comments': expect.stringMatching(
          /^<p>.*: 0 \/ 1<br>This link is the assignment as it was set, with no attempt in it\.<\/p><p>.*No answer/,
        ),
      },
    ])
    expect(err).toContain('already have feedback in Moodle: Dee Ray.')
  })

  test.each([
    [`class.zip ${ASSIGNMENT} --moodle up.csv`, 'give it too'],
    ['saved.json', 'Open it in Faultline’s “Mark homework” page'],
    ['class.zip class', 'one class at a time'],
    ['other.zip sheet.csv', 'same Moodle assignment'],
    [`sheet.csv ${ASSIGNMENT} --moodle up.csv --feedback up.csv`, '“--feedback” needs an output file of its own'],
    [`class.zip sheet.csv ${ASSIGNMENT} --moodle sheet.csv`, '“--moodle” needs an output file of its own'],
  ])('refuses “%s”', async (options, message) => {
    const other = await buildArchive(onlineText('Ada King_77', 'Hello'))
    const result = await runCommand(`verify ${options}`, {
      ...INPUTS,
      'other.zip': other,
      'saved.json': '{ "faultlineMarking": 2 }',
    })
    expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) })
  })
})

describe('attached programs', async () => {
  const solution = readAnswer('token-bucket')
  const throwing = 'export default { start() { throw new Error("<b>f(n)\\u001b[2J\\u0000\\u202e") } }'
  const files = {
    'Ada King_1_assignsubmission_file/main.js': solution,
    'Ada King_1_assignsubmission_file/tests.js': 'console.log(1)',
    'Ada King_1_assignsubmission_file/report.pdf': '%PDF-1.7',
    'Bob Kahn_2_assignsubmission_file/a.js': throwing,
    'Cy Young_3_assignsubmission_file/new.js': solution,
    'Cy Young_3_assignsubmission_file/old.js': throwing,
    'Dee Ray_4_assignsubmission_file/code.docx': 'PK',
    ...onlineText('Eve Hart_5', `My code:</p><pre>${escapeHtml(solution)}</pre><p>`),
    'Fay Lund_6_assignsubmission_file/answer.txt': `Here it is.\n${solution}`,
  }
  const inputs = { 'class.zip': await buildArchive(files), ...inFolder(files) }

  test.each(['class.zip', 'class'])(
    'grade gives each student in %s one mark, or none if it is doubtful',
    async (path) => {
      const { written } = await runCommand(`grade token-bucket ${path} --csv marks.csv`, inputs)
      expect(parse(written['marks.csv']).map(({ Student, Mark, Reason }) => [Student, Mark, Reason])).toEqual([
        ['Ada King', '100', ''],
        ['Bob Kahn', '0', expect.stringContaining('<b>')],
        ['Cy Young', '', expect.stringContaining('several programs')],
        ['Dee Ray', '', expect.stringContaining('“code.docx” was not read')],
        ['Eve Hart', '100', ''],
        ['Fay Lund', '', expect.stringContaining('words around it')],
      ])
      expect(written['marks.csv']).not.toMatch(/(?![\r\n])[\p{Cc}\u202e]/u)
    },
  )

  test('an error that a program throws reaches Moodle as text', async () => {
    const sheet = WORKSHEET.replace('Participant 32', 'Participant 2').replace("O'Neil", 'Kahn').replace(NO_FAULT, '')
    const command = 'verify class.zip sheet.csv --exercise token-bucket --feedback why.csv --csv marks.csv'
    const { written } = await runCommand(command, { ...inputs, 'sheet.csv': sheet })
    expect(column(written['why.csv'], 'Feedback comments')).toEqual([
      expect.stringMatching(/Mark: 0%.*does not start.*&#60;b&#62;f\(\u2060n\u2060\)/),
    ])
    expect(Object.values(written).join('')).not.toMatch(/(?![\r\n])[\p{Cc}\u202e]/u)
  })
})

describe('work that may be elsewhere', () => {
  const solution = readAnswer('token-bucket')
  const attach = (name: string, text: string) => ({ [`Ada King_1_assignsubmission_file/${name}`]: text })
  const write = (text: string) => onlineText('Ada King_1', escapeHtml(text))
  const failedAttempt = `${SITE}?challenge=two-leaders&do=crash+n1+at+1s&end`
  const homework = '--challenge leader-election/two-leaders --exercise token-bucket'

  async function marksOf(file: string | Uint8Array, options = '') {
    const { out } = await runCommand(`verify in ${homework} --json ${options}`.trim(), { in: file })
    return Object.values((JSON.parse(out) as VerifyReport).students[0]?.marks ?? {})
  }

  const quotedProgram = `https://example.edu/#/rate-limiter?exercise=token-bucket&z=AAAA`
  test.each([
    ['a link in a program’s comment', attach('main.js', `// part 1: ${TWO_LEADERS}\n${solution}`), [1, 1]],
    [
      'a link in a helper’s comment',
      { ...attach('main.js', solution), ...attach('b.js', `/* ${TWO_LEADERS} */`) },
      [1, 1],
    ],
    ['a quoted link to the exercise', attach('main.js', `// ${quotedProgram}\n${solution}`), [0, 1]],
    ['an unknown address in a comment', attach('main.js', `// https://short.example/a\n${solution}`), [null, 1]],
    ['a failed attempt and a PDF', { ...write(failedAttempt), ...attach('report.pdf', '%PDF') }, [null, null]],
    ['a failed attempt and a short address', write(`${failedAttempt} Better: https://short.example/a`), [null, null]],
    ['a failed program and an archive', { ...attach('a.js', 'let a'), ...attach('b.rar', 'Rar!') }, [null, null]],
    ['a solution and a PDF', { ...write(TWO_LEADERS), ...attach('report.pdf', '%PDF') }, [1, null]],
    ['a failed attempt and its explanation', write(`${failedAttempt} I crashed n1.`), [0, 0]],
  ])('in the archive, %s', async (_, files, marks) => {
    expect(await marksOf(await buildArchive(files), '--missing-as-zero')).toEqual(marks)
  })

  test.each([
    [`${NO_FAULT}   Here is my solution`, 'Submitted', '--no-attachments', [null, null]],
    [`${failedAttempt}   I crashed n1.`, 'Submitted', '--no-attachments', [0, null]],
    [`${failedAttempt}   https://short.example/a`, 'Submitted', '--no-attachments', [null, null]],
    [TWO_LEADERS, 'Submitted', '', [1, null]],
    [TWO_LEADERS, 'Submitted', '--no-attachments', [1, 0]],
    [NO_FAULT, 'Submitted', '', [null, null]],
    ['', 'Submitted for grading', '', [null, null]],
    ['', 'Submitted for grading', '--missing-as-zero', [null, null]],
    ['', 'No submission', '', [null, null]],
    ['', 'No submission', '--missing-as-zero', [0, 0]],
  ])('in the worksheet alone, “%s” (%s) with “%s”', async (text, status, options, marks) => {
    const sheet = csvFormatRows([
      ['Identifier', 'Full name', 'Status', 'Grade', 'Online text', 'Last modified (grade)'],
      ['Participant 1', 'Ada King', status, '', text, '-'],
      ['Participant 2', 'Bob Kahn', 'Submitted', '', TWO_LEADERS, '-'],
    ])
    expect(await marksOf(sheet, options)).toEqual(marks)
  })

  test('each program is named, and one that does not load gives its error once', async () => {
    const files = { ...attach('new.js', solution), ...attach('old.js', 'export default {') }
    const { out } = await runCommand('verify in --exercise token-bucket', { in: await buildArchive(files) })
    expect(out).toMatch(/solved +new\.js · rate-limiter\/token-bucket\n/)
    expect(out).toMatch(/not solved +old\.js · Mark: 0%\. The program does not start\./)
    expect(out).not.toMatch(/Not met|Requirements met/)
  })
})
