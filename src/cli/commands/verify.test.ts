// @module-tag long
import { expect, test } from 'vitest'
import { BUDGET } from '../../marking/marks.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { formerDefaults } from '../../pattern-api/settings.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { registry } from '../../patterns/registry.ts'
import { ENGINE } from '../../sim/run.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const ASSIGNED = 'leader-election/two-leaders'
const CHALLENGE_LINK = 'https://example.edu/#/leader-election?challenge=two-leaders'
const PARTITION = 'do=partition+n1,n2+%7C+n3,n4,n5+at+1s'
const attemptLink = (query: string, engine = ENGINE) => `${CHALLENGE_LINK}&engine=${engine}&${query}&end`
const SOLUTION = attemptLink(PARTITION)
const OTHER_CHALLENGE = '#/leader-election?challenge=tenth-term&do=cut+n5--*+from+0s+to+3s&end'
const OWN_WRITE = 'leader-follower/miss-your-own-write'
const NEVER_TOLD = 'saga/committed-never-told'
const TWO_FAULTS = 'scatter-gather/beat-the-hedge'

function linkTo(item: string, ...lines: readonly string[]): string {
  const query = lines.map((line) => `do=${encodeURIComponent(line)}`).join('&')
  return `#/${item.replace('/', '?challenge=')}&engine=${ENGINE}&${query}&end`
}

async function verifyAsJson(file: string | Uint8Array, options = `--challenge ${ASSIGNED}`): Promise<VerifyReport> {
  return JSON.parse((await runCommand(`verify links.txt --json ${options}`.trim(), { 'links.txt': file })).out)
}

test.each([
  ['unsolved', 'with no attempt in it', CHALLENGE_LINK],
  ['unsolved', 'the goal is not reached', attemptLink('do=cut+n1--n2+from+1s&until=60min')],
  ['unsolved', 'forbids this fault', attemptLink('do=crash+n5+at+1s')],
  ['altered', 'requires seed', attemptLink(`${PARTITION}&seed=123`)],
  ['altered', 'nodes=5', attemptLink('do=cut+n1--*+from+1s&nodes=3')],
  ['altered', 'does not match this link', `${SOLUTION} 0123456789abcdef`],
  ['foreign', 'does not contain a Faultline run', 'https://example.org/my-homework.pdf'],
  ['foreign', 'no pattern “inbox”', 'https://example.org/#/inbox'],
  ['foreign', 'run of saga', '#/saga?seed=3'],
  ['foreign', 'tenth-term, which was not assigned', OTHER_CHALLENGE],
  ['old', 'engine 2', attemptLink('gone=1', '2')],
  ['cut', 'end of the link is missing', SOLUTION.slice(0, -4)],
  ['cut', 'end of the link is missing', '#/leader-election?z=q1ZKzUvPzEtV'],
  ['unreadable', 'n9', attemptLink('do=crash+n9+at+1s')],
  ['missing', 'No link', ''],
])('reports the status %s with the reason "%s"', async (status, message, link) => {
  const { students } = await verifyAsJson(`Ada ${link}`)
  expect(students).toMatchObject([
    { name: 'Ada', solved: [], links: [{ status, why: { en: expect.stringContaining(message) } }] },
  ])
})

test('a solution counts if its trace hash matches, and a link from an older engine counts if it still solves the challenge', async () => {
  const { traceHash } = JSON.parse((await runCommand(['run', SOLUTION, '--json'])).out)
  const { students } = await verifyAsJson(`Ada ${SOLUTION} ${traceHash}\nBob ${attemptLink(PARTITION, '2')}`)
  expect(students).toMatchObject([
    { solved: [ASSIGNED], links: [{ status: 'solved' }] },
    { solved: [ASSIGNED], links: [{ status: 'old' }] },
  ])
})

