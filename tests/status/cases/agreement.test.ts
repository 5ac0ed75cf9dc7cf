// What a student reads when the patterns that reach agreement are slowed down, lose a disk or get a node back.
import { expect, test } from 'vitest'
import { createObserver } from '../../../src/impact/observer.ts'
import { defaultRun, situationRun, yourTurnOf } from '../../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { parseLines } from '../../recovery/repairedRuns.ts'

interface Setup {
  readonly variant: string
  readonly parameters?: Settings
}

/** Plays “Your turn”, or else the defaults of a variant, and returns each status from the first line on. */
async function play(id: string, lines: readonly string[], seconds: number, setup?: Setup): Promise<string[]> {
  const pattern = await loadPattern(id)
  const yourTurn = pattern && yourTurnOf(pattern)
  if (!pattern || !yourTurn) throw new Error(`${id} has no “Your turn”.`)
  const base = setup ? { ...defaultRun(pattern, setup.variant), ...setup } : situationRun(pattern, yourTurn)
  const run = { ...base, until: seconds * US_PER_S, interventions: parseLines(lines) }
  const { history } = createObserver(run, pattern)(run, run.until)
  return history.changes.map(history.resolve).map(({ kind, level, says }) => `${kind ?? level}: ${says.en}`)
}

const lastOf = async (...args: Parameters<typeof play>) => (await play(...args)).at(-1)
const wipe = (node: string, at = 5) => [
  `crash ${node} at ${at}s`,
  `disk lose ${node} at ${at}s`,
  `restart ${node} at ${at + 1}s`,
]

test('without Pre-Vote, the server that returns is named as deposing the leader', async () => {
  const lines = ['crash s3 at 2s', 'restart s3 at 4s', 'cut s1->s3 from 4s to 6s']
  const playWith = (preVote: boolean) =>
    play('consensus', lines, 12, { variant: 'raft', parameters: { nodes: 3, preVote } })
  const deposal = expect.stringMatching(/^degraded: s3 is back with a higher term, so s1 steps down/)
  expect(await playWith(false)).toContainEqual(deposal)
  expect(await playWith(true)).not.toContainEqual(deposal)
})

test.each([
  [['partition n5 | n1,n2,n3,n4,client at 4s', 'heal at 7s'], true],
  [['partition n4,n5 | n1,n2,n3,client at 4s', 'heal at 7s'], true],
  // The leader has no majority either, but n5 was away all the same.
  [['crash n3 at 3s', 'crash n4 at 3s', 'partition n5 | n1,n2,client at 4s', 'heal at 7s'], true],
  // n5 has its votes by 5 s, and is still asking for them at 4.9 s.
  [['partition n1 | n2,n3,n4,n5,client at 4s', 'heal at 5s'], false],
  [['partition n1 | n2,n3,n4,n5,client at 4s', 'heal at 4.9s'], false],
  [['cut n1->* from 4s to 5s'], false],
  [['cut n1->n5 from 2s to 2.6s', 'pause n1 from 4s to 5s'], false],
])('a node is said to be back only if it had left the majority: %j', async (lines, isBack) => {
  const statuses = await play('leader-election', lines, 9)
  expect(statuses.some((status) => status.includes('is back with a higher term'))).toBe(isBack)
})

test('a slow follower does no harm until the majority needs it', async () => {
  const slow = 'delay +400ms on s3->* from 3s'
  expect(await lastOf('consensus', [slow], 10)).toMatch(
    /^working: s3 sends everything 400\sms late, but .*fastest 3 of 5/,
  )
  expect(await lastOf('consensus', [slow, 'crash s4 at 3s', 'crash s5 at 3s'], 10)).toMatch(
    /^degraded: 2 of 5 servers are down, and s3 is slow\. Requests take about/,
  )
})

test.each([
  ['consensus', 's2'],
  ['leader-election', 'n2'],
])('in %s, a wiped follower copies the log again', async (id, node) => {
  const statuses = await play(id, wipe(node), 10)
  expect(statuses).toContainEqual(expect.stringMatching(/^behind: \w2 lost its log, and has copied 0 of \d+ entries/))
  expect(statuses.at(-1)).toMatch(/^working: The disk on \w2 was wiped, but \w2 has copied the log back/)
})

