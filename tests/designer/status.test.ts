// The status of designs: its levels hold when the run plays on, and its sentences are pinned in statuses.md.
// @module-tag long
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readInput } from '../../src/api/simulate.ts'
import { why } from '../../src/api/why.ts'
import { designOfTemplate } from '../../src/designer/templates/template.ts'
import { TEMPLATES } from '../../src/designer/templates/templates.ts'
import { createObserver } from '../../src/impact/observer.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { parseLines } from '../recovery/repairedRuns.ts'
import { checkTrial, checkWording } from '../status/checkStatuses.ts'
import type { LevelCheck } from '../status/levelCheck.ts'
import { drawTrial } from '../status/randomRuns.ts'
import { createSentenceList } from '../status/sentenceList.ts'
import { sample, sampleSize } from '../tools/level.ts'

const EXAMPLES = new URL('../../examples/designs/', import.meta.url)
const DESIGNS = [
  ...TEMPLATES.map((template) => [template.id, designOfTemplate(template, 'en')] as const),
  ...readdirSync(EXAMPLES).map((file) => [file, JSON.parse(readFileSync(new URL(file, EXAMPLES), 'utf8'))] as const),
]

const CHECK: LevelCheck = {
  lossClaims: ['no-lost-write', 'no-lost-message'],
  exceptions: [
    {
      why: 'Calls that hang keep their workers, and soon leave none for the requests that could succeed.',
      applies: ({ end }) => Object.values(end.nodes).some(({ state }) => state === 'saturated'),
    },
  ],
}

const TRIAL_COUNT = 6

async function drawTrials(design: object, count: number) {
  const { run, pattern } = await readInput({ design })
  const draw = (_: unknown, index: number) => drawTrial(pattern, [], run.variant, 1, index, { design: run.design })
  return { pattern, trials: Array.from({ length: count }, draw) }
}

test.each(sample(DESIGNS, 3))('%s is working without faults', async (_, design) => {
  const { run, pattern } = await readInput({ design })
  const { changes } = checkWording(pattern, { ...run, until: 10 * US_PER_S }).history
  expect(changes.filter(({ level }) => level !== 'working')).toEqual([])
})

test.each(sample(DESIGNS, 3))('the levels of %s hold when the run plays on', async (_, design) => {
  const { pattern, trials } = await drawTrials(design, sampleSize(2, TRIAL_COUNT))
  expect(trials.flatMap((trial) => checkTrial(pattern, CHECK, trial).problems)).toEqual([])
})

test('the sentences are as pinned', { tags: 'exhaustive' }, async () => {
  const sentences = createSentenceList()
  for (const [, design] of DESIGNS) {
    const { pattern, trials } = await drawTrials(design, TRIAL_COUNT)
    for (const { run } of trials) sentences.add(checkWording(pattern, run).history)
  }
  await expect(sentences.format()).toMatchFileSnapshot('statuses.md')
})

function designWith(database: object) {
  return {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 5, routes: { write: 1 } },
      { id: 'api', kind: 'service', routes: { write: [{ call: 'db' }] } },
      { id: 'db', kind: 'database', ...database },
    ],
    connections: [
      { from: 'users', to: 'api', timeoutMs: 1000 },
      { from: 'api', to: 'db', timeoutMs: 500 },
    ],
  }
}

const FAILOVER = { detectMs: 3000, promoteMs: 1000 }
const LAGGING = { replicas: 2, lagMs: 50, failover: FAILOVER }

