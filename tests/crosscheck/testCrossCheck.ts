// The cross-check as part of each pattern's tests. `npm run crosscheck` does the same with more and longer runs.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { isExhaustive, sampleSize } from '../tools/level.ts'
import { compareVerdicts, loadCrossCheck, type Sample } from './compare.ts'

const SAMPLE: Sample = { seed: 1, runs: sampleSize(4, 20), maxEvents: 8000 }

export function testCrossCheck(pattern: Pattern): void {
  test('the monitors agree with the naive checks', { tags: 'long' }, async () => {
    const crossCheck = await loadCrossCheck(pattern.card.id)
    const { problems, counts } = compareVerdicts(pattern, crossCheck, SAMPLE)
    expect(problems).toEqual([])
    if (!isExhaustive()) return
    // Require enough definite verdicts, because a naive check that is mostly `borderline` would agree with any monitor.
    for (const [claim, { violated, held, untested, borderline }] of Object.entries(counts)) {
      expect(violated, `runs that violate ${claim}`).toBeGreaterThan(0)
      expect(held, `runs in which ${claim} holds`).toBeGreaterThan(0)
      expect(2 * borderline, `borderline runs of ${claim}`).toBeLessThanOrEqual(violated + held + untested)
    }
  })

  test.each(pattern.variants.map(({ id }) => id))(
    '%s: no claim is reported as held before anything happens',
    (variant) => {
      const simulation = createSimulation(defaultRun(pattern, variant), pattern, resolveSettings(pattern, variant, {}))
      simulation.advance(0)
      const held = simulation.verdicts().filter(({ verdict, untested }) => verdict === 'held' && !untested)
      expect(held, 'Wrap its monitor in `exercisedBy`, from src/sim/claim.ts').toEqual([])
    },
  )
}
