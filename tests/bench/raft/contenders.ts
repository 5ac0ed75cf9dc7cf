// The two simulators that raft.bench.ts compares.

import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import pattern from '../../../src/patterns/leader-election/pattern.ts'
import { ENGINE } from '../../../src/sim/run.ts'
import { createSimulation } from '../../../src/sim/simulation.ts'

export { simulateMinimalRaft } from './minimalRaft.ts'

const BATCH_SIZE = 2000

/**
 * Simulates Raft with Faultline's kernel, in batches that are discarded as in the worker. Returns the number of trace
 * events.
 */
export function simulate(untilUs: number, requestRate: number): number {
  const parameters = { requestRate }
  const settings = resolveSettings(pattern, 'raft', parameters)
  const baseRun = { engine: ENGINE, pattern: pattern.card.id, variant: 'raft', parameters, seed: 1, interventions: [] }
  const simulation = createSimulation({ ...baseRun, until: untilUs }, pattern, settings)
  for (let done = false; !done; simulation.discardTrace()) done = simulation.advance(untilUs, BATCH_SIZE).done
  // `start` is the index of the first event still in memory. All events were discarded, so it equals their number.
  return simulation.start
}