test.each([
  [LAGGING, ['crash db-1 at 11s'], 'degraded', 'A failover starts after 3'],
  [LAGGING, ['crash db-1 at 2s'], 'working', 'db-1 is down, but'],
  [LAGGING, ['crash db-2 at 1s', 'crash db-1 at 6s'], 'stopped', 'No standby is left to promote.'],
  [
    LAGGING,
    ['crash db-2 at 1s', 'crash db-1 at 6s', 'restart db-2 at 7s'],
    'stopped',
    'db-2 fell behind, and is not promoted.',
  ],
  [LAGGING, ['crash control-plane at 2s'], 'stopped', 'db-1 cannot renew its lease'],
  [LAGGING, ['cut api->db-1 from 2s'], 'stopped', 'so there is no failover.'],
  [
    { replicas: 3, failover: { ...FAILOVER, anyStandby: true } },
    ['crash db-3 at 1s', 'crash db-1 at 6s'],
    'stopped',
    'db-3 may hold a write that db-2 lacks.',
  ],
  [{ ...LAGGING, lagMs: 2000 }, ['crash db-1 at 3s'], 'degraded', 'acknowledged writes were lost.'],
  [{}, ['delay +200ms on db->* from 3s'], 'degraded', 'db sends everything 200 ms late. Requests take about'],
  [{ replicas: 2 }, ['crash db-1 at 2s'], 'stopped', 'Without failover'],
])('a database like %j, after %j, is %s: “%s”', async (database, lines, level, says) => {
  const design = designWith(database)
  const { run: healthy, pattern } = await readInput({ design })
  const run = { ...healthy, until: 12 * US_PER_S, interventions: parseLines(lines) }
  const status = createObserver(run, pattern)(run, run.until).history.statusAt(run.until)
  expect(status).toMatchObject({ level, says: { en: expect.stringContaining(says) } })
})

test.each([
  [LAGGING, ['crash db-2 at 1s', 'crash db-1 at 6s', 'restart db-2 at 7s'], 'db-2 fell behind, and is not promoted.'],
  [LAGGING, ['crash control-plane at 6s', 'crash db-1 at 6s'], 'there is no failover.'],
  [
    { replicas: 3, failover: { ...FAILOVER, anyStandby: true } },
    ['crash db-3 at 1s', 'crash db-1 at 6s'],
    'db-3 may hold a write that db-2 lacks.',
  ],
])('a missed objective of %j, after %j, is blamed on the failover: “%s”', async (database, interventions, says) => {
  const design = { ...designWith(database), objectives: [{ kind: 'success', maxOutageMs: 8000 }] }
  const { violations } = await why({ design, interventions, until: 25_000 })
  expect(violations[0]?.steps.at(-1)?.says.en).toContain(says)
})

test('behind a shared cache, the status speaks only of the reads that need the database that is down', async () => {
  const names = ['books', 'films']
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'cache', kind: 'cache' },
      ...names.flatMap((name) => [
        { id: `${name}-users`, kind: 'client', rate: 5, routes: { read: 1 } },
        { id: name, kind: 'service', routes: { read: [{ call: `${name}-db`, cache: 'cache' }] } },
        { id: `${name}-db`, kind: 'database' },
      ]),
    ],
    connections: names.flatMap((name) => [
      { from: `${name}-users`, to: name, timeoutMs: 1000 },
      { from: name, to: 'cache', timeoutMs: 100 },
      { from: name, to: `${name}-db`, timeoutMs: 500 },
    ]),
  }
  const { run, pattern } = await readInput({ design, interventions: ['crash books-db at 5s'], until: '8s' })
  expect(createObserver(run, pattern)(run, run.until).history.statusAt(run.until)?.says.en).toMatch(
    /^books-db is down\..* Reads that need that database succeed only from the cache\./,
  )
})

const CACHED_READS = { read: [{ call: 'db', cache: 'cache' }], write: [{ call: 'db' }] }
const WRITES_FAIL = 'is down, so “write” requests fail'

test.each([
  ['an expired cache', 2500, {}, 'stopped', `db ${WRITES_FAIL}, and “read” requests fail too.`],
  ['a cache that expires', 20_000, {}, 'degraded', `db ${WRITES_FAIL}, and some “read” requests fail too.`],
  ['a cache that lasts', 3_600_000, {}, 'degraded', `db ${WRITES_FAIL}.`],
  ['a standby', 1, { replicas: 2 }, 'degraded', `db-1 ${WRITES_FAIL}, and some “read” requests fail too.`],
])('with %s, the status names the reads once they fail like the writes', async (_, ttlMs, database, level, says) => {
  const { connections } = designWith({})
  const components = [
    { id: 'users', kind: 'client', rate: 20, keys: 20, routes: { read: 4, write: 1 } },
    { id: 'api', kind: 'service', routes: CACHED_READS },
    { id: 'cache', kind: 'cache', ttlMs, warm: true },
    { id: 'db', kind: 'database', ...database },
  ]
  const interventions = [`crash ${'replicas' in database ? 'db-1' : 'db'} at 2s`]
  const design = { faultlineDesign: 1, components, connections }
  const { run, pattern } = await readInput({ design, interventions, until: '9s' })
  const { history } = createObserver(run, pattern)(run, run.until)
  expect(history.statusAt(2.3 * US_PER_S)?.says.en).toContain(`${WRITES_FAIL}.`)
  expect(history.statusAt(run.until)).toMatchObject({ level, says: { en: expect.stringContaining(says) } })
})

