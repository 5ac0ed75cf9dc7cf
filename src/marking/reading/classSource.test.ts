import { describe, expect, test } from 'vitest'
import { buildArchive } from '../../../tests/tools/archive.ts'
import { toInputFile } from '../../../tests/tools/workbook.ts'
import { findLinks } from '../../runs/links/findLinks.ts'
import { readClass, toClassSource } from './classSource.ts'
import { loadFolder } from './folder.ts'

const LINK = 'https://example.edu/f/#/leader-election?engine=4&seed=7&do=crash+n1+at+1s&end'
const HTML_LINK = LINK.replaceAll('&', '&amp;')
const ONLINE_TEXT = 'Ada King_4_assignsubmission_onlinetext/onlinetext.html'

async function read(zip: Uint8Array, worksheet?: string) {
  const table = worksheet === undefined ? [] : [toInputFile('sheet.csv', worksheet)]
  return readClass(await toClassSource([toInputFile('class.zip', zip), ...table]))
}

test.each([
  ['in folders', 'Zoé Lecœur_4_assignsubmission_file/link.txt'],
  ['in the folders of older versions', 'Zoé Lecœur_4_assignsubmission_file_/link.txt'],
  ['without folders', 'Zoé Lecœur_4_assignsubmission_file_link.txt'],
  ['compressed again on macOS', 'Homework 1/Zoé Lecœur_4_assignsubmission_file/link.txt'.normalize('NFD')],
  ['compressed again on Windows', 'Homework 1\\Zoé Lecœur_4_assignsubmission_file\\link.txt'],
])('finds the student in a download %s, and skips the clutter', async (_, path) => {
  const clutter = { [`__MACOSX/${path}`]: '\0', '.DS_Store': '\0', 'Homework 1/': '' }
  expect(await read(await buildArchive({ [path]: LINK, ...clutter }))).toMatchObject({
    submissions: [{ name: 'Zoé Lecœur', id: 'Participant 4', links: findLinks(LINK), doubts: [] }],
    warnings: { length: 1 },
  })
})

test.each([
  ['Windows Explorer, in code page 437', Buffer.from('Zo\x82 Lef\x8avre', 'latin1')],
  ['macOS, in UTF-8', Buffer.from('Zoé Lefèvre'.normalize('NFD'))],
])('reads a name that is written with no mention of its encoding by %s', async (_, name) => {
  const placeholder = 'x'.repeat(name.length)
  const zip = Buffer.from(await buildArchive({ [`${placeholder}_4_assignsubmission_file/link.txt`]: LINK }))
  // The name and the flags are both in the file's own header and in the central directory.
  for (const start of [zip.indexOf(placeholder), zip.lastIndexOf(placeholder)]) zip.set(name, start)
  for (const flags of [6, zip.indexOf('PK\x01\x02') + 8]) zip.writeUInt16LE(0, flags)
  const worksheet = 'Identifier,Full name,Grade,Last modified (grade)\nParticipant 4,Zoé Lefèvre,,-'
  expect((await read(zip)).submissions).toMatchObject([{ name: 'Zoé Lefèvre' }])
  expect((await read(zip, worksheet)).submissions).toMatchObject([{ name: 'Zoé Lefèvre', links: findLinks(LINK) }])
})

test.each([
  [`<p>${HTML_LINK}<br>term=3 wins</p>`, 'term=3 wins'],
  [`<p><a class="x" href='${HTML_LINK.replaceAll('&', '&amp;')}'>Here</a>, as 1 &lt; 2.</p>`, 'Here, as 1 < 2.'],
  [`<p><a href="${HTML_LINK}">${HTML_LINK}</a></p>`, ''],
  [`<p><a href="${HTML_LINK.slice(0, 60)}">${HTML_LINK.slice(0, 60)}</a><b>${HTML_LINK.slice(60)}</b></p>`, ''],
  [`<p>With n<quorum it fails ${HTML_LINK}</p>`, 'With n<quorum it fails'],
  [`<img alt="a > b"><ul><li>${HTML_LINK}</ul>Done`, 'Done'],
  [`<style>p { color: red }</style><!-- #/saga --><td>${HTML_LINK}</td><td>Done</td>`, 'Done'],
])('reads the link and the explanation in the online text %s', async (html, explanation) => {
  const { submissions } = await read(await buildArchive({ [ONLINE_TEXT]: html }))
  expect(submissions).toMatchObject([{ links: findLinks(LINK), explanation, doubts: [] }])
})

