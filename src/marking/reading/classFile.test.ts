import { describe, expect, test } from 'vitest'
import { buildArchive, readArchive } from '../../../tests/tools/archive.ts'
import { buildWorkbook, type Cell } from '../../../tests/tools/workbook.ts'
import { findLinks } from '../../runs/links/findLinks.ts'
import { type FileChoice, readClassFile } from './classFile.ts'

const LINK = 'https://example.edu/f/#/leader-election?engine=3&seed=7&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end'

const read = (content: Uint8Array | string, choice?: FileChoice) =>
  readClassFile({ name: 'answers', bytes: typeof content === 'string' ? Buffer.from(content) : content }, choice)

describe('a workbook', () => {
  test.each<[string, Cell]>([
    ['text', LINK],
    ['a hyperlink', { text: 'My run', hyperlink: LINK }],
    ['a hyperlink whose text is shortened', { text: `${LINK.slice(0, 50)}…`, hyperlink: LINK }],
    ['text with an outdated hyperlink', { text: LINK, hyperlink: LINK.replace('seed=7', 'seed=8') }],
    ['a formula', { text: 'My run', formula: `HYPERLINK("${LINK}","My run")` }],
    ['a formula that was never computed', { text: '', formula: `HYPERLINK("${LINK}","My run")` }],
    [
      'a formula that joins two strings',
      { text: 'My run', formula: `HYPERLINK("${LINK.replace('seed', '" & "seed')}")` },
    ],
  ])('gives the link in a cell that holds %s', async (_, cell) => {
    const email = { text: 'ada@example.edu', hyperlink: 'mailto:ada@example.edu' }
    const rows = [[], ['', 'Name', 'Email', 'Link'], [], ['', 'Ada King', email, cell], ['', 'Bob Kahn']]
    expect((await read(await buildWorkbook({ 'Q&A': rows }))).submissions).toMatchObject([
      { row: 4, name: 'Ada King', id: 'ada@example.edu', links: findLinks(LINK) },
      { row: 5, name: 'Bob Kahn', links: [] },
    ])
  })

  test('keeps every digit of a numeric identifier', async () => {
    const rows = ['20261005', '2.0261006E7', '20261007.0', '92026100512345679'].map((number) => [{ number }, LINK])
    const { submissions } = await read(await buildWorkbook({ Answers: [['Student number', 'Link'], ...rows] }))
    expect(submissions.map(({ id }) => id)).toEqual(['20261005', '20261006', '20261007', '92026100512345679'])
  })

  test.each([
    ['000000', '742', '000742'],
    ['00', '742', '742'],
    ['"E"00\\-000', '742', 'E00-742'],
    ['0.00', '742', '742'],
    ['dd/mm/yyyy\\ hh:mm', '46391.5', '2027-01-04 12:00:00'],
  ])('shows an identifier with the format %s as the spreadsheet does', async (format, number, id) => {
    const { submissions } = await read(
      await buildWorkbook({
        Answers: [
          ['Student number', 'Link'],
          [{ number, format }, LINK],
        ],
      }),
    )
    expect(submissions).toMatchObject([{ id }])
  })

  test('with a stray value in its last cell is read, with a warning', async () => {
    const files = await readArchive(
      await buildWorkbook({
        Answers: [
          ['Name', 'Link'],
          ['Ada King', LINK],
        ],
      }),
    )
    const path = 'xl/worksheets/sheet0.xml'
    const stray = '<row r="1048576"><c r="XFD1048576"><v>7</v></c></row></sheetData>'
    const sheet = String(files[path]).replace('</sheetData>', stray)
    expect(await read(await buildArchive({ ...files, [path]: sheet }))).toMatchObject({
      submissions: [{ name: 'Ada King', links: findLinks(LINK) }],
      warnings: [{ en: expect.stringContaining('XFD1048576') }],
    })
  })

  test('may have prefixes, cells without an address, and texts in several pieces', async () => {
    const files = await readArchive(await buildWorkbook({ Answers: [] }))
    const cell = (...pieces: string[]) =>
      `<x:c t="inlineStr"><x:is>${pieces.map((piece) => `<x:r><x:t>${piece}</x:t></x:r>`).join('')}<x:rPh><x:t>a</x:t></x:rPh></x:is></x:c>`
    const rows = [
      `${cell('Name')}<x:c/>${cell('Link')}`,
      `${cell('Ada ', 'King')}<x:c/>${cell(`<![CDATA[${LINK}]]>`, ' a_x000D_&lt;b')}`,
    ]
    const sheet = `<x:worksheet><x:sheetData><x:row>${rows.join('</x:row><x:row>')}</x:row></x:sheetData></x:worksheet>`
    expect(await read(await buildArchive({ ...files, 'xl/worksheets/sheet0.xml': sheet }))).toMatchObject({
      columns: { links: [{ letter: 'C' }] },
      submissions: [{ row: 2, name: 'Ada King', links: findLinks(LINK), explanation: 'a\n<b' }],
    })
  })

  test('that unpacks to too much is refused, with the limit', async () => {
    const workbook = Buffer.from(await buildWorkbook({ Answers: [[LINK]] }))
    workbook.writeUInt32LE(300_000_001, workbook.indexOf('PK\x01\x02') + 24)
    await expect(read(workbook)).rejects.toThrow('“answers” exceeds the limit of 300 MB')
  })

  const group = (...names: string[]) => [['Name', 'Link'], ...names.map((name) => [name, LINK])]

  test('in which several sheets hold attempts is not read until one is chosen', async () => {
    const bytes = await buildWorkbook({
      Notes: [['Due on Monday']],
      Empty: [],
      'Group A': group('Ada'),
      'Group B': group('Bob', 'Cy'),
    })
    expect(await read(bytes)).toMatchObject({
      submissions: [],
      sheet: null,
      sheets: ['Notes', 'Group A', 'Group B'],
      sheetRequired: { en: expect.stringContaining('“Group A”, “Group B”. Choose'), choice: 'sheet' },
    })
    expect(await read(bytes, { sheet: 'group a' })).toMatchObject({ submissions: [{ name: 'Ada' }], warnings: [] })
    await expect(read(bytes, { sheet: 'Group C' })).rejects.toThrow('no sheet “Group C”')
  })

  test('is read from its only sheet with attempts, however many links of the assignment another has', async () => {
    const assignment = ['leader-election?challenge=two-leaders', 'rate-limiter?exercise=token-bucket']
    const bytes = await buildWorkbook({
      Assignment: assignment.map((link) => ['To do', `https://example.edu/#/${link}&end`]),
      Answers: group('Ada'),
    })
    expect(await read(bytes)).toMatchObject({
      sheet: 'Answers',
      submissions: [{ name: 'Ada' }],
      warnings: [{ en: expect.stringContaining('and not “Assignment”'), choice: 'sheet' }],
    })
  })

  test('is read below row 10,000, as long as no more rows than that are filled', async () => {
    const rows = [...group('Ada'), ...Array.from({ length: 10_000 }, () => []), ['Bob', LINK]]
    expect(await read(await buildWorkbook({ Answers: rows }))).toMatchObject({
      submissions: [{ row: 2 }, { row: 10_003, name: 'Bob' }],
      warnings: [],
    })
  })

  test('takes a formula’s error for an empty cell', async () => {
    const rows = [
      ['Name', 'Email', 'Link'],
      ['Ada King', { error: '#N/A' }, LINK],
    ]
    expect((await read(await buildWorkbook({ Answers: rows }))).submissions).toMatchObject([
      { name: 'Ada King', id: '' },
    ])
  })

  test('without headings is read row by row, with a warning', async () => {
    expect(await read(await buildWorkbook({ Answers: [['Ada King', LINK], ['Bob Kahn']] }))).toMatchObject({
      submissions: [{ name: 'Ada King', links: findLinks(LINK) }, { name: 'Bob Kahn' }],
      warnings: [{ choice: 'name' }],
    })
  })
})

