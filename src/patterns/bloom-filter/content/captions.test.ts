import { expect, test } from 'vitest'
import { captionsOf } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { MANUAL } from './situations.ts'

test.each([
  ['cacheShield', 'the store need not search'],
  ['spamList', 'this sender is not blocked'],
])('in %s, a bit at 0 means that %s', (variant, gain) => {
  const spec = { variant, parameters: MANUAL, interventions: ['ask client get key=kim at 500ms'], untilMs: 2000 }
  expect(captionsOf(pattern, spec)).toContain(`A bit of “kim” is 0, so ${gain}.`)
})
