// A system that is still starting is `stopped` for a moment, and a harmless fault must not hold it there.
// @module-tag long
import { expect, test } from 'vitest'
import { patterns } from '../../../src/api/index.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { parseLines } from '../../recovery/repairedRuns.ts'

/** Returns the sentences of the `stopped` statuses in a variant's first seconds. */
function stopsOf(pattern: Pattern, variant: string, lines: readonly string[]): string[] {
  const run = { ...defaultRun(pattern, variant), until: 4 * US_PER_S, interventions: parseLines(lines) }
  const { changes } = createObserver(run, pattern)(run, run.until).history
  return changes.filter(({ level }) => level === 'stopped').map(({ says }) => says.en)
}

test.each(patterns.map(({ id }) => id))('an early delay of 1 ms adds no stop to any variant of %s', async (id) => {
  const pattern = (await loadPattern(id)) as Pattern
  for (const { id: variant } of pattern.variants)
    expect(stopsOf(pattern, variant, ['delay +1ms on * from 50ms']), variant).toEqual(stopsOf(pattern, variant, []))
})
