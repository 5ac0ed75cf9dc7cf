import { expect, test } from 'vitest'
import { captionsOf } from '../../pattern-parts/testing/simulate.ts'
import { compileDesign } from '../compileDesign.ts'
import { designOf } from '../testing.ts'

function shop(policies: object) {
  const design = designOf({
    components: [
      { id: 'users', kind: 'client', rate: 30 },
      { id: 'api', name: 'Shop', kind: 'service', replicas: 2, workers: 1, timeMs: 40, shape: 'fixed' },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 400, ...policies }],
    objectives: [],
  })
  return compileDesign(design)
}

const SLOWDOWN = { interventions: ['slow api-1 x10 from 3s to 11s'], untilMs: 28_000 }

test('the captions tell how a fault spreads, lingers and ends', () => {
  expect(captionsOf(shop({}), SLOWDOWN, 'en')).toEqual([
    '100% of requests succeed within 1 s.',
    'Shop 1 now runs 10 times slower.',
    'Calls to Shop time out.',
    'Requests queue up, because Shop 1 has no free worker.',
    'Too many requests fail or take over 1 s.',
    'Shop 1 is back to normal after 8 s.',
    'The fault is over, but the system has not recovered.',
    'Requests succeed in time again.',
  ])
})

test('the last timeouts of a crash are not told again after the restart', () => {
  const interventions = ['crash api-1 at 3s', 'restart api-1 at 11s']
  const captions = captionsOf(shop({}), { interventions, untilMs: 20_000 }, 'en')
  expect(captions.filter((text) => text === 'Calls to Shop time out.')).toHaveLength(1)
  expect(captions.at(-1)).toBe('Requests succeed in time again.')
})

test('news is not told again when a second fault begins, or when one of the two ends', () => {
  const interventions = ['slow api-1 x10 from 3s to 11s', 'slow api-2 x10 from 8s']
  const captions = captionsOf(shop({}), { interventions, untilMs: 20_000 }, 'en')
  expect(captions.filter((text) => text === 'Calls to Shop time out.')).toHaveLength(1)
})

test('news is told again in a later outage', () => {
  const interventions = ['crash api-1 at 3s', 'restart api-1 at 8s', 'crash api-1 at 15s']
  const captions = captionsOf(shop({}), { interventions, untilMs: 20_000 }, 'en')
  expect(captions.filter((text) => text === 'Calls to Shop time out.')).toHaveLength(2)
})

test('an open breaker is told once, under the name of the whole component', () => {
  const captions = captionsOf(shop({ breaker: { failurePercent: 30 } }), SLOWDOWN, 'fr')
  expect(captions.filter((text) => text.includes('disjoncteur'))).toEqual([
    'Un disjoncteur s’ouvre et bloque les appels à Shop.',
  ])
})