const CUT = 'cut api--db from 5s to 7s'
const STUCK = /^stopped: A breaker of api waits for a lost trial call that has no timeout\. The last 20 requests failed/

test.each([
  [{}, [CUT], STUCK],
  [{}, ['cut db->api from 5s to 7s'], STUCK],
  [{}, ['pause db from 5s to 7s', 'crash db at 6.9s', 'restart db at 7s'], STUCK],
  [{ breaker: { openMs: 3000, perReplica: true } }, [CUT], STUCK],
  [{}, [], /^working/],
  [{}, ['pause db from 5s to 7s'], /^working/],
  [{}, ['kill db at 5s', 'restart db at 7s'], /^working/],
  [{}, [CUT, 'kill db at 6.9s', 'restart db at 7s'], STUCK],
  [{}, ['cut api->db from 5s to 7s', 'kill db at 6.9s', 'restart db at 7s'], /^working/],
  [{}, [CUT, 'crash api at 6.9s', 'restart api at 7s', 'fail 100% at db from 8s to 9s'], /^working/],
  [{ timeoutMs: 3000 }, [CUT], /^working/],
  [{ deadlineMs: 3000 }, [CUT], /^working/],
])('a breaker with %j, whose trial call meets %j, ends as %s', async (policies, lines, ending) => {
  const connections = [
    { from: 'users', to: 'api', timeoutMs: 1000 },
    { from: 'api', to: 'db', breaker: { trialCalls: 1, openMs: 3000 }, ...policies },
  ]
  const interventions = ['traffic x4 from 0s to 9s', 'fail 100% at db from 2s to 4s', ...lines]
  const { run, pattern } = await readInput({ design: { ...designWith({}), connections }, interventions, until: '20s' })
  const { history } = createObserver(run, pattern)(run, run.until)
  const statuses = history.changes.map(history.resolve).map(({ level, says }) => `${level}: ${says.en}`)
  expect(statuses.at(-1)).toMatch(ending)
  expect(statuses.join().includes('lost trial call')).toBe(ending === STUCK)
})

test.each([
  [
    { workers: 64 },
    { rateLimit: 10 },
    /^smtp can handle only 10 of 32 requests a second, and \d+ messages are waiting/,
  ],
  [{ workers: 2 }, {}, /^The workers have fallen behind, and \d+ messages are waiting/],
])('workers like %j, whose provider has %j, are blamed only if they are busy', async (mailer, smtp, says) => {
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'bots', kind: 'client', rate: 8 },
      { id: 'maps', kind: 'third-party', rateLimit: 10 },
      { id: 'users', kind: 'client', rate: 8, routes: { write: 1 } },
      { id: 'app', kind: 'service', routes: { write: [{ publish: 'jobs' }] } },
      { id: 'jobs', kind: 'queue', leaseMs: 1000, maxDeliveries: 3 },
      { id: 'mailer', kind: 'worker', steps: [{ call: 'smtp' }], ...mailer },
      { id: 'smtp', kind: 'third-party', timeMs: 100, ...smtp },
    ],
    connections: [
      { from: 'bots', to: 'maps', timeoutMs: 1000 },
      { from: 'users', to: 'app', timeoutMs: 1000 },
      { from: 'app', to: 'jobs', timeoutMs: 300 },
      { from: 'jobs', to: 'mailer' },
      { from: 'mailer', to: 'smtp', timeoutMs: 800 },
    ],
  }
  const { run, pattern } = await readInput({ design, interventions: ['traffic x4 from 5s'], until: '15s' })
  const { history } = createObserver(run, pattern)(run, run.until)
  const backlogs = history.changes.filter(({ level }) => level === 'degraded').map(history.resolve)
  const waits = backlogs.map((status) => status.says.en).filter((text) => text.includes('waiting'))
  expect(waits).not.toEqual([])
  for (const text of waits) expect(text).toMatch(says)
})
