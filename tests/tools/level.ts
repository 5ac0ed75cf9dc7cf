// A test that repeats one check over many answers, seeds or sizes takes a fixed sample of them, except at the exhaustive
// level. Vitest's tests and Playwright's both use this file. CONTRIBUTING.md says what may be sampled.

/** `npm run test:exhaustive` sets this variable. */
export const isExhaustive = (): boolean => process.env.FAULTLINE_EXHAUSTIVE === '1'

/**
 * Returns the first `count` cases, or all of them at the exhaustive level. So put first the cases that catch the most.
 * A loop that passes its index as `turn` gets the next `count` cases each time, and so covers all of them in the end.
 */
export function sample<Case>(cases: readonly Case[], count = 1, turn = 0): Case[] {
  if (isExhaustive()) return [...cases]
  const first = (turn * count) % cases.length
  return cases.filter((_, index) => (index - first + cases.length) % cases.length < count)
}

/** For cases that are drawn at random: returns how many to draw. */
export function sampleSize(count: number, exhaustiveCount: number): number {
  return isExhaustive() ? exhaustiveCount : count
}
