// Measures the simulation's share of the time that a crash takes to appear in a ten-minute run: restoring a checkpoint,
// resimulating, copying a batch of events and computing the snapshot. page.bench.ts measures the whole, with rendering.

import { resolveSettings } from '../../src/pattern-api/settings.ts'
import pattern from '../../src/patterns/leader-election/pattern.ts'
import { createRecording } from '../../src/sim/replay/recording.ts'
import { ENGINE } from '../../src/sim/run.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { packEvents, unpackEvents } from '../../src/worker/packEvents.ts'
import type { BenchResult } from './run.ts'

const UNTIL_US = 600_000_000
const FIRST_BATCH_SIZE = 200
const BATCH_SIZE = 2000

export async function measure(): Promise<BenchResult> {
  const parameters = { requestRate: 10 }
  const settings = resolveSettings(pattern, 'raft', parameters)
  const baseRun = { engine: ENGINE, pattern: pattern.card.id, variant: 'raft', parameters, seed: 1, interventions: [] }
  const simulation = createSimulation({ ...baseRun, until: UNTIL_US }, pattern, settings)
  const recording = createRecording(simulation.topology.nodes.map(({ id }) => id))
  const simulateBatch = (maxEvents: number) => {
    const { done } = simulation.advance(UNTIL_US, maxEvents)
    const from = recording.events.length
    recording.append(from, unpackEvents(structuredClone(packEvents(simulation.trace.slice(from - simulation.start)))))
    simulation.discardTrace()
    return done
  }
  for (let done = false; !done;) done = simulateBatch(BATCH_SIZE)
  const table = [0.9, 0.7, 0.5, 0.3, 0.1].map((fraction) => {
    const at = fraction * UNTIL_US
    const startMs = performance.now()
    recording.truncate(simulation.edit([{ kind: 'crash', node: 'n1', at }], UNTIL_US))
    simulateBatch(FIRST_BATCH_SIZE)
    const { status } = recording.snapshotAt(at).nodes.n1 ?? {}
    return {
      minute: at / 60_000_000,
      'ms until the snapshot': Math.round(performance.now() - startMs),
      'status of n1': status,
    }
  })
  return { name: 'Injecting a crash into a 10-minute run, without rendering', table }
}
