import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('consecutive-failures', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'consecutive-failures'))).toMatchInlineSnapshot(`
    [
      "The breaker is closed, so calls go through to the service.",
      "The service now returns an error for 40% of requests.",
      "The service now returns an error for every request.",
      "5 calls have failed, so the breaker opens.",
      "The breaker is open, so it rejects the call immediately.",
      "The service is back to normal after 3 s.",
      "After 5 s, the breaker becomes half-open and allows 1 probe.",
      "The service has passed the test, so the breaker closes.",
    ]
  `)
})

test('cascade', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'cascade'))).toMatchInlineSnapshot(`
    [
      "The service now runs 40 times slower.",
      "All 10 of the client’s threads are waiting for the service, so new calls fail.",
      "Violated: Protection of the failing service.",
      "The service is back to normal after 10 s.",
    ]
  `)
})

test('a service that is down is not slow', () => {
  const interventions = ['crash service at 1s', 'slow service x40 from 2s to 3s', 'restart service at 4s']
  const captions = captionsOf(pattern, {
    variant: 'rate',
    interventions,
    untilMs: 5000,
    parameters: { requestRate: 0 },
  })
  expect(captions.slice(-2)).toMatchInlineSnapshot(`
    [
      "The service crashes and loses everything that is not on disk.",
      "The service restarts after 3 s.",
    ]
  `)
})