test('gathers a student’s online text, run file and own archive, and keeps namesakes apart', async () => {
  const run = JSON.stringify({ faultline: 1, pattern: 'saga', seed: 5 })
  const zip = await buildArchive({
    [ONLINE_TEXT]: HTML_LINK,
    'Ada King_4_assignsubmission_file/work.zip': await buildArchive({ 'src/run.json': run, 'node_modules/a/b.js': '' }),
    'Ada King_9_assignsubmission_file/link.txt': LINK,
  })
  const { submissions } = await read(zip)
  expect(submissions.map(({ links }) => links.map(({ id }) => id))).toEqual([
    ['saga', 'leader-election'],
    ['leader-election'],
  ])
})

test('reads a later download that lies beside the students’ folders', async () => {
  const late = await buildArchive({ 'Lou_5_assignsubmission_file/link.txt': LINK })
  const { submissions } = await read(await buildArchive({ [ONLINE_TEXT]: HTML_LINK, 'late.zip': late }))
  expect(submissions).toMatchObject([{ name: 'Ada King' }, { name: 'Lou', links: findLinks(LINK) }])
})

test('takes the names from the folders and files of any other archive, with a warning', async () => {
  expect(await read(await buildArchive({ 'class/Ada King/a.txt': LINK, 'class/Bob Kahn.txt': LINK }))).toMatchObject({
    submissions: [{ name: 'Ada King' }, { name: 'Bob Kahn' }],
    warnings: [{ en: expect.stringContaining('Check the names') }],
  })
})

describe('limits', async () => {
  test.each([
    ['too large', 'big.txt', new Uint8Array(6_000_000)],
    ['an archive that unpacks to too much', 'work.zip', await buildArchive({ 'a.txt': new Uint8Array(6_000_000) })],
    [
      'an archive of too many files',
      'work.zip',
      await buildArchive(Object.fromEntries([...Array(201).keys()].map((n) => [`${n}.js`, '']))),
    ],
    ['nested too deeply', 'a.html', Buffer.from('<div>'.repeat(900_000))],
    ['a damaged archive', 'work.zip', (await buildArchive({ 'a.txt': LINK })).slice(0, 50)],
  ])('an attachment that is %s is flagged, and the other students are read', async (_, name, bytes) => {
    const zip = await buildArchive({ [ONLINE_TEXT]: HTML_LINK, [`Bob Kahn_5_assignsubmission_file/${name}`]: bytes })
    expect((await read(zip)).submissions).toMatchObject([
      { links: { length: 1 } },
      { doubts: [{ why: { en: expect.stringMatching(`“${name}.*” was not read`) } }] },
    ])
  })

  test('the PDF files in the students’ own archives do not count towards the limit of the class', async () => {
    const work = await buildArchive({ 'link.txt': LINK, 'report.pdf': new Uint8Array(8_000_000) }, 'store')
    const files = [...Array(14).keys()].map((number) => [`Ada_${number}_assignsubmission_file/work.zip`, work])
    const { submissions } = await read(await buildArchive(Object.fromEntries(files), 'store'))
    expect(submissions.map(({ links }) => links.length)).toEqual(files.map(() => 1))
  })

  test('a student’s excess is left unread, largest file first', async () => {
    const large = [...Array(30).keys()].map((number) => [
      `Ada_1_assignsubmission_file/${number}.txt`,
      new Uint8Array(1_000_000),
    ])
    const zip = await buildArchive({ ...Object.fromEntries(large), 'Ada_1_assignsubmission_file/z.txt': LINK }, 'store')
    const { folder } = await toClassSource([toInputFile('class.zip', zip)])
    expect(folder?.files.flatMap(({ bytes }) => bytes?.length ?? [])).toEqual([
      ...Array(4).fill(1_000_000),
      LINK.length,
    ])
  })

  test.each([
    ['stored', 'store', (zip: Buffer) => zip.indexOf('n1')],
    ['compressed', 'deflate', (zip: Buffer) => zip.indexOf('link.txt') + 40],
    ['larger than it says', 'deflate', (zip: Buffer) => zip.indexOf('PK\x01\x02') + 24],
  ] as const)('a damaged file that is %s is reported, and the other students are read', async (_, method, findByte) => {
    const files = { 'Bob Kahn_5_assignsubmission_file/link.txt': LINK, [ONLINE_TEXT]: HTML_LINK }
    const zip = Buffer.from(await buildArchive(files, method))
    const offset = findByte(zip)
    zip.writeUInt8(zip.readUInt8(offset) - 1, offset)
    expect((await read(zip)).submissions).toMatchObject([
      { links: { length: 1 }, doubts: [] },
      { links: [], doubts: [{ why: { en: expect.stringContaining('it is damaged') } }] },
    ])
  })

  test.each([
    ['class.csv', 50_000_001, 'Name,Link', '“class.csv” is too large: the limit for such a file is 50 MB'],
    ['class.zip', 2_000_000_001, 'PK\x03\x04', '“class.zip” is too large: the limit for such a file is 2,000 MB'],
  ])('%s is refused by its size', async (name, size, start, message) => {
    // The pieces share their memory.
    const padding = new Blob(Array(2001).fill(new Blob([new Uint8Array(1_000_000)])))
    await expect(toClassSource([new File([start, padding.slice(start.length, size)], name)])).rejects.toThrow(message)
  })

  test('a class whose texts are too large together is refused, with the limit', async () => {
    const entries = [...Array(61).keys()].map((number) => ({
      path: `${number}/a.txt`,
      size: 5_000_000,
      read: async () => {},
    }))
    await expect(loadFolder('class', entries)).rejects.toThrow('“class” exceed 300 MB')
  })

  test.each([
    ['is cut short', (await buildArchive({ [ONLINE_TEXT]: LINK })).slice(0, -30), 'damaged or incomplete'],
    ['is empty', await buildArchive({}), 'no text or program'],
    ['holds a table', await buildArchive({ 'Responses.csv': `Name,Link\nAda,${LINK}` }), 'extract it first'],
    [
      'is a Word document',
      await buildArchive({ '[Content_Types].xml': '', 'word/document.xml': LINK }),
      'not a list of links',
    ],
  ])('an archive that %s is refused with the cause', async (_, zip, message) => {
    await expect(read(zip)).rejects.toThrow(message)
  })
})

