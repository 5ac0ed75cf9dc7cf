// Tests the captions for rejected requests, cache hits and upstream errors.
import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { EXACT } from './situations.ts'

test('rejections and cache hits', () => {
  const interventions = [
    'ask bot request token=forged at 100ms',
    'ask client request path=/carts at 200ms',
    'ask client request path=/products/1 at 300ms',
    'ask client request path=/products/1 at 600ms',
    'ask client request path=/products/1 at 700ms',
  ]
  const parameters = { ...EXACT, rate: 1, burst: 3 }
  expect(captionsOf(pattern, { parameters, interventions, untilMs: 2000 })).toMatchInlineSnapshot(`
    [
      "A request without a valid token gets 401 Unauthorized.",
      "No route matches this path, so the request is rejected with 404 Not Found.",
      "A valid request passes every filter.",
      "The cache responds, so no service is called.",
      "A user over the limit gets 429 Too Many Requests.",
    ]
  `)
})

test('a flood is credited to the gateway only if there is one', () => {
  const flood = expect.stringContaining('The gateway has rejected')
  expect(captionsOf(pattern, situationSpec(pattern, 'greedy-bot'))).toContainEqual(flood)
  expect(captionsOf(pattern, situationSpec(pattern, 'no-gateway'))).not.toContainEqual(flood)
})

test('an upstream timeout', () => {
  const captions = captionsOf(pattern, situationSpec(pattern, 'order-without-answer'))
  expect(captions.at(-1)).toBe(
    'The service has not responded within 1 s, so the client gets 504 Gateway Timeout. The work may still complete.',
  )
})
