// What a student reads after breaking the patterns in which one node calls another.
import { expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import starter from '../../../src/templates/starter-pattern/pattern.ts'
import { parseLines } from '../../recovery/repairedRuns.ts'

const withLongLease = (...interventions: string[]): RunDescription => ({
  pattern: 'distributed-cache',
  variant: 'leases',
  parameters: { leaseTime: 10_000, ttl: 60, writeShare: 0 },
  interventions,
})
const NO_REPLY_FOR_LEASE =
  /^degraded: Reads wait for a lease whose holder got no reply in time, until it expires\. A lease lasts 10\ss\.$/

const CASES: readonly (readonly [RunDescription, RegExp])[] = [
  [
    { pattern: 'timeout', parameters: { workBank: 1500 } },
    /^stopped: The bank takes too long, so calls outlast their 1\ss timeout\.$/,
  ],
  [
    { pattern: 'timeout', parameters: { workBank: 1500 }, interventions: ['delay +20ms on shop--payment from 2s'] },
    /^stopped: The bank takes too long, so calls outlast/,
  ],
  [
    { pattern: 'timeout', variant: 'deadline', parameters: { workBank: 1500 } },
    /^degraded: The bank takes too long\. The last 7 requests failed\.$/,
  ],
  [
    { pattern: 'timeout', parameters: { requestRate: 10 } },
    /^stopped: The shop can handle only [\d.]+ of 10 requests a second, so calls time out while they wait for a worker\.$/,
  ],
  [withLongLease('cut db->app1 from 0s to 200ms'), NO_REPLY_FOR_LEASE],
  [withLongLease('crash db at 0s', 'restart db at 1s'), NO_REPLY_FOR_LEASE],
  [withLongLease('cut cache->app1 from 0s to 500ms'), NO_REPLY_FOR_LEASE],
  [withLongLease('pause cache from 0s to 1s'), NO_REPLY_FOR_LEASE],
  [
    withLongLease('fail 100% at db from 0s to 1s'),
    /^degraded: Reads wait for a lease whose holder could not fill the cache/,
  ],
  [withLongLease('pause db from 0s to 1s'), /^working: /],
  [
    { pattern: 'retry', interventions: ['drop 30% on service--* from 3s'] },
    /^degraded: The links of the service lose 30% of messages\. \d+ of the last 20 requests failed\. The client retries while its budget lasts\.$/,
  ],
  [
    { pattern: 'retry', parameters: { idempotencyKey: false }, interventions: ['duplicate 50% on client--* from 3s'] },
    /^degraded: .* Without idempotency keys, each copy of a request places another order\.$/,
  ],
  [
    {
      pattern: 'circuit-breaker',
      variant: 'timed',
      interventions: ['partition service | client,breaker at 2.7s'],
      until: '10.2s',
    },
    /^stopped: The service is cut off\. The breaker opened, but is closed again, since its timer closes it without a probe\.$/,
  ],
  [
    {
      pattern: 'rate-limiter',
      variant: 'leakyBucket',
      parameters: { burst: 0, requestRate: 3, arrivals: 'poisson' },
      interventions: ['traffic x2 from 3s'],
      until: '15s',
    },
    /^working: Traffic is twice its normal rate, but the limiter only rejects requests that arrive too close together\.$/,
  ],
  [
    {
      pattern: 'rate-limiter',
      parameters: { requestRate: 3 },
      interventions: ['traffic x10 from 1s to 3s', 'traffic x2 from 3s'],
    },
    /^working: Traffic is twice its normal rate, but the requests stay under the limit\.$/,
  ],
  [
    { pattern: 'bulkhead', interventions: ['delay +100ms on b->* from 3s'] },
    /^degraded: The Search service sends everything 100 ms late\. Search requests take about \d+ ms instead of \d+ ms\./,
  ],
  [
    { pattern: 'load-balancing', interventions: ['delay +2s on client->* from 3s'] },
    /^stopped: The client sends everything 2 s late/,
  ],
  [
    {
      pattern: 'load-balancing',
      parameters: { servers: 1, requestRate: 10 },
      interventions: ['delay +300ms on balancer--s1 from 3s'],
    },
    /^stopped: The link between the load balancer and Server 1 adds 300 ms\. /,
  ],
  [
    { pattern: 'load-balancing', parameters: { databaseShare: 50 }, interventions: ['drop 30% on db--* from 3s'] },
    /^degraded: The links of the database lose 30% of messages\. \d+ of the last \d+ requests failed\.$/,
  ],
  [
    { pattern: 'load-balancing', interventions: ['delay +600ms on s1->* from 1s'] },
    /^working: Server 1 sends everything 600 ms late\. Health checks have taken Server 1 out of rotation\.$/,
  ],
  [
    {
      pattern: 'primer',
      variant: 'database',
      parameters: { detectFailures: false },
      interventions: ['traffic x5 from 3s'],
    },
    /^(degraded|stopped): Server 1 needs 100 ms per request and gets one every 100 ms\. .* failed\.$/,
  ],
  [
    {
      pattern: 'sidecar',
      parameters: { keepEveryLine: false, diskSize: 50 },
      interventions: ['crash collector at 1s', 'restart collector at 5s'],
    },
    /^degraded: \d+ log lines were lost\. /,
  ],
  [
    { pattern: 'service-registry', interventions: ['crash s1 at 3s', 'drop 30% on client--* from 4s'] },
    /^degraded: Instance 1 is down, and the links of the client lose messages\. \d+ of the last 20 requests failed\.$/,
  ],
  [
    { pattern: 'service-registry', interventions: ['crash registry at 3s', 'restart registry at 4s'], until: '6s' },
    /^working: After a restart, the registry ignores lookups for 30\ss, but requests still go to/,
  ],
  // Its 20 workers could handle 2.5 requests a second, but the 5 permits only let it answer one.
  [
    { pattern: 'bulkhead', interventions: ['slow b x100 from 2s'] },
    /^degraded: The Search service is 100 times slower\. The last \d+ Search requests failed\./,
  ],
  [
    { pattern: 'bulkhead', interventions: ['traffic x40 from 2s'], until: '3s' },
    /^degraded: The \w+ service cannot keep up with this traffic\./,
  ],
  // No pool is large enough for a service that is overloaded itself.
  [
    { pattern: 'bulkhead', parameters: { serviceTime: 2000, maxConcurrentCalls: 19 } },
    /^degraded: The \w+ service cannot keep up with this traffic\./,
  ],
  [
    { pattern: 'service-registry', parameters: { serviceTime: 5000 }, until: '10s' },
    /^stopped: 7 nodes take too long, so every call/,
  ],
  [
    { pattern: 'bulkhead', parameters: { maxConcurrentCalls: 20 }, interventions: ['slow b x30 from 2s'] },
    /^degraded: The Search service is slow and handles only 8\.6 of 13 requests a second\./,
  ],
  [
    { pattern: 'timeout', parameters: { workPayment: 10_000 } },
    /^stopped: The Payments service takes too long, so every call/,
  ],
  [{ pattern: 'timeout', parameters: { latency: 1000 } }, /^stopped: The network is too slow, so every call/],
  [
    { pattern: 'scatter-gather', parameters: { serviceTime: 1000, deadline: 100, requestRate: 1 } },
    /: 5 nodes take too long\./,
  ],
]

test.each(CASES)('%j ends on %s', async (description, expected) => {
  const { run, pattern } = await readInput({ until: '9s', ...description })
  const status = createObserver(run, pattern)(run, run.until).history.statusAt(run.until)
  expect(`${status?.level}: ${status?.says.en}`).toMatch(expected)
})

const INVALIDATION = 'ask client invalidate key=price* at 2.9s'
const ONLY_OLD = /^degraded: The database is down, .* the cache, which holds only invalidated prices\.$/
const EMPTY = /^stopped: The database is down, and the cache is empty/

test.each([
  [{ ttl: 5 }, [], EMPTY],
  [{ ttl: 5 }, [INVALIDATION], EMPTY],
  [{ ttl: 60 }, [INVALIDATION], ONLY_OLD],
  [{ expiry: false }, [INVALIDATION], ONLY_OLD],
  [{ ttl: 60 }, [INVALIDATION, 'crash cache at 4s', 'restart cache at 5s'], EMPTY],
])('a cache that serves stale values is stopped once it has none: %j %j', async (settings, lines, expected) => {
  const { run, pattern } = await readInput({
    pattern: 'distributed-cache',
    variant: 'leases',
    parameters: { ...settings, oldCopies: true },
    interventions: [...lines, 'crash db at 2.95s'],
    until: '15s',
  })
  const { history } = createObserver(run, pattern)(run, run.until)
  const status = history.statusAt(run.until)
  expect(`${status?.level}: ${status?.says.en}`).toMatch(expected)
  const { marks, sentAt } = history.requests
  const isServing = marks.some((mark, index) => mark === 'succeeded' && (sentAt[index] as number) > 12 * US_PER_S)
  expect(isServing).toBe(status?.level !== 'stopped')
})

test('the primer recovers once from a crash, although its load balancer tries the server again', async () => {
  const { run, pattern } = await readInput({
    pattern: 'primer',
    variant: 'balanced',
    interventions: ['crash s1 at 1s'],
    until: '20s',
  })
  const levels = createObserver(run, pattern)(run, run.until).history.changes.map(({ level }) => level)
  expect(levels.filter((level, index) => level !== levels[index - 1])).toEqual(['working', 'degraded', 'working'])
})

test.each([
  [false, /^1 acknowledged write was lost\. /],
  [true, /^The store responds/],
])('after a crash of the starter’s store with syncFirst %s, the status is %s', (syncFirst, expected) => {
  const run = {
    ...defaultRun(starter, 'basic'),
    parameters: { syncFirst, requestRate: 0 },
    interventions: parseLines(['ask client put value=1 at 1s', 'crash store at 2s', 'restart store at 3s']),
    until: 4 * US_PER_S,
  }
  expect(createObserver(run, starter)(run, run.until).history.statusAt(run.until)?.says.en).toMatch(expected)
})
