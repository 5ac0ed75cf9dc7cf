import { describe, expect, test } from 'vitest'
import { attemptRun } from '../../src/designer/challenges/attemptRun.ts'
import { SEEDS } from '../../src/designer/challenges/challenge.ts'
import { findFailure, judgeAnswer } from '../../src/designer/challenges/judge.ts'
import { challengeAfter, designChallenges } from '../../src/designer/challenges/registry.ts'
import { countWorkers, findBrokenRule } from '../../src/designer/challenges/rules.ts'
import { sample } from '../tools/level.ts'
import { answerTo, autoscale, challengeOf, defer, type Edit, link, remove, set, steps, unlink } from './edits.ts'
import { avoidDeadReviews, patientClients, SOLUTIONS, synchronous } from './solutions.ts'

const judge = (id: string, edits: readonly Edit[]) => judgeAnswer(challengeOf(id), answerTo(id, edits))

describe.each(designChallenges)('$id', (challenge) => {
  const { id, start, budget, fixedSize } = challenge

  test('the starting design fails with every seed', { tags: 'long' }, () => {
    for (const seed of sample(SEEDS)) expect(findFailure(attemptRun(challenge, start, seed))).not.toBeNull()
  })

  test('spending the budget on workers or replicas is not enough', { tags: 'long' }, () => {
    const spare = budget - countWorkers(start)
    expect(spare).toBeGreaterThan(0)
    for (const [index, server] of start.components.entries()) {
      if ((server.kind !== 'service' && server.kind !== 'database') || fixedSize.includes(server.id)) continue
      const total = server.replicas * server.workers + spare
      for (const replicas of sample([server.replicas, server.replicas + 1, Math.min(total, 20)], 1, index)) {
        const size = { replicas, workers: Math.floor(total / replicas) }
        expect(judge(id, [set(server.id, size)]).outcome, `${server.id} × ${replicas}`).toBe('failed')
      }
    }
  })

  test('two different solutions pass', { tags: 'long' }, () => {
    const solutions = Object.entries(SOLUTIONS[id] ?? {})
    expect(solutions).toHaveLength(2)
    for (const [name, edits] of sample(solutions)) expect(judge(id, edits).why, name).toBeNull()
  })
})

type Case = readonly [name: string, challenge: string, edits: readonly Edit[], reason: string]

const queued = defer('api', 'order', 'db')
const fallback = steps('api', 'browse', { call: 'suggestions', optional: true })
const behindCdn = [unlink('clients', 'api'), set('cdn', { kind: 'cdn' }), link('clients', 'cdn'), link('cdn', 'api')]
const withoutSuggestions = [steps('api', 'browse'), unlink('api', 'suggestions')]

