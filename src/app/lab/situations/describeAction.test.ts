import { expect, test } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { toyPattern } from '../../../pattern-parts/testing/toyPattern.ts'
import { createWording } from '../../../sim/interventions/wording/wording.ts'
import { createInterventionDescriber } from '../../display/narration/interventions.ts'
import { en, fr } from '../../ui/i18n/allTexts.ts'
import { decimalsFor, describeEditedLine, formatActionTime } from './describeAction.ts'

const topology = toyPattern.topology(resolveSettings(toyPattern, 'calm', {}), 'calm', 1)

test.each([en, fr])('an action is shown at the time that the clock shows ($language)', ({ language, format }) => {
  const crash = { kind: 'crash', node: 'n1', at: 896_900 } as const
  const describe = createInterventionDescriber(createWording(toyPattern, topology, language))
  const time = format.clock(crash.at)
  expect(formatActionTime(crash, language)).toBe(time)
  for (const line of [crash, 'crash n1 at 896.9ms']) expect(describe(line).slice(-time.length)).toBe(time)
})

test.each([
  [[16_461_000, 21_102_000, 44_573_000], '16,4–21,1\u202fs'],
  [[16_461_000, 21_102_000, 21_102_000], '16,4–21,1\u202fs'],
  [[16_461_000, 21_102_000, 16_420_000], '16,46–21,1\u202fs'],
  [[2_000_000, 2_003_000, 5_000_000], '2–2,003\u202fs'],
] as const)('a list of the times %j has only the digits that tell them apart', ([from, to, at], expected) => {
  const pause = { kind: 'pause', node: 'n1', from, to } as const
  expect(formatActionTime(pause, 'fr', decimalsFor([pause, { kind: 'heal', at }]))).toBe(expected)
})

test('a notice tells a partition in words, with the names of its nodes', () => {
  const wording = {
    ...createWording(toyPattern, topology, 'en'),
    sentenceNameOf: (id: string) => `Bank ${id.toUpperCase()}`,
  }
  expect(describeEditedLine('partition a | b at 1s', wording)).toBe('partition that isolates Bank A at 1\u202fs')
  expect(describeEditedLine('partition a | b | c at 1s', wording)).toBe('partition into 3 groups at 1\u202fs')
})
