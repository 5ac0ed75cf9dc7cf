import { expect, test } from 'vitest'
import { captionsOf } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('a device is not said to be back until a paused server responds', () => {
  const interventions = ['pause server from 1s to 5s', 'ask phone put melons=2 at 2s']
  const isBackBy = (untilMs: number) =>
    captionsOf(pattern, { interventions, untilMs, parameters: { requestRate: 0 } }).some((says) =>
      says.includes('is back'),
    )
  expect(isBackBy(4900)).toBe(false)
  expect(isBackBy(6000)).toBe(true)
})

test('after a crash of the server, it is the server that is back', () => {
  const interventions = ['crash server at 1s', 'ask tablet put melons=2 at 2s', 'restart server at 5s']
  const captions = captionsOf(pattern, { interventions, untilMs: 8000, parameters: { requestRate: 0 } })
  expect(captions.filter((says) => says.includes('is back'))).toEqual([expect.stringMatching(/^The server is back\./)])
})