test.each([
  ['an .xls workbook', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1), 'old Office format'],
  [
    'an .ods workbook',
    await buildArchive({ mimetype: 'application/vnd.oasis.opendocument.spreadsheet' }),
    '.xlsx rather than CSV',
  ],
  ['half a workbook', (await buildWorkbook({ Answers: [[LINK]] })).slice(0, 300), 'damaged or incomplete'],
  ['too many rows', `Name,Link\n${'Ada,\n'.repeat(10_000)}`, 'more than 10,000 rows'],
  ['too many lines', 'Ada\n'.repeat(10_001), 'more than 10,000 rows'],
  ['too long a sheet', await buildWorkbook({ Answers: Array(10_001).fill(['Ada']) }), 'more than 10,000 rows'],
  ['an empty workbook', await buildWorkbook({ Answers: [] }), 'no submissions'],
])('refuses %s, and gives the cause', async (_, bytes, message) => {
  await expect(read(bytes)).rejects.toThrow(message)
})

test('a table in UTF-16 without a byte order mark is refused for its encoding', async () => {
  const bytes = Buffer.from(`Name,Link\nAda,${LINK}`, 'utf16le')
  await expect(readClassFile({ name: 'answers.csv', bytes })).rejects.toThrow('not text in UTF-8')
})

describe('the explanation', () => {
  const html = LINK.replaceAll('&', '&amp;')

  test.each([
    [`${LINK}\n\nBoth sides elect a leader.`, 'Both sides elect a leader.'],
    [`${LINK}Both sides elect a leader.`, 'Both sides elect a leader.'],
    [`<p><a href="${html}">${html}</a></p><p>2 &lt; 3,&nbsp;so<br>n1 can&#39;t win.</p>`, "2 < 3, so\nn1 can't win."],
    [`If a <b and c> d, see https://example.org/raft: ${LINK}`, 'If a <b and c> d, see https://example.org/raft:'],
    [`${LINK.slice(0, 60)}\n${LINK.slice(60)} It splits.`, 'It splits.'],
    [`${LINK} 0123456789abcdef`, ''],
    ['I could not solve it.', 'I could not solve it.'],
  ])('in “%s” is “%s”', async (cell, explanation) => {
    const { submissions } = await read(`Name,Link\nAda,"${cell.replaceAll('"', '""')}"\nBob,"${LINK}"`)
    expect(submissions.map((submission) => submission.explanation)).toEqual([explanation, ''])
  })

  test('includes the other columns that students wrote, but no date, status or feedback', async () => {
    const { submissions } = await read(
      [
        'Identifier;Name;Email;Status;Submitted on;Link;Why?;Anything else;Feedback comments',
        `Participant 7;Ada;ada@example.edu;Submitted for grading but two days and three hours late;Monday, 5 October 2026, 10:15 AM;${LINK};No quorum.;I first tried to crash the leader, which failed.;Well done, this is the shortest solution of all.`,
      ].join('\n'),
    )
    expect(submissions).toMatchObject([
      {
        id: 'ada@example.edu',
        otherIds: ['Participant 7'],
        explanation: 'No quorum.\n\nI first tried to crash the leader, which failed.',
      },
    ])
  })

  test('in a list is the text after the name and the link', async () => {
    const { submissions } = await read(`Ada King: ${LINK} No quorum.\n${LINK} Bob Kahn`)
    expect(submissions.map(({ explanation }) => explanation)).toEqual(['No quorum.', ''])
  })
})
