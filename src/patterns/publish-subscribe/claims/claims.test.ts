// Runs at the edges of the delivery claims, which must show a tick only once they are tested.
import { expect, test } from 'vitest'
import { type RunSpec, runMonitor, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { Claim } from '../../../sim/claim.ts'
import { ONE_PER_SECOND } from '../content/situations.ts'
import pattern from '../pattern.ts'
import { deliveriesFold, receiverOf } from './deliveries.ts'

function judgementOf(id: string, spec: RunSpec) {
  const { settings, run, trace } = simulateSpec(pattern, spec)
  const claim = pattern.claims.find((one) => one.id === id) as Claim
  return runMonitor(claim.monitor(settings, run.variant), trace)
}

test('messages published while a durable subscriber has left are still owed to it', () => {
  const interventions = ['do sub1 leave at 2.5s', 'do sub1 join at 6.5s']
  const verdictsAt = (qos: string) =>
    simulateSpec(pattern, { parameters: { ...ONE_PER_SECOND, qos }, interventions, untilMs: 20_000 }).verdicts
  expect(verdictsAt('0')).toMatchObject({ 'durable-gets-all': 'violated', 'exactly-once': 'violated' })
  expect(verdictsAt('2')).toMatchObject({ 'durable-gets-all': 'held', 'exactly-once': 'held' })
})

test('a handler that falls further and further behind does not get events within seconds', () => {
  const parameters = { ...ONE_PER_SECOND, requestRate: 10, handleTime: 200 }
  expect(simulateSpec(pattern, { variant: 'bus', parameters, untilMs: 20_000 }).verdicts['handlers-isolated']).toBe(
    'violated',
  )
})

test('delivery to all is still open while one durable subscriber is cut off', () => {
  const spec = { parameters: ONE_PER_SECOND, interventions: ['cut broker--sub2 from 2s'], untilMs: 8500 }
  expect(judgementOf('durable-gets-all', spec)).toMatchObject({ untested: 'stillBroken' })
})

test('isolation is not tested until a handler fails', () => {
  const spec = { variant: 'inTurn', parameters: ONE_PER_SECOND, untilMs: 3500 }
  expect(judgementOf('handlers-isolated', spec)).toMatchObject({ untested: 'notExercised' })
})

test.each([
  ['drop 100% on sub1->broker from 4s to 4.05s', undefined],
  ['cut sub1->broker from 4s to 4.05s', undefined],
  ['cut sub1->broker from 4.2s to 4.25s', 'notExercised'],
])('QoS 0 is tested by a delivery that could not have been acknowledged: %s', (fault, untested) => {
  const spec = { parameters: { ...ONE_PER_SECOND, qos: '0' }, interventions: [fault], untilMs: 6000 }
  expect(judgementOf('at-most-once', spec)).toEqual({ verdict: 'held', untested })
})

test('a long backlog is counted in full', () => {
  const parameters = { ...ONE_PER_SECOND, requestRate: 10 }
  const { trace } = simulateSpec(pattern, { parameters, interventions: ['crash sub1 at 1.05s'], untilMs: 7050 })
  expect(receiverOf(foldTrace(deliveriesFold('mqtt'), trace), 'sub1').backlog).toBe(60)
})

test('timeouts below the round trip give a warning', () => {
  const settings = { keepAlive: 500, callTimeout: 500, handleTime: 20, latency: 300 }
  expect(pattern.warnings?.(settings, 'mqtt')).toMatchObject([{ parameters: ['keepAlive', 'latency'] }])
  expect(pattern.warnings?.(settings, 'inTurn')).toMatchObject([
    { parameters: ['callTimeout', 'handleTime', 'latency'] },
  ])
})

test('a lasting delay at the first handler starves the others when they are called in turn', () => {
  const spec = { parameters: ONE_PER_SECOND, interventions: ['delay +2s on email->users from 1.5s'], untilMs: 10_000 }
  expect(simulateSpec(pattern, { ...spec, variant: 'inTurn' }).verdicts['handlers-isolated']).toBe('violated')
})