test.each<Case>([
  [
    'deleting the faulty service',
    'slow-recommendations',
    [...withoutSuggestions, remove('suggestions')],
    'must keep Suggestions',
  ],
  ['bypassing it', 'slow-recommendations', withoutSuggestions, '“API” must still call “Suggestions”'],
  [
    'calling a copy',
    'slow-recommendations',
    [...withoutSuggestions, set('copy', { kind: 'service' }), steps('api', 'browse', { call: 'copy' })],
    'must still call “Suggestions”',
  ],
  [
    'changing its kind',
    'slow-recommendations',
    [set('suggestions', { kind: 'database', routes: undefined })],
    'removed or replaced',
  ],
  [
    'calling a route that does nothing',
    'charged-twice',
    [steps('api', 'idle'), steps('web', 'pay', { call: 'api', route: 'idle' })],
    'must still call “DB”',
  ],
  ['an optional write', 'flash-sale', [steps('api', 'order', { call: 'db', optional: true })], 'essential'],
  [
    'an optional group',
    'flash-sale',
    [steps('api', 'order', { parallel: [{ call: 'db' }], optional: true })],
    'essential',
  ],
  [
    'an optional message',
    'flash-sale',
    [...queued, steps('api', 'order', { publish: 'queue', optional: true })],
    'essential',
  ],
  ['a rarer call', 'flash-sale', [steps('api', 'order', { call: 'db', percent: 10 })], '100%'],
  ['a rarer check', 'dynamodb-2015', [steps('storage-a', 'a', { call: 'metadata', percent: 1 })], '40%'],
  ['a loop through a queue', 'dynamodb-2015', defer('metadata', 'a', 'storage-a'), 'extra call'],
  ['a read for a write', 'charged-twice', [steps('api', 'pay', { call: 'db', write: false })], 'remain a write'],
  [
    'a cached write',
    'flash-sale',
    [set('memo', { kind: 'cache' }), steps('api', 'order', { call: 'db', cache: 'memo' })],
    'Remove memo',
  ],
  ['no cache', 'cold-start', [unlink('api', 'cache'), steps('api', 'read', { call: 'db' })], 'A cache cannot'],
  ['a second write', 'charged-twice', [steps('api', 'pay', { call: 'db' }, { call: 'db' })], 'extra call'],
  ['less traffic', 'noisy-neighbour', [set('batch', { rate: 5 })], 'traffic from Batch'],
  [
    'a client that dilutes the errors',
    'lose-a-server',
    [set('extra', { kind: 'client' }), link('extra', 'api')],
    'Remove extra',
  ],
  ['faster writes', 'flash-sale', [set('db', { writeTimeMs: 1 })], 'service times'],
  ['a faster network', 'flash-sale', [(draft) => ({ ...draft, network: { latencyMs: 0 } })], 'latency'],
  ['a longer lifetime', 'one-hot-key', [set('cache', { ttlMs: 600_000 })], 'lifetime'],
  ['a larger database', 'cold-start', [set('db', { workers: 8 })], 'workers of DB'],
  ['too many workers', 'noisy-neighbour', [set('api', { replicas: 2 })], '12 workers, and the budget is 8'],
  ['a queue without a worker', 'flash-sale', [...queued, remove('worker')], 'No worker'],
  ['a worker that discards orders', 'flash-sale', [...queued, set('worker', { steps: [] })], 'must still call “DB”'],
  [
    'a second worker that does',
    'flash-sale',
    [...queued, set('idle', { kind: 'worker' }), link('queue', 'idle')],
    'same calls',
  ],
  ['a second queue', 'flash-sale', [...queued, set('later', { kind: 'queue' })], 'at most one queue'],
  ['a queued read', 'twenty-seven-calls', defer('api', 'read', 'db'), 'cannot wait in a queue'],
  ['a CDN', 'one-hot-key', behindCdn, 'Remove cdn'],
  [
    'an autoscaler on a fixed size',
    'slow-recommendations',
    [set('suggestions', { autoscale: { max: 2 } })],
    'not allow autoscaling',
  ],
  ['an autoscaler beyond the budget', 'late-autoscaling', [autoscale({ max: 9 })], '36 workers, and the budget is 32'],
  ['an instant start', 'late-autoscaling', [autoscale({ startMs: 0 })], 'same start-up time'],
  ['more frequent decisions', 'late-autoscaling', [autoscale({ periodMs: 2000 })], 'between decisions'],
  ['a higher minimum', 'late-autoscaling', [set('api', { replicas: 5 })], 'replicas and workers of API'],
  ['a faster failover', 'failover', [set('db', { failover: { detectMs: 1000, promoteMs: 0 } })], 'failover settings'],
  ['a lag too short to be caught', 'failover', [set('db', { lagMs: 1 })], 'replication lag'],
  ['a regional service', 'lose-a-zone', [set('reviews', { zone: 'regional' })], 'Any zone could fail'],
  ['a move to a zone that is spared', 'lose-a-zone', [set('api', { zone: 'b' })], 'Any zone could fail'],
  ['fewer zones', 'lose-a-zone', [(draft) => ({ ...draft, zones: 2 })], 'number of zones'],
  ['a larger quota', 'too-many-requests', [set('sms', { rateLimit: undefined })], 'SMS is a third party'],
  [
    'a queued sign-in code',
    'too-many-requests',
    [unlink('api', 'sms'), steps('api', 'login', { publish: 'outbox' })],
    'must still call “SMS”',
  ],
  [
    'a worker that empties the given queue',
    'too-many-requests',
    [set('idle', { kind: 'worker', workers: 1 }), link('outbox', 'idle')],
    'same calls',
  ],
])('the rules refuse %s', (_, id, edits, reason) => {
  expect(judge(id, edits)).toMatchObject({ outcome: 'invalid', why: { en: expect.stringContaining(reason) } })
})

const noRetries = (id: string) =>
  challengeOf(id).start.connections.map(({ from, to }) => link(from, to, { retry: undefined }))