test.each([
  ['', 2],
  ['--challenge leader-election', 2],
  [`--challenge ${CHALLENGE_LINK}`, 1],
])('when a student solved two challenges, the options “%s” give credit for %i of them', async (options, count) => {
  expect((await verifyAsJson(`Ada ${SOLUTION} ${OTHER_CHALLENGE}`, options)).students[0]?.solved).toHaveLength(count)
})

test('a run that exceeds the replay budget is stopped, and the next student’s link is still verified', async () => {
  const overBudget = OTHER_CHALLENGE.replace('&end', '&until=60min&end')
  const { students } = await verifyAsJson(`Ada ${overBudget} 0123456789abcdef\nBob ${SOLUTION}`, '')
  expect(students.map(({ links }) => links[0]?.status)).toEqual(['too-long', 'solved'])
})

test('the other rows are printed before an expensive link is replayed in full', async () => {
  const expensive = OTHER_CHALLENGE.replace('&end', '&until=4min&end')
  const { traceHash, events } = JSON.parse((await runCommand(['run', expensive, '--json'])).out)
  expect(events).toBeGreaterThan(BUDGET.short)
  const { out, err } = await runCommand('verify a.txt', { 'a.txt': `Ada ${expensive} ${traceHash}\nBob ${SOLUTION}` })
  expect(out).toMatch(/^ +2 +Bob +solved .*\n +1 +Ada +solved .*\n\nRows read: 2/)
  expect(err).toContain('longer runs in row 1.')
})

test('the number of a row to mark by hand cannot be taken for a count', async () => {
  const cutShort = SOLUTION.replace('&end', '')
  const { out } = await runCommand('verify a.txt', { 'a.txt': `Bob ${SOLUTION}\nAda ${cutShort}` })
  expect(out).toContain('Mark row 2 by hand')
})

test('a link from engine 3 is judged without checking its trace hash', async () => {
  const good = attemptLink(PARTITION, '3')
  const bad = attemptLink('do=cut+n1--n2+from+1s', '3')
  const file = `Ada ${good} 0123456789abcdef\nBob ${bad} 0123456789abcdef`
  expect((await runCommand('verify a.txt', { 'a.txt': file })).out).toMatch(
    /Ada +solved \(other engine\).*\n.*Bob +not solved \(other engine\)/,
  )
  const { students } = await verifyAsJson(file)
  expect(students).toMatchObject([
    { solved: [ASSIGNED], links: [{ status: 'old', why: { en: expect.stringContaining('so it counts') } }] },
    { solved: [], links: [{ status: 'old', why: { en: expect.stringContaining('the goal is not reached') } }] },
  ])
})

test('a link is reported with the student’s faults and, if it fails, with the status that they led to', async () => {
  const file = `Ada ${SOLUTION}\nBob ${attemptLink('do=cut+n1--n2+from+1s')}\nCleo ${CHALLENGE_LINK}`
  const { students } = await verifyAsJson(file)
  expect(students.map(({ links }) => links[0]?.attempt?.en)).toEqual([
    expect.stringMatching(/^Faults: partition .* at 1\ss\.$/),
    expect.stringMatching(/^Faults: link n1 . n2 cut from 1\ss\. Final status \(working\): .*n5/),
    undefined,
  ])
  expect((await runCommand('verify a.txt', { 'a.txt': file })).out).toMatch(/Bob +Faults: link n1/)
})

test('parameter defaults from an earlier engine do not count as changes to the setup of a challenge', async () => {
  const links = (await Promise.all(registry.map(({ id }) => loadPattern(id)))).flatMap((pattern) =>
    (pattern?.challenges ?? []).flatMap(({ id, setup: { variant, parameters = {} } }) => {
      const formerDefaultIds = Object.keys(formerDefaults(pattern as Pattern, { engine: '1', variant }))
      return formerDefaultIds.some((parameter) => !(parameter in parameters))
        ? [`#/${pattern?.card.id}?engine=1&challenge=${id}`]
        : []
    }),
  )
  const { students } = await verifyAsJson(links.join('\n'), '')
  expect(new Set(students.map(({ links }) => links[0]?.replayStatus))).toEqual(new Set(['unsolved']))
})

