// A wrong table after a restart is blamed on the claim that it breaks.
import { expect, test } from 'vitest'
import { tellOf } from '../common/testing.ts'
import pattern from './pattern.ts'

test.each([
  [true, 'held'],
  [false, 'violated'],
])('a torn table file is damage, not a change replayed twice; crc %s: %s', (crc, verdict) => {
  const { verdicts } = tellOf(pattern, {
    variant: 'everyWrite',
    parameters: { jitter: 0, requestRate: 0, crc },
    interventions: ['ask client put account=8000 at 200ms', 'crash store at 3.005s', 'restart store at 3.1s'],
    untilMs: 3200,
  })
  expect(verdicts).toEqual({
    'acked-survives-crash': verdict,
    'corruption-detected': verdict,
    'replay-idempotent': 'held',
  })
})
