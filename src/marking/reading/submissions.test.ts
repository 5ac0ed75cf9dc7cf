import { expect, test } from 'vitest'
import { findLinks } from '../../runs/links/findLinks.ts'
import { readSubmissions } from './submissions.ts'

const LINK = 'https://example.edu/f/#/leader-election?engine=3&seed=7&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end'
const CHALLENGE_LINK = 'https://example.edu/f/#/leader-election?challenge=two-leaders'
const HTML_ESCAPED_LINK = LINK.replaceAll('&', '&amp;')
const TRUNCATED_LINK = LINK.slice(0, -9)
const HASH = '0123456789abcdef'

const read = (text: string, names: readonly string[] = []) => readSubmissions(text, { names }).submissions

test.each(
  Object.entries({
    'a list': `- Ada King: ${LINK}\n\n- Bob Kahn\n`,
    'names after links': `${LINK} Ada King\rBob Kahn`,
    'names above links': `Ada King\n${LINK}\n\nBob Kahn`,
    'a quoted email with a line-wrapped link': `> Ada King <${LINK.slice(0, 60)}\n> ${LINK.slice(60, 80)}\n> ${LINK.slice(80)}>\n> Bob Kahn`,
    'a link wrapped by Outlook': `Ada King https://eu.safelinks.protection.outlook.com/?url=${encodeURIComponent(LINK)}&data=05\nBob Kahn`,
    'a table without headings': `"Ada King","${LINK}"\r\n"Bob Kahn",""`,
    'a French Excel export with a title row': `sep=;\r\nDevoir 1, groupe B;;\r\n;;\r\nPrénom;NOM;Lien\r\nAda;King;${LINK}\r\n;;\r\nBob;Kahn;\r\n`,
    'tabs, with the headings repeated': `Name\tLink\nAda King\t${LINK}\nName\tLink\nBob Kahn`,
    'every cell quoted': `"Timestamp","Name","Link"\n"1/2/2026","Ada King","${LINK}"\n"1/2/2026","Bob Kahn",""`,
    'an explanation after the link': `Nom;Lien\nAda King;"${LINK}\nn1 & n2 perdent 100% des messages ; N=5."\nBob Kahn;`,
    'a CSV file with unquoted commas in a link': `link,group name,name\n${LINK},B,Ada King\n,B,Bob Kahn`,
    'a form whose question contains the challenge link': `Timestamp,What is your name?,Solve ${CHALLENGE_LINK}\n1/2/2026,Ada King,"Here:\n${LINK}\nthanks"\n1/2/2026,Bob Kahn,`,
    'a Moodle worksheet': `Identifier,"Full name","Online text","Feedback comments"\nP1,"Ada King","<p><a href=""${HTML_ESCAPED_LINK}"">${HTML_ESCAPED_LINK}</a></p>",\nP2,"Bob Kahn",,"See ${LINK}"`,
    'a Moodle quiz': `First name,Last name,Question 1,Response 1,Right answer 1\nAda,King,${CHALLENGE_LINK},"${LINK}","${LINK}"\nBob,Kahn,${CHALLENGE_LINK},-,"${LINK}"`,
  }),
)('reads the names and links from input with this format: %s', (_, text) => {
  expect(read(text)).toMatchObject([
    { name: 'Ada King', links: findLinks(LINK) },
    { name: 'Bob Kahn', links: [] },
  ])
})

test('a truncated link is not joined with the next student’s line or with the next cell', () => {
  expect(read(`ada ${TRUNCATED_LINK}\nbob_2\neve,${LINK}`).map(({ name }) => name)).toEqual(['ada', 'bob_2', 'eve'])
  expect(read(`link,name\n${TRUNCATED_LINK},ada`)).toMatchObject([{ name: 'ada', links: findLinks(TRUNCATED_LINK) }])
})

test('a first line with commas and no link does not turn a list into a table', () => {
  const rows = read(`Ada partition n1,n2 | n3,n4,n5\nBob ${LINK}`)
  expect(rows).toMatchObject([{ name: expect.stringMatching(/^Ada/) }, { name: 'Bob', links: findLinks(LINK) }])
})

test('a table whose first column has words before each link stays a table', () => {
  const rows = read(`Answer,Who are you?\n"My run: ${LINK}",Ada King\n"Here: ${LINK}",Bob Kahn`)
  expect(rows.map(({ name }) => name)).toEqual(['Ada King', 'Bob Kahn'])
})

test('names beside links and names above links may be mixed', () => {
  const rows = read(`Ada ${LINK}\nBob\n${LINK}\nCleo\nDan ${LINK}\n${LINK}`)
  expect(rows.map(({ name, links }) => `${name}:${links.length}`)).toEqual(['Ada:1', 'Bob:1', 'Cleo:0', 'Dan:1', ':1'])
})

test('a line of text above several unnamed links is not taken as the name of the first', () => {
  expect(read(`Homework\n${LINK}\n${LINK}`).map(({ name }) => name)).toEqual(['Homework', '', ''])
})

test('warns about unnamed links in a list that has names', () => {
  expect(readSubmissions(`Ada\n${LINK}\n${LINK}\nBob ${LINK}`).warnings).toMatchObject([
    { en: expect.stringContaining('lines 2, 3 have no name') },
  ])
  expect(readSubmissions(`${LINK}\n${LINK}`).warnings).toEqual([])
})

test.each([',', ';', '\t'])(
  'columns are chosen by letter in a table without headings, separated by %j',
  (separator) => {
    const rows = [
      ['1', 'Ada', LINK, ''],
      ['2', 'Bob', '', LINK],
    ]
    const text = rows.map((row) => row.join(separator)).join('\n')
    expect(readSubmissions(text, { names: ['B'], links: ['C'] })).toMatchObject({
      submissions: [
        { row: 1, name: 'Ada', links: findLinks(LINK) },
        { row: 2, name: 'Bob', links: [] },
      ],
      headingRow: null,
      warnings: [],
    })
  },
)

test('rejects a stray quotation mark and reports its line', () => {
  expect(() => read(`name;link\nAda;"${LINK}\nBob;"${LINK}"`)).toThrow('On line 2, a cell starts with a quotation mark')
})

test('the name column can be chosen by its heading, and the email address is used if there is no name column', () => {
  expect(read(`Wer;Was\nAda;${LINK}`, ['wer'])).toMatchObject([{ row: 2, name: 'Ada' }])
  expect(() => read(`Wer;Was\nAda;${LINK}`, ['Who'])).toThrow('No heading row contains “Who”')
  expect(read(`Email Address;Link\nada@example.edu;${LINK}`)).toMatchObject([{ name: 'ada@example.edu' }])
})

test('reads a hash after its link or in its own column, and ignores a student number', () => {
  expect(read(`Ada ${LINK} ${HASH}`)).toMatchObject([{ name: 'Ada', hashes: [HASH] }])
  expect(read(`Name;Link;Trace hash;ID\nAda;${LINK};${HASH};2026000000000001`)).toMatchObject([{ hashes: [HASH] }])
})

test('reads all 120 links from a single cell', () => {
  const links = Array.from({ length: 120 }, (_, seed) => LINK.replace('seed=7', `seed=${seed}`))
  expect(read(`name,links\nAda,"${links.join('\n')}"`)[0]?.links).toHaveLength(120)
})
