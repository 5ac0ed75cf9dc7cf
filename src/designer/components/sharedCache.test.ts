// One cache in front of several components: an entry belongs to the component that it was read from.
import { expect, test } from 'vitest'
import { traceHash } from '../../sim/traceHash.ts'
import { compileDesign } from '../compileDesign.ts'
import { asksAt, type DesignRun, runDesign, successPercent, type TestDesign } from '../testRuns.ts'

const DATABASES = ['books', 'reviews']

/** Each request calls two services, which read their own databases through these caches. */
function library(cache: object, caches: readonly string[] = ['redis', 'redis'], client: object = {}): TestDesign {
  return {
    components: [
      { id: 'users', kind: 'client', rate: 100, keys: 200, routes: { read: 1 }, ...client },
      { id: 'web', kind: 'service', workers: 200, routes: { read: DATABASES.map((id) => ({ call: `${id}-api` })) } },
      ...DATABASES.flatMap((id, index): TestDesign['components'] => [
        { id: `${id}-api`, kind: 'service', routes: { read: [{ call: id, cache: caches[index] }] } },
        { id, kind: 'database' },
      ]),
      ...[...new Set(caches)].map((id) => ({ id, kind: 'cache' as const, ...cache })),
    ],
    connections: [{ from: 'users', to: 'web', timeoutMs: 1000 }],
  }
}

const keysReadFrom = (run: DesignRun, database: string) => run.sent('request', database).map(({ key }) => key)

function missedKeys(cache: object, keys: readonly number[]): number[][] {
  const interventions = keys.flatMap((key, index) => asksAt([300 * index], `key=${key}`))
  const run = runDesign(library(cache, undefined, { rate: 0 }), { interventions, untilMs: 3000 })
  return DATABASES.map((database) => keysReadFrom(run, database))
}

test('a service does not hit what another has stored', () => {
  expect(missedKeys({}, [1, 1, 2])).toEqual(DATABASES.map(() => [1, 2]))
})

test('the capacity is shared, also when the cache starts warm', () => {
  expect(missedKeys({ capacity: 4 }, [1, 2, 1])).toEqual(DATABASES.map(() => [1, 2]))
  expect(missedKeys({ capacity: 2 }, [1, 2, 1])).toEqual(DATABASES.map(() => [1, 2, 1]))
  expect(missedKeys({ capacity: 4, warm: true, ttlMs: 3_600_000 }, [0, 1, 2])).toEqual(DATABASES.map(() => [2]))
})

test.each(DATABASES)('the loss of %s fails the reads that need it', (database) => {
  const run = runDesign(library({ ttlMs: 500, warm: true }), {
    interventions: [`kill ${database} at 1s`],
    untilMs: 3000,
  })
  expect(successPercent(run, 0, 800)).toBe(100)
  expect(successPercent(run, 1500)).toBe(0)
})

test.each([
  { warm: false, replicas: 1 },
  { warm: true, replicas: 1 },
  { warm: true, replicas: 3 },
])('if all entries fit, each database gets the hits of a cache of its own: %j', { tags: 'long' }, (cache) => {
  function hitPercents(caches: readonly string[]): number[] {
    const run = runDesign(library({ ...cache, ttlMs: 4000 }, caches), { untilMs: 10_000 })
    return DATABASES.map((id) => 100 - (100 * keysReadFrom(run, id).length) / run.sent('request', `${id}-api`).length)
  }
  const [shared, own] = [hitPercents(['redis', 'redis']), hitPercents(['redis', 'valkey'])]
  for (const [index, percent] of own.entries()) {
    expect(percent).toBeGreaterThan(50)
    expect(percent).toBeLessThan(80)
    expect(Math.abs((shared[index] ?? 0) - percent)).toBeLessThan(2)
  }
})

const cached = (call: string, fields: object = {}) => ({ call, cache: 'redis', ...fields })

function oneService(routes: object, client: object = {}): TestDesign {
  return {
    components: [
      { id: 'users', kind: 'client', keys: 20, routes: { read: 1, write: 1 }, ...client },
      { id: 'cdn', kind: 'cdn', ttlMs: 100 },
      { id: 'api', kind: 'service', routes: { read: [], ...routes } },
      { id: 'redis', kind: 'cache', warm: true, capacity: 15 },
      ...DATABASES.map((id) => ({ id, kind: 'database' as const })),
    ],
    connections: [
      { from: 'users', to: 'cdn' },
      { from: 'cdn', to: 'api' },
    ],
  }
}

test('one service’s two reads have their own entries, and a route with one origin still hits', () => {
  const routes = { read: [{ parallel: DATABASES.map((id) => cached(id)) }], write: [cached('books')] }
  const asks = [...asksAt([0, 500], 'route=read key=19'), ...asksAt([1000, 1500], 'route=write key=19')]
  const run = runDesign(oneService(routes, { rate: 0 }), { interventions: asks, untilMs: 2000 })
  expect(DATABASES.map((id) => run.sent('request', id).map(({ route }) => route))).toEqual([
    ['read', 'write'],
    ['read'],
  ])
})

test.each([
  ['two reads of one database', { read: [cached('books'), cached('books')] }, '5eea2b26123785be'],
  ['a database for each route', { read: [cached('books')], write: [cached('reviews')] }, 'fa499e2c4d4fdcce'],
  [
    'a route of its own for each read',
    { read: [cached('books'), cached('reviews', { route: 'other' })] },
    'a228d756e1d1795f',
  ],
  ['a step that writes', { read: [cached('books'), cached('reviews', { write: true })] }, '7191eadbbb6d5020'],
  [
    'a route that only writes',
    { read: [cached('books')], write: [cached('reviews', { write: true })] },
    '1a03a45fec1dfb52',
  ],
  ['a step that never runs', { read: [cached('books'), cached('reviews', { percent: 0 })] }, '86bc7247ba1c56bf'],
  [
    'a route that nobody sends',
    { read: [cached('books')], old: DATABASES.map((id) => cached(id)) },
    '86bc7247ba1c56bf',
  ],
])('a design with %s keeps the trace of engine 6', (_, routes, hash) => {
  const { design, trace } = runDesign(oneService(routes), { untilMs: 1000 })
  expect(traceHash(trace)).toBe(hash)
  expect(compileDesign(design).correctedInEngine).toBeUndefined()
})
