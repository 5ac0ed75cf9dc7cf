import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('a silence is what the monitor has heard, since the server may have spoken while it was down', () => {
  const interventions = ['crash n1 at 2.2s', 'crash n4 at 6s', 'restart n1 at 11.9s']
  const captions = captionsOf(pattern, { ...situationSpec(pattern, 'your-turn'), interventions, untilMs: 16_000 })
  expect(captions).toContainEqual(expect.stringMatching(/^The monitor has heard nothing from Server C for/))
})
