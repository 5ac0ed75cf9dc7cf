// A client is only blamed for retrying after a refusal that it has read.
import { expect, test } from 'vitest'
import { tellOf } from '../common/testing.ts'
import pattern from './pattern.ts'

test.each([
  [true, 'held'],
  [false, 'violated'],
])('a refusal waits behind a timeout at a paused client; tellErrorsApart %s: %s', (tellErrorsApart, verdict) => {
  const { verdicts } = tellOf(pattern, {
    variant: 'immediate',
    parameters: { requestRate: 0, tellErrorsApart },
    interventions: [
      'do service failForGood at 100ms',
      'pause service from 400ms to 1.5s',
      'ask client request at 500ms',
      'pause client from 600ms to 2s',
    ],
    untilMs: 3000,
  })
  expect(verdicts['permanent-errors-not-retried']).toBe(verdict)
})
