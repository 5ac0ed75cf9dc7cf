// Unusual settings, late responses and zombie consumers.
import { expect, test } from 'vitest'
import { assumptionsHold } from '../../../sim/assumptions.ts'
import type { Claim } from '../../../sim/claim.ts'
import type { Settings } from '../../../sim/run.ts'
import { warnings } from '../content/warnings.ts'
import pattern from '../pattern.ts'
import { outcomes, settingsWith, simulate } from '../testing.ts'

const SINGLE = { partitions: 1, brokers: 1, replicationFactor: 1, minInsyncReplicas: 1, groups: 1, jitter: 0 }

test('sessions expire when heartbeats are further apart than the timeout', () => {
  const { trace } = simulate({ parameters: { heartbeatInterval: 3000, sessionTimeout: 2000 }, untilMs: 10_000 })
  const hasFencedBroker = trace.some(
    (event) => event.type === 'node.context' && (event.changes.brokers as string[])?.length < 3,
  )
  const hasExpelledConsumer = trace.some(
    (event) =>
      event.type === 'message.sent' &&
      event.message.type === 'HEARTBEAT_RESPONSE' &&
      event.message.error === 'UNKNOWN_MEMBER_ID',
  )
  expect([hasFencedBroker, hasExpelledConsumer]).toEqual([true, true])
})

test.each<[Settings, string]>([
  [{ heartbeatInterval: 3000, sessionTimeout: 2000 }, 'heartbeatInterval'],
  [{ replicationFactor: 4 }, 'replicationFactor'],
  [{ minInsyncReplicas: 4 }, 'minInsyncReplicas'],
  [{ acks: '1' }, 'enableIdempotence'],
  [{ deliveryTimeout: 500 }, 'deliveryTimeout'],
  [{ latency: 600 }, 'requestTimeout'],
])('%j gives a warning about %s', (changes, parameter) => {
  expect(warnings(settingsWith(changes)).map(({ parameters }) => parameters[0])).toEqual([parameter])
})

test('a restarted producer ignores the acknowledgement of a batch that it sent before the crash', () => {
  const interventions = [
    'delay +500ms on b1->p1 from 1s to 1.1s',
    'ask p1 send key=a at 1s',
    'crash p1 at 1.1s',
    'restart p1 at 1.2s',
    'cut p1->b1 from 1.2s',
    'ask p1 send key=a at 1.3s',
  ]
  const { trace } = simulate({ parameters: { ...SINGLE, requestRate: 0 }, interventions, untilMs: 2000 })
  expect(outcomes(trace)).toEqual({ 1: 'unknown' })
})

test('a zombie that committed before processing writes its batch out of order', () => {
  const { verdicts, run, settings } = simulate({
    parameters: { ...SINGLE, requestRate: 0, commit: 'before', processingTime: 500 },
    interventions: ['ask p1 send key=a at 1s', 'pause c1 from 1.4s to 7s', 'ask p1 send key=a at 2s'],
    untilMs: 8000,
  })
  expect(verdicts['order-per-key']).toBe('violated')
  expect(assumptionsHold(run, pattern.claims.find(({ id }) => id === 'order-per-key') as Claim, settings)).toBe(false)
})

test('a former owner violates ownership even while the new owner is paused', () => {
  const interventions = ['pause c1 from 1.4s to 6s', 'pause c2 from 5.5s', 'ask p1 send key=a at 1s']
  const parameters = { ...SINGLE, requestRate: 0, processingTime: 500 }
  expect(simulate({ parameters, interventions, untilMs: 7000 }).verdicts['one-consumer-per-partition']).toBe('violated')
})

test('a damaged segment at the start of the only log is a loss, not retention', () => {
  const interventions = ['traffic x0.001 from 4s', 'disk corrupt b1 at 7s', 'crash b1 at 7.1s', 'restart b1 at 7.2s']
  const { verdicts } = simulate({ parameters: { ...SINGLE, requestRate: 20 }, interventions, untilMs: 9000 })
  expect(verdicts['acked-not-lost']).toBe('violated')
})
