// Simulates one long run and records its trace as the worker and the page do.

import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { BUFFERED_EVENTS_MAX } from '../../../src/sim/limits.ts'
import { createRecording } from '../../../src/sim/replay/recording.ts'
import { ENGINE, type Settings } from '../../../src/sim/run.ts'
import { createSimulation } from '../../../src/sim/simulation.ts'
import { currentLanes } from '../../../src/view/timeline/lanes/lanes.ts'

const BATCH_SIZE = 2000

export async function measureLongRun(id: string, parameters: Settings, until: number): Promise<object> {
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error('no such pattern')
  const variant = pattern.variants[0]?.id ?? ''
  const settings = resolveSettings(pattern, variant, parameters)
  const baseRun = { engine: ENGINE, pattern: pattern.card.id, variant, parameters, seed: 1, interventions: [] }
  const simulation = createSimulation({ ...baseRun, until }, pattern, settings)
  const recording = createRecording(simulation.topology.nodes.map(({ id }) => id))
  const heapMegabytes = () => {
    globalThis.gc?.()
    return Math.round(process.memoryUsage().heapUsed / 1e6)
  }
  const simulateBatch = () => {
    const { done } = simulation.advance(until, BATCH_SIZE)
    const from = recording.events.length
    recording.append(from, simulation.trace.slice(from - simulation.start))
    simulation.discardTrace()
    return done
  }

  const startMs = performance.now()
  const initialMb = heapMegabytes()
  let bufferFullMb = 0
  let middleMb = 0
  for (let done = false; !done;) {
    done = simulateBatch()
    // The result is unused. The call builds the timeline's lanes, so that their time and memory are measured too.
    currentLanes(recording.events)
    if (bufferFullMb === 0 && recording.total > BUFFERED_EVENTS_MAX) bufferFullMb = heapMegabytes() - initialMb
    if (middleMb === 0 && simulation.furthestUs > until / 2) middleMb = heapMegabytes() - initialMb
  }
  const elapsedMs = performance.now() - startMs
  const total = recording.total
  const finalMb = heapMegabytes() - initialMb

  const seekTimes = [0.1, 0.5, 0.9].map((fraction) => {
    const seekStartMs = performance.now()
    // Seek within the time that was actually simulated, because a limit may have stopped the run before `until`.
    const t = fraction * simulation.furthestUs
    if (!recording.canReachByAppending(t)) simulation.rewind(recording.resetAround(t))
    while (!recording.isBuffered(t)) simulateBatch()
    return performance.now() - seekStartMs
  })
  return {
    pattern: id,
    minutes: Math.round(simulation.furthestUs / 6_000_000) / 10,
    'trace events': total,
    'events per second': Math.round(total / (elapsedMs / 1000)),
    'MB after 1M events': bufferFullMb,
    'MB halfway': middleMb,
    'MB at the end': finalMb,
    ratio: Math.round((finalMb / (bufferFullMb || finalMb)) * 100) / 100,
    'slowest seek (ms)': Math.round(Math.max(...seekTimes)),
  }
}
