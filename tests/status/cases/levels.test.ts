// The level agrees with the requests, under a fault that lasts and under a setting that cannot work.
// @module-tag long
import { expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { why } from '../../../src/api/why.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import { reportImpact } from '../../../src/impact/whyReport.ts'
import type { Pattern, Situation } from '../../../src/pattern-api/definePattern.ts'
import { yourTurnOf } from '../../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'

/** Returns the levels from `seconds` on, and the status at the end. */
async function play(description: RunDescription, seconds = 0) {
  const { run, pattern } = await readInput(description)
  const { history } = createObserver(run, pattern)(run, run.until)
  const changes = history.changes.slice(history.changes.findLastIndex(({ t }) => t <= seconds * US_PER_S))
  const status = history.statusAt(run.until)
  return { levels: [...new Set(changes.map(({ level }) => level))], end: `${status?.level}: ${status?.says.en}` }
}

async function yourTurn(id: string, changes: Settings, interventions: string[]): Promise<RunDescription> {
  const { variant, seed, parameters } = yourTurnOf((await loadPattern(id)) as Pattern) as Situation
  return { pattern: id, variant, seed, parameters: { ...parameters, ...changes }, interventions, until: '30s' }
}

const CASES: readonly (readonly [RunDescription, RegExp])[] = [
  [
    { pattern: 'circuit-breaker', variant: 'rate', until: '7.9s', interventions: ['drop 30% on breaker--* from 4s'] },
    /^degraded: .* 19 of the last 20 requests failed\./,
  ],
  [{ pattern: 'timeout', variant: 'fixed', until: '6.5s', interventions: ['drop 20% on * from 3.5s'] }, /^degraded: /],
  [
    { pattern: 'coordination-service', until: '60s', interventions: ['delay +2s on c1->* from 2s'] },
    /^stopped: Client A keeps reconnecting, .* so its znode blocks the queue\.$/,
  ],
  [
    {
      pattern: 'message-queue',
      parameters: { requeueAtOnce: true, serviceTime: 100 },
      interventions: ['c1', 'c2', 'c3'].map((worker) => `fail 100% at ${worker} from 3s`),
    },
    /^degraded: The workers all fail on every message, so nothing is processed\./,
  ],
  [
    {
      pattern: 'byzantine-agreement',
      variant: 'pbft',
      until: '7s',
      interventions: ['cut g4->g2 from 3.8s', 'crash g3 at 4.9s'],
    },
    /^stopped: General 3 is down and General 4 cannot reach General 2, /,
  ],
  [
    { pattern: 'consensus', interventions: ['delay +200ms on * from 2s'] },
    /^stopped: All links add 200 ms\. There is no leader, as a round trip outlasts the election timeout\./,
  ],
  [{ pattern: 'consensus', parameters: { latency: 200 }, until: '15s' }, /^stopped: .*election timeout/],
  ...[2.2, 3.1].map((at): [RunDescription, RegExp] => [
    {
      pattern: 'write-ahead-log',
      until: '6s',
      interventions: [`disk lose store at ${at}s`, `crash store at ${at}s`, 'restart store at 4s'],
    },
    /^stopped: Wiping the disk left a gap, /,
  ]),
]

test.each(CASES)('%j ends on %s', async (description, expected) => {
  expect((await play(description)).end).toMatch(expected)
})

test('a slow bank leaves two-phase commit degraded throughout, and not down', async () => {
  const description = { pattern: 'two-phase-commit', until: '60s', interventions: ['delay +400ms on p1->* from 2s'] }
  const { run, pattern } = await readInput(description)
  const impact = await reportImpact(run, pattern)
  expect(impact?.changes.map(({ level }) => level)).toEqual([null, 'degraded'])
  expect(impact?.kind).not.toBe('down')
})

test('a degraded system is not called down, even if its run ends between two successes', async () => {
  const { impact } = await why({ pattern: 'idempotence', until: '30s', interventions: ['delay +400ms on * from 2s'] })
  expect(impact).toMatchObject({ kind: 'interrupted', status: { level: 'degraded' } })
})

test('sagas that pile up have a level', async () => {
  const interventions = ['slow payment x40 from 2s']
  const { levels } = await play({ pattern: 'saga', parameters: { readShare: 0 }, until: '20s', interventions }, 3)
  expect(levels).toEqual(['degraded'])
})

test('`degraded` ends once the backlog of a repair has gone', async () => {
  const interventions = ['slow n1 x2 from 3.3s', 'partition n4 | n1,n2,n3,n5 at 5.2s', 'heal at 7.8s']
  const { levels, end } = await play(
    { pattern: 'mutual-exclusion', variant: 'lamport', until: '30s', interventions },
    9.5,
  )
  expect(levels).toEqual([null])
  expect(end).toContain('The last 10 requests succeeded.')
})

test.each([
  ['retry', 'service'],
  ['scatter-gather', 'w1'],
  ['saga', 'order'],
  ['two-phase-locking', 'a'],
  ['byzantine-agreement', 'g1'],
])('%s stays degraded while the links of %s lose messages', async (id, node) => {
  const { levels } = await play(await yourTurn(id, {}, [`drop 30% on ${node}--* from 3s`]), 8)
  expect(levels).toEqual(['degraded'])
})

test.each([
  ['timeout', { serverTimeout: 10 }, /^stopped: /],
  ['quorum-store', { requestTimeout: 50 }, /^stopped: /],
  ['cqrs', { serviceTime: 5000 }, /^(degraded|stopped): /],
  ['rate-limiter', { requestRate: 100 }, /^working: /],
])('without faults, %s with %j ends on %s', async (id, changes, expected) => {
  expect((await play(await yourTurn(id, changes, []))).end).toMatch(expected)
})

test('a warning is the cause of a stop, for which no fault is blamed', async () => {
  const description = await yourTurn('two-phase-commit', { voteTimeout: 100 }, [])
  const { status, impact } = await why(description)
  expect(impact).toBeNull()
  expect(status.level).toBe('stopped')
  expect(status.says.en).toMatch(/^A vote takes about \d+ ms to arrive, .* The last 20 requests failed\.$/)
  const withFault = await why({ ...description, interventions: ['skew p1 +1s at 2s'] })
  expect(withFault).toMatchObject({ status: { level: 'stopped' }, impact: { kind: expect.not.stringMatching(/down/) } })
})
