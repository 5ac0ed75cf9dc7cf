// The CDN and the third party.
import { expect, test } from 'vitest'
import { asksAt, causesOf, runDesign, type TestDesign } from '../testRuns.ts'

const behindCdn = (cdn: object): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate: 0, routes: { read: 1, write: 1 } },
    { id: 'cdn', kind: 'cdn', ttlMs: 1000, timeMs: 0, ...cdn },
    { id: 'origin', kind: 'service', shape: 'fixed' },
  ],
  connections: [
    { from: 'users', to: 'cdn' },
    { from: 'cdn', to: 'origin', timeoutMs: 100 },
  ],
})

test('a CDN answers reads until they expire, and passes writes on', () => {
  const interventions = [...asksAt([0, 500, 1500]), ...asksAt([1600], 'route=write')]
  expect(causesOf(runDesign(behindCdn({}), { interventions, untilMs: 2000 }))).toEqual(['miss', 'hit', 'miss', 'done'])
})

test('while the origin is down, a CDN serves what it has for as long as staleIfErrorMs allows', () => {
  const interventions = ['crash origin at 100ms', ...asksAt([0, 2000, 4000]), ...asksAt([2500], 'key=7')]
  const resultsWith = (cdn: object) => causesOf(runDesign(behindCdn(cdn), { interventions, untilMs: 5000 }))
  expect(resultsWith({})).toEqual(['miss', 'timeout', 'timeout', 'timeout'])
  expect(resultsWith({ staleIfErrorMs: 2000 })).toEqual(['miss', 'degraded', 'timeout', 'timeout'])
})

const paying = (rate: number, provider: object, policies: object = {}): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate, routes: { write: 1 } },
    { id: 'pay', kind: 'third-party', ...provider },
  ],
  connections: [{ from: 'users', to: 'pay', ...policies }],
  objectives: [{ kind: 'no-duplicate-write' }],
})

test('a third party accepts its rate and one burst, and rejects the rest', () => {
  const results = causesOf(runDesign(paying(100, { rateLimit: 20, timeMs: 0 }), { untilMs: 10_000 }))
  expect(new Set(results)).toEqual(new Set(['done', 'quota']))
  expect(Math.abs(results.filter((result) => result === 'done').length - (20 * 10 + 20))).toBeLessThanOrEqual(2)
})

test('a third party charges a retried call twice, unless it has an idempotency key', () => {
  const verdictWith = (idempotencyKey: boolean) =>
    runDesign(paying(10, {}, { timeoutMs: 200, retry: { idempotencyKey } }), { untilMs: 5000 }).verdicts[
      'no-duplicate-write'
    ]
  expect([false, true].map(verdictWith)).toEqual(['violated', 'held'])
})