test('an upper-cased link counts if its case can be restored, and is reported as unreadable otherwise', async () => {
  const { link: restorable } = JSON.parse(
    (
      await runCommand([
        'run',
        `#/two-phase-commit?challenge=block-them-all`,
        '--do',
        'crash coordinator at 700ms',
        '--json',
      ])
    ).out,
  )
  expect(restorable).toMatch(/[a-z][A-Z]/)
  const { students } = await verifyAsJson(
    `Ada ${restorable}\nBob #/leader-election?z=q1ZKzUvPzEtV&end`.toUpperCase(),
    '',
  )
  expect(students).toMatchObject([
    { solved: ['two-phase-commit/block-them-all'] },
    { solved: [], links: [{ status: 'unreadable', why: { en: expect.stringContaining('capital letters') } }] },
  ])
})

test('the output names the columns that were read, and the JSON report includes the warnings', async () => {
  const files = { 'a.csv': `Team name,Link,Feedback\nTeam A,,${SOLUTION}\nTeam B,${SOLUTION},` }
  const { out, err } = await runCommand('verify a.csv', files)
  expect(out).toContain('Name columns: A “Team name”\nLink columns: B “Link”\nLinks not counted: C “Feedback”\n')
  expect(err).toContain('Warning: The names appear to be in A “Team name”.')
  expect(JSON.parse((await runCommand('verify a.csv --name A --link Feedback --json', files)).out)).toMatchObject({
    students: [{ solved: [ASSIGNED] }, { solved: [] }],
    headingRow: 1,
    columns: {
      names: [{ index: 0, letter: 'A', heading: 'Team name' }],
      links: [{ letter: 'C' }],
      ignored: [{ letter: 'B' }],
    },
    warnings: [],
  })
  expect((await verifyAsJson(files['a.csv'])).warnings).toContainEqual({
    en: expect.stringContaining('“Team name”'),
    fr: expect.stringContaining('Team name'),
  })
})

test('detects identical solutions that are written differently, but does not flag two rows from the same student', async () => {
  const item = 'leader-follower/semi-sync-gives-up'
  const original = linkTo(item, 'partition leader | f1,f2 at 1s', 'crash leader at 5s')
  const disguised = linkTo(item, 'crash leader at 5000ms', 'partition leader | f1,f2 at 1000ms').replace(
    '&end',
    '&until=19s&at=2s&end',
  )
  const different = original.replace('5s', '5100ms')
  const rows = `Ada ${original}\nBob ${different}\nEve ${disguised}\nBob ${different}`
  const { students, identical } = await verifyAsJson(rows, `--challenge ${item}`)
  expect(students.map(({ solved }) => solved)).toEqual(Array(4).fill([item]))
  expect(identical).toEqual([{ challenge: item, rows: [1, 3] }])
})

test.each([
  ['a task', 'message-queue/charge-once', '#/message-queue?challenge=charge-once&extendLease=on&end'],
  ['one fault from the start', ASSIGNED, attemptLink(PARTITION.replace('1s', '0s'))],
  ['one fault during the run', ASSIGNED, SOLUTION],
  [
    'one fault that ends by itself',
    OWN_WRITE,
    linkTo(
      OWN_WRITE,
      'ask client put x=1 at 1s',
      'ask client get key=x by=f1 at 2s',
      'delay +2s on leader--f1 from 0s to 2s',
    ),
  ],
  [
    'one fault and its repair',
    NEVER_TOLD,
    linkTo(NEVER_TOLD, 'ask client product at 1s', 'crash product at 1090ms', 'restart product at 2s'),
  ],
  [
    'several faults from the start',
    TWO_FAULTS,
    linkTo(TWO_FAULTS, 'ask client request at 1s', 'crash w1 at 0s', 'crash w5 at 0s'),
  ],
])('does not flag the answers that honest students share, to %s', async (_, item, link) => {
  const { students, identical } = await verifyAsJson(`Ada ${link}\nBob ${link}`, `--challenge ${item}`)
  expect(students.map(({ solved }) => solved)).toEqual([[item], [item]])
  expect(identical).toEqual([])
})