describe('with the grading worksheet', () => {
  const worksheet = (...rows: string[]) =>
    ['Identifier,Full name,Group,Grade,Online text,Last modified (grade)', ...rows].join('\n')

  test('a group’s folder goes to its members, and not to the participant with the same number', async () => {
    const zip = await buildArchive({ 'Team B_1_assignsubmission_file/link.txt': LINK })
    const rows = [
      'Participant 1,Ada King,Team A,,,-',
      'Participant 2,Bob Kahn,Team B,,,-',
      'Participant 3,Cy Young,Team B,,,-',
    ]
    const { submissions } = await read(zip, worksheet(...rows))
    expect(submissions.map(({ links }) => links.length)).toEqual([0, 1, 1])
  })

  test('anonymous submissions are matched by number', async () => {
    const zip = await buildArchive({ 'Participant_2_assignsubmission_file/link.txt': LINK })
    const { submissions } = await read(
      zip,
      'Identifier,Grade,Last modified (grade)\nParticipant 1,,-\nParticipant 2,,-',
    )
    expect(submissions.map(({ links }) => links.length)).toEqual([0, 1])
  })

  test('differences between the two downloads are reported', async () => {
    const zip = await buildArchive({ [ONLINE_TEXT]: HTML_LINK, 'Cy Young_6_assignsubmission_file/link.txt': LINK })
    const rows = [`Participant 4,Ada King,,,${LINK.replace('n1', 'n2')},-`, `Participant 5,Bob Kahn,,,${LINK},-`]
    expect(await read(zip, worksheet(...rows))).toMatchObject({
      submissions: [
        { doubts: [{ when: 'always', why: { en: expect.stringContaining('may have changed') } }] },
        { doubts: [{ why: { en: expect.stringContaining('no folder') } }] },
        { row: 4, name: 'Cy Young' },
      ],
      warnings: [{ en: expect.stringContaining('cannot be uploaded: Cy Young') }],
    })
  })
})
