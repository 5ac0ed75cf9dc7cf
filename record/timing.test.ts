import { expect, test } from 'vitest'
import type { Step } from '../src/pattern-api/walkthrough.ts'
import { US_PER_S } from '../src/sim/time.ts'
import { leadInWaitMs, readingMs } from './timing.ts'

const textOf = (length: number) => ({ en: 'a'.repeat(length), fr: 'a'.repeat(2 * length) })

test('a lead-in can be read before its step ends, however briefly that plays', () => {
  const step = { leadIn: textOf(120) } as Step
  const neededMs = readingMs(step.leadIn.en)
  expect(neededMs).toBeGreaterThanOrEqual(6000)
  expect(leadInWaitMs(step, { from: 0, to: US_PER_S }, 'en')).toBe(neededMs - 3000)
  expect(leadInWaitMs({ ...step, speed: 2 }, { from: 0, to: US_PER_S }, 'en')).toBe(neededMs - 500)
  expect(leadInWaitMs(step, { from: US_PER_S, to: US_PER_S }, 'en')).toBe(neededMs)
})