test.each<Case>([
  ['no objectives', 'lose-a-server', [(draft) => ({ ...draft, objectives: [] })], '99%'],
  [
    'a decoy with the crashed replica’s id',
    'lose-a-server',
    [set('api', { replicas: 1 }), set('api-1', { kind: 'service', workers: 1 })],
    '99%',
  ],
  [
    'a permanent fallback',
    'slow-recommendations',
    [fallback, link('api', 'suggestions', { timeoutMs: 1 })],
    'already degraded',
  ],
  ['the neighbour shut out', 'noisy-neighbour', [link('batch', 'gateway', { rateLimit: { rate: 1 } })], '(batch)'],
  ['payments that are never retried', 'charged-twice', noRetries('charged-twice'), '98%'],
  [
    'a key on the inner retry only',
    'charged-twice',
    [link('api', 'db', { retry: { idempotencyKey: true } })],
    'No duplicate write',
  ],
  ['reads that are never retried', 'twenty-seven-calls', noRetries('twenty-seven-calls'), '“Recovery within'],
  [
    'a queue that drains too slowly',
    'flash-sale',
    [...queued, set('worker', { workers: 1, timeMs: 200 })],
    'Messages processed',
  ],
  [
    'orders that become dead letters',
    'flash-sale',
    [...queued, set('worker', { errorPercent: 100 })],
    'Messages processed',
  ],
  [
    'a flood of health checks',
    'lose-a-server',
    [set('balancer', { replicas: 20, healthCheck: { intervalMs: 10 } }), set('api', { replicas: 10, workers: 2 })],
    'too many messages',
  ],
  ['retries, but a standby that lags', 'failover', [patientClients(true)], 'No lost write'],
  ['retries without a key', 'failover', [synchronous, patientClients(false)], 'No duplicate write'],
  [
    'retries that end before the failover',
    'failover',
    [synchronous, link('api', 'db', { retry: { idempotencyKey: true } })],
    '100%',
  ],
  ['retries against a spent quota', 'too-many-requests', [link('api', 'sms', { retry: {} })], '100%'],
  [
    'the spare quota given to each replica',
    'too-many-requests',
    [link('sender', 'sms', { rateLimit: { rate: 13 } })],
    '100%',
  ],
  [
    'a rate limit that makes dead letters',
    'too-many-requests',
    [link('sender', 'sms', { rateLimit: { rate: 6 } })],
    'Messages processed',
  ],
  ['a third replica of the API alone', 'lose-a-zone', [set('api', { replicas: 3 })], '95%'],
  [
    'the whole budget in two zones',
    'lose-a-zone',
    [set('api', { workers: 9 }), set('reviews', { zone: undefined, workers: 3 }), avoidDeadReviews],
    '95%',
  ],
  ['a higher maximum', 'late-autoscaling', [autoscale({ max: 8 })], '(buyers)'],
  ['load shedding that also hits the buyers', 'late-autoscaling', [set('api', { queue: 2 })], '(buyers)'],
])('an answer fails with %s', { tags: 'long' }, (_, id, edits, reason) => {
  expect(judge(id, edits)).toMatchObject({ outcome: 'failed', why: { en: expect.stringContaining(reason) } })
})

test('the next challenge skips those that are solved, and wraps around', () => {
  expect(challengeAfter('lose-a-server', (id) => id === 'charged-twice').id).toBe('one-hot-key')
  expect(challengeAfter('twenty-seven-calls', () => false).id).toBe('slack-2022')
  expect(challengeAfter('canva-2024', () => true).id).toBe('lose-a-server')
})

test('an objective that nothing tested is not met', () => {
  const run = { ...attemptRun(challengeOf('cold-start')), until: 1_000_000, interventions: [] }
  expect(findFailure(run)?.en).toContain('Nothing tested the objective “Recovery')
})

test.each([
  ['lose-a-server', /From 0\ss to 5\ss, \d\d% succeeded in time \(\d+ of \d+\)/],
  ['cold-start', /From \d+\ss to \d+\ss, \d+% succeeded in time/],
  ['one-hot-key', /From 0\ss to 5\ss, .* 2\d\d\b/],
  ['charged-twice', /write” was missed\. This happened at [\d.]+\ss/],
])('a failure of %s gives its time and measurement', { tags: 'long' }, (id, expected) => {
  expect(judge(id, []).why?.en).toMatch(expected)
})

test('the rules allow cancellation, late fills and pools', () => {
  const answer = answerTo('cold-start', [
    set('db', { cancelsAbandoned: true }),
    steps('api', 'read', { call: 'db', cache: 'cache', lateFill: true, essential: true }),
    link('api', 'db', { bulkhead: 4, bulkheadWaitMs: 100, breaker: { perReplica: true, windowMs: 1000 } }),
  ])
  expect(findBrokenRule(challengeOf('cold-start'), answer)).toBeNull()
})
