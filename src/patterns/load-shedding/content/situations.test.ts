// The checks that every pattern must pass, and what the captions say about a change of traffic.
import { expect, test } from 'vitest'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { captionsOf } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { STEADY } from './situations.ts'

testSituations(pattern)

test('each change of traffic is answered with the load and the goodput that follow', () => {
  const interventions = ['traffic x4 from 1s', 'traffic x1 from 4s']
  const captions = captionsOf(pattern, { parameters: STEADY, interventions, untilMs: 7000 })
  expect(captions).toContain('The offered load is now 20 per second, and the goodput is 10.')
  expect(captions).toContain('The offered load is now 5 per second, and the goodput is 5.')
})

test('the buttons get an answer, and what was already going on is not repeated', () => {
  const interventions = ['traffic x4 from 0s', 'traffic x5 from 3s', 'traffic x0.2 from 7s']
  const captions = captionsOf(pattern, { variant: 'priority', parameters: STEADY, interventions, untilMs: 8000 })
  expect(captions.slice(-3)).toEqual([
    'Traffic is set to 25 requests per second.',
    'The offered load is now 25 per second, and the goodput is 10.',
    'Traffic is set to 1 request per second.',
  ])
})

test('without shedding, the backlog explains why less traffic does not restore the goodput', () => {
  const interventions = ['traffic x4 from 0s', 'traffic x1 from 4s']
  const captions = captionsOf(pattern, { parameters: { ...STEADY, shedding: false }, interventions, untilMs: 7000 })
  expect(captions.at(-1)).toMatch(
    /^The offered load is now 5 per second, and the goodput is 0, with 2\d requests in the queue/,
  )
})

test.each([
  [['slow server x4 from 1s to 4s', 'slow server x4 from 2s to 7s'], ['The server is back to normal after 5 s.']],
  [['delay +1s on * from 1s to 3s', 'drop 10% on * from 2s'], []],
  [['traffic x2 from 1s', 'traffic x4 from 2s to 3s'], []],
])('after %j, nothing is back to normal until its last fault has ended', (interventions, expected) => {
  const captions = captionsOf(pattern, { parameters: STEADY, interventions, untilMs: 8000 })
  expect(captions.filter((caption) => caption.includes('back to normal'))).toEqual(expected)
})
