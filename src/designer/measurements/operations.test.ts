import { expect, test } from 'vitest'
import { captionsOf, simulateSpec } from '../../pattern-parts/testing/simulate.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import { US_PER_S } from '../../sim/time.ts'
import { compileDesign } from '../compileDesign.ts'
import { rollingRestart } from '../control/rollout.ts'
import { designOf } from '../testing.ts'
import { chartsOf } from './charts.ts'

const design = designOf({
  zones: 2,
  rollout: { drainMs: 2000, startMs: 2000 },
  components: [
    { id: 'users', kind: 'client', rate: 20 },
    {
      id: 'api',
      name: 'API',
      kind: 'service',
      replicas: 2,
      workers: 4,
      timeMs: 100,
      shape: 'fixed',
      autoscale: { max: 3, targetPercent: 70, periodMs: 3000, startMs: 2000, stabilizeMs: 3000 },
      routes: { read: [{ call: 'db' }] },
    },
    { id: 'db', name: 'Store', kind: 'database', replicas: 2, failover: { detectMs: 2000, promoteMs: 3000 } },
  ],
  connections: [
    { from: 'users', to: 'api', timeoutMs: 900 },
    { from: 'api', to: 'db', timeoutMs: 50 },
  ],
  objectives: [],
})
const pattern = compileDesign(design)
const OUTAGE = { interventions: ['crash zone-a at 1s', 'restart zone-a at 10s'], untilMs: 15_000 }
const SPIKE = { interventions: ['traffic x3.5 from 0s to 6s'], untilMs: 16_000 }

test('the captions tell the loss of a zone and the failover that follows', () => {
  expect(captionsOf(pattern, OUTAGE).filter((text) => /Zone|Store \d/.test(text))).toEqual([
    'Zone A goes down, and takes API 1 and Store 1 with it. Store 1 was the primary.',
    'After 2 s without a heartbeat, Store 1 is given up, and Store 2 starts to take over.',
    'Store 2 takes over as the primary, after a promotion of 3 s.',
    'Zone A comes back after 9 s.',
    'Store 1 has caught up, and is now a standby.',
  ])
  expect(captionsOf(pattern, OUTAGE, 'fr')).toContain('La zone A est rétablie au bout de 9\u202fs.')
})

test('the captions count the replicas that the autoscaler starts and stops', () => {
  expect(captionsOf(pattern, SPIKE).filter((text) => text.includes('replica'))).toEqual([
    'The autoscaler starts 1 replica of API, which takes 2 s.',
    'API gains 1 replica, and now has 3 in service.',
    'The autoscaler stops 1 replica of API, which leaves 2 in service.',
  ])
})

test('the captions follow a rolling restart', () => {
  const interventions = rollingRestart(design, US_PER_S).map(printIntervention)
  expect(captionsOf(pattern, { interventions, untilMs: 5500 }).filter((text) => text.startsWith('API 1'))).toEqual([
    'API 1 is draining before its restart.',
    'API 1 is stopped after draining for 2 s.',
    'API 1 restarts after 2 s.',
  ])
})

test('the charts count only the replicas that are running', { tags: 'long' }, () => {
  const { trace } = simulateSpec(pattern, SPIKE)
  const valuesOf = (id: string) => {
    const chart = chartsOf(design).find((one) => one.id === id)
    const values: number[] = []
    const record = (series: string, value?: number | null) => series === 'api' && values.push(value ?? 0)
    trace.reduce((state, event, index) => chart?.next(state, event, record, index), chart?.start)
    return values
  }
  expect(valuesOf('replicas').filter((value, index, all) => value !== all[index - 1])).toEqual([1, 2, 3, 2])
  expect(Math.max(...valuesOf('busy'))).toBe(100)
})