test('a cluster that loses every disk has lost committed entries', async () => {
  const lines = ['s1', 's2', 's3', 's4', 's5'].flatMap((node) => wipe(node))
  expect(await lastOf('consensus', lines, 14)).toMatch(/^some-failed: At least one committed entry was lost\./)
})

test('the bully that restarts takes over', async () => {
  const statuses = await play('leader-election', ['crash n5 at 2s', 'restart n5 at 4s'], 5, { variant: 'bully' })
  expect(statuses).toContainEqual(expect.stringContaining('n5 is back and outranks n4'))
})

test('a wiped acceptor has no value until it votes again', async () => {
  const statuses = await play('paxos', wipe('a1', 4.6), 10)
  expect(statuses).toContainEqual(expect.stringMatching(/^behind: Acceptor 1 has forgotten that it accepted/))
  expect(statuses.at(-1)).toMatch(/^working: .*has since voted in another ballot/)
})

test('two-phase commit counts the transfers that a very slow client gives up', async () => {
  expect(await lastOf('two-phase-commit', ['delay +2s on client->* from 3s'], 20)).toMatch(
    /^stopped: The client sends everything 2\ss late\. The last \d+ requests failed\./,
  )
})

test('a bank that loses its disk has lost its transfers', async () => {
  expect(await lastOf('two-phase-commit', wipe('p1'), 12)).toMatch(
    /^some-failed: Bank A lost its transfers with its disk/,
  )
})

test('a bank that is cut off while in doubt does not read as a partial commit', async () => {
  const statuses = await play(
    'two-phase-commit',
    ['ask client transfer from=a to=c at 1s', 'cut coordinator--p3 from 1.05s'],
    3,
    {
      variant: 'presumed-nothing',
      parameters: { requestRate: 0, jitter: 0 },
    },
  )
  expect(statuses.at(-1)).toMatch(/^partly-down: Bank C is cut off, so its new transfers abort\. Bank C voted yes/)
})

test('two-phase locking has stopped once every transfer needs a missing site, or a lock that waits for it', async () => {
  const lines = ['partition b | ann,ben,cleo,a,c at 5.8s']
  expect(await lastOf('two-phase-locking', lines, 7.9, { variant: 'waitDie' })).toMatch(/^stopped: Site B is cut off/)
})

test('a write whose reply is lost still commits', async () => {
  expect(await lastOf('commit-timestamps', ['cut b->ben from 6.1s'], 8, { variant: 'wallClock' })).toBe(
    'partly-down: Shard B still commits the writes of Ben, but its replies are lost, so Ben never learns it.',
  )
})

test('late orders are counted from the decisions', async () => {
  expect(await lastOf('byzantine-agreement', ['delay +400ms on g1->* from 3s'], 9)).toMatch(
    /^stopped: .*Every loyal general decided wrongly on the last 5 orders/,
  )
})

test('with a server down, harmless duplicates get their reason', async () => {
  expect(await lastOf('consensus', ['crash s5 at 2s', 'duplicate 50% on s2--* from 5s'], 8)).toBe(
    'working: The links of s2 duplicate messages, but a follower ignores an entry that it already has. s5 is down.',
  )
})

test.each([
  ['raft', 'crash n2 at 2s'],
  ['raft', 'delay +100ms on n2->* from 2s'],
  ['bully', 'crash n2 at 2s'],
  ['ring', 'crash n2 at 2s'],
])('in %s, “%s” does not hide that writes are accepted twice', async (variant, fault) => {
  expect(await lastOf('leader-election', [fault, 'duplicate 50% on client--* from 5s'], 8, { variant })).toMatch(
    /^degraded: .* accepts some writes twice/,
  )
})

test('a leader with a majority in its term is not called missing while a slow server keeps deposing it', async () => {
  const setup = { variant: 'raft', parameters: { nodes: 3 } }
  const statuses = await play('leader-election', ['delay +400ms on n3--* from 2s'], 20, setup)
  expect(statuses.at(-1)).toMatch(/The links of n3 add 400\sms\. A leader is elected and deposed again and again\./)
  expect(statuses).toContainEqual(expect.stringMatching(/n\d still leads, but n3 has a higher term\./))
})