test('writes a short table of names and points, with the same protections', async () => {
  const rows = [`=1+1;1;${SOLUTION}`, 'Zoé Roy;2;', `Zoé Roy;3;${SOLUTION.slice(0, -4)}`, `;4;${SOLUTION}`]
  const files = { 'a.csv': ['Nom;Numéro d’étudiant;Lien', ...rows].join('\n') }
  const command = `verify a.csv --challenge ${ASSIGNED} --points two-leaders=2,5 --missing-as-zero --marks notes.csv`
  expect((await runCommand(command, files, 'fr')).written).toEqual({
    'notes.csv': "\ufeffNom;Points (sur 2,5)\r\n'=1+1;2,5\r\nZoé Roy (2);0\r\nZoé Roy (3);\r\n4;2,5\r\n",
  })
})

test.each([
  ['UTF-8 with a byte order mark', Buffer.from('\ufeffNom;Lien\nZoé Lecœur;')],
  ['UTF-16', Buffer.from('\ufeffNom\tLien\nZoé Lecœur\t', 'utf16le')],
  ['Windows-1252', Buffer.from('Nom;Lien\nZo\xe9 Lec\x9cur;', 'latin1')],
])('decodes student names in a file encoded as %s', async (_, bytes) => {
  expect((await verifyAsJson(bytes)).students).toMatchObject([{ name: 'Zoé Lecœur' }])
})

test('escapes names for the terminal and for spreadsheets', async () => {
  const files = { 'a.csv': `Nom;Lien\n=1+1;${SOLUTION}\n"Bob;\u001b[2J";` }
  const { code, out, written } = await runCommand('verify a.csv --csv notes.csv', files, 'fr')
  expect(code).toBe(0)
  expect(out).toMatch(/2 +=1\+1 +résolu +leader-election\/two-leaders\n +3 +Bob;␛\[2J +aucun lien/)
  expect(written['notes.csv']?.split('\r\n')).toEqual([
    `\ufeffLigne;Nom;Identifiant;Résolus;${ASSIGNED};État;Solutions identiques;Remarques;Liens;Autres identifiants;Explication;Statut de remise;À vérifier`,
    expect.stringContaining("2;'=1+1;;1;1;résolu;;;#/leader-election?"),
    '3;"Bob;\ufffd[2J";;0;0;absent;;Aucun lien n’a été rendu.;;;;;',
    '',
  ])
})

test.each([
  ['verify', 'Give exactly one file'],
  ['verify none.txt', 'cannot be read'],
  ['verify empty.txt', 'contains no submissions'],
  ['verify a.xlsx', 'Export it as CSV'],
  ['verify a.txt --csv ./a.txt', 'would replace the input'],
  [`verify a.txt --challenge ${ASSIGNED} --marks a.txt`, 'an output file of its own'],
  ['verify a.txt --marks b.csv', 'depends on what you assigned'],
  ['verify a.txt --challenge leader-election/two-leader', 'two-leaders'],
])('rejects the command line “%s”', async (line, message) => {
  const files = { 'a.txt': SOLUTION, 'empty.txt': '\n', 'a.xlsx': 'PK\x03\x04\x14\0' }
  expect(await runCommand(line, files)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) })
})

test('on a terminal, each count of the progress line says what it counts', { tags: 'long' }, async () => {
  const programs = ['Ann', 'Bob', 'Cy'].map((name) => [`class/${name}/a.js`, `export default {} // ${name}`])
  const shown: string[] = []
  const progress = (text: string) => void shown.push(text)
  await runCommand('verify class --exercise token-bucket', Object.fromEntries(programs), 'en', undefined, { progress })
  expect(shown).toEqual([
    ...['1 / 3 links read', '2 / 3 links read', ''],
    ...['1 / 3 different programs checked', '2 / 3 different programs checked', ''],
  ])
})
