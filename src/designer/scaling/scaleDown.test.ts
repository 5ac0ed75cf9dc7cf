import { expect, test } from 'vitest'
import * as z from 'zod'
import { guessesOf } from '../document/guesses.ts'
import * as schema from '../document/schema.ts'
import { writeDesign } from '../document/writeDesign.ts'
import { runDesign, type TestDesign } from '../testRuns.ts'
import { SCALED_FIELDS, type Scaling, scaleDown } from './scaleDown.ts'

const scale = (design: object) => scaleDown({ faultlineDesign: 1, ...design })
const scalingOf = (design: object) => scale(design) as Scaling
const textOf = ({ paragraphs }: Scaling) => paragraphs.map(({ en }) => en).join(' ')

const shop = (rate: number, api: object = {}, policies: object = {}) => ({
  components: [
    { id: 'users', kind: 'client', rate },
    { id: 'api', name: 'Store', kind: 'service', ...api },
  ],
  connections: [{ from: 'users', to: 'api', ...policies }],
})

test('a scale model has the utilisation and the hit rate that theory gives for the full system', () => {
  const { design, divisor } = scalingOf({
    network: { latencyMs: 0 },
    components: [
      { id: 'users', kind: 'client', rate: 20_000, keys: 4000 },
      {
        id: 'api',
        kind: 'service',
        replicas: 2,
        workers: 400,
        timeMs: 20,
        routes: { read: [{ call: 'db', cache: 'cache' }] },
      },
      { id: 'cache', kind: 'cache', workers: 200, timeMs: 0, capacity: 3000, warm: true, ttlMs: 86_400_000 },
      { id: 'db', kind: 'database', workers: 200, timeMs: 20 },
    ],
    connections: [{ from: 'users', to: 'api' }],
  })
  expect(divisor).toBe(20)
  const seconds = 4
  const { sent, requests } = runDesign(writeDesign(design) as TestDesign, { untilMs: seconds * 1000 })
  const workersOf = (id: string) =>
    design.components.reduce(
      (sum, one) => sum + (one.id === id && 'workers' in one ? one.workers * one.replicas : 0),
      0,
    )
  const queries = sent('request', 'db').length
  // In the full system, the cache holds 3,000 of 4,000 keys. So 5,000 queries per second keep 100 of the database's 200
  // workers busy, and 20,000 requests of 25 ms keep 500 of the service's 800 busy.
  expect(1 - queries / requests.length).toBeCloseTo(0.75, 1)
  expect((queries * 0.02) / seconds / workersOf('db')).toBeCloseTo(0.5, 1)
  const busySeconds = requests.reduce((sum, { latencyMs }) => sum + latencyMs / 1000, 0)
  expect(busySeconds / seconds / workersOf('api')).toBeCloseTo(0.625, 1)
})

test('limits and defaults are divided, whereas replicas, durations and routes stay', () => {
  const { design } = scalingOf(
    shop(
      4000,
      { replicas: 3, routes: { rate: [], queue: [] } },
      { bulkhead: 40, rateLimit: { rate: 4400, burst: 800 }, breaker: { windowMs: 1000 }, retry: {}, timeoutMs: 400 },
    ),
  )
  expect(design.components).toMatchObject([
    { rate: 1000, keys: 250, routes: { rate: 1, queue: 1 } },
    { workers: 4, queue: 25, replicas: 3, timeMs: 10 },
  ])
  expect(design.connections).toMatchObject([
    {
      bulkhead: 10,
      rateLimit: { rate: 1100, burst: 200 },
      breaker: { minimumCalls: 3 },
      retry: { attempts: 3 },
      timeoutMs: 400,
    },
  ])
})

test('a third party’s rate limit is divided too', () => {
  const { design } = scalingOf(shop(4000, { kind: 'third-party', rateLimit: 100 }))
  expect(design.components[1]).toMatchObject({ rateLimit: 25 })
})

test('every number of a component or a connection is either scaled, or known not to grow with the traffic', () => {
  const unscaled = ['replicas', 'max', 'percent', 'attempts', 'failures', 'maxDeliveries', 'window', 'trialCalls']
  const numbers = new Set<string>()
  JSON.stringify([z.toJSONSchema(schema.component), z.toJSONSchema(schema.connection)], (name, value) => {
    if (value?.type === 'number' || value?.type === 'integer') numbers.add(name)
    return value
  })
  const known = [...SCALED_FIELDS, 'minimumCalls', ...unscaled, 'additionalProperties']
  expect(numbers).toContain('workers')
  expect([...numbers].filter((name) => !known.includes(name) && !/(?:Ms|Percent)$/.test(name))).toEqual([])
})

test('the divisor avoids rounding where it can, and the text names what is rounded', () => {
  const exact = scalingOf(shop(5000))
  expect([exact.divisor, textOf(exact).includes('Rounding')]).toEqual([8, false])
  expect(textOf(scalingOf(shop(50_000, {}, { bulkhead: 25 })))).toContain('Store (+213%), users → Store (+100%).')
})

test('the clients count together, and traffic within the limit gets no offer', () => {
  const clients = (rate: number) => ({ components: ['a', 'b', 'c'].map((id) => ({ id, kind: 'client', rate })) })
  expect(scale(clients(333))).toBeNull()
  expect(scalingOf(clients(1000)).design.components).toMatchObject(Array(3).fill({ rate: 333.33 }))
})

test('a guess stays a guess', () => {
  const { design } = scalingOf({ ...shop(2000), guessed: { 'components.api': { workers: 16, timeMs: 10 } } })
  expect(guessesOf(design)).toEqual({ 'components.api': { workers: 8, timeMs: 10 } })
})

test('another mistake is reported, and never repaired', () => {
  expect(scale(shop(2000, { workers: 2.5 }))).toMatchObject({
    why: { en: expect.stringContaining('components[1].workers') },
  })
  for (const document of [null, [], { components: 3 }, { components: [null, 'a'] }, shop(Infinity)])
    expect(scaleDown(document)).toBeNull()
})
