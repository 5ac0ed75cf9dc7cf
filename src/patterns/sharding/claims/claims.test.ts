import { expect, test } from 'vitest'
import { countReferences } from '../../../pattern-parts/testing/memory.ts'
import { simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

const CHECKPOINT_SPACING = 1000
/** The monitors need about 63, mostly for the history that the linearizability check keeps. */
const MAX_REFERENCES_PER_OPERATION = 72

test('checkpoints of the monitors retain a small amount of memory per operation', { tags: 'long' }, () => {
  const { trace, settings, run } = simulateSpec(pattern, { untilMs: 60_000 })
  const checkpoints: unknown[] = []
  for (const claim of pattern.claims) {
    const monitor = claim.monitor(settings, run.variant)
    let state = monitor.start
    for (const [id, event] of trace.entries()) {
      state = monitor.next(state, event, id)
      if (id % CHECKPOINT_SPACING === 0) checkpoints.push(state)
    }
    expect(monitor.judge(state).verdict).toBe('held')
  }
  const operations = trace.filter(({ type }) => type === 'operation.completed').length
  expect(countReferences(...checkpoints) / operations).toBeLessThan(MAX_REFERENCES_PER_OPERATION)
})
