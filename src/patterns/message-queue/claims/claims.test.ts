// Cases at the edges of the claims: copies outside the queue, slow networks and poison messages.
import { expect, test } from 'vitest'
import { simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import type { Settings } from '../../../sim/run.ts'
import { sendCommands } from '../content/situations.ts'
import pattern from '../pattern.ts'

const run = (changes: Settings, interventions: readonly string[], untilMs = 10_000) =>
  simulateSpec(pattern, { parameters: { requestRate: 0, jitter: 0, ...changes }, interventions, untilMs })

test('a message is lost when a paused consumer crashes before reading it', () => {
  const faults = ['pause c1 from 0.5s to 5s', ...sendCommands(1, '1s'), 'crash c1 at 2s']
  expect(run({ acknowledge: false }, faults).verdicts['not-lost']).toBe('violated')
})

test('a message on its way to a consumer survives a restart of the queue', () => {
  const faults = [...sendCommands(1, '1s'), 'crash queue at 1.6s', 'restart queue at 1.7s']
  const { verdicts, metrics } = run({ acknowledge: false, latency: 500 }, faults)
  expect([verdicts['not-lost'], metrics.done]).toEqual(['held', 1])
})

test('a message is lost with the disk, even if the queue never restarts', () => {
  const faults = [...sendCommands(5, '1s'), 'crash queue at 1.2s', 'disk lose queue at 1.3s']
  expect(run({}, faults).verdicts['not-lost']).toBe('violated')
})

test('a confirmation to the producer does not count as the processing of a message that has failed', () => {
  const requests = [...sendCommands(1, '1s', ' poison=true'), ...sendCommands(1, '2s')]
  const { verdicts, metrics } = run({}, [...requests, 'crash queue at 3.5s', 'disk lose queue at 3.6s'])
  expect([verdicts['not-lost'], metrics.done]).toEqual(['violated', 1])
})

test('a message that a full disk could not store does not count as stuck', () => {
  const faults = ['disk full queue from 0.5s to 2s', ...sendCommands(1, '1s'), 'restart queue at 2s']
  const { verdicts, metrics } = run({}, faults, 60_000)
  expect([verdicts['queue-drains'], metrics.done]).toEqual(['held', 0])
})

test('the queue drains over a slow network', () => {
  const settings = { latency: 1000, serviceTime: 1, consumers: 1, queueSize: 100 }
  const { verdicts, metrics } = run(settings, sendCommands(20, '1s'), 60_000)
  expect([verdicts['queue-drains'], metrics.done]).toEqual(['held', 20])
})

test('a poison message does not block the others when there are several consumers', () => {
  const requests = [...sendCommands(1, '1s', ' poison=true'), ...sendCommands(5, '1.1s')]
  const { verdicts, metrics } = run({ requeueAtOnce: true, deadLetterQueue: false }, requests, 40_000)
  expect([verdicts['queue-drains'], metrics.done]).toEqual(['violated', 5])
})

test('a lease that cannot cover the work gives a warning', () => {
  const count = (changes: Settings) => pattern.warnings?.(run(changes, [], 1).settings, 'lease').length
  expect(count({ serviceTime: 4000 })).toBe(1)
  expect(count({ serviceTime: 4000, extendLease: true })).toBe(0)
  expect(count({ serviceTime: 4000, extendLease: true, latency: 800 })).toBe(1)
})
