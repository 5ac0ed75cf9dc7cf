// After an edit, the worker may start again from well before the playhead. Its batches wait here until they reach what is on
// screen, so that the picture does not jump back and replay.
import type { TraceBatch } from '../worker/client.ts'

/** Past this many events, the wait would look like a hang, and the picture follows the simulation instead. */
const HELD_EVENTS_MAX = 100_000

interface CatchUp {
  /** Call for each run that is requested. `keepsTrace` is true if the former trace stays on screen meanwhile. */
  start(keepsTrace: boolean): void
  /** Returns the batches to add to the recording now, in order. */
  add(batch: TraceBatch, playheadUs: number): readonly TraceBatch[]
}

export function createCatchUp(): CatchUp {
  let held: TraceBatch[] = []
  /** How far (µs) the trace on screen goes. */
  let recordedUs = 0
  return {
    start(keepsTrace) {
      // The worker builds on the batches that it has sent, even for a run that has been edited since.
      held = keepsTrace ? held.map((batch) => ({ ...batch, current: false })) : []
      if (!keepsTrace) recordedUs = 0
    },
    add(batch, playheadUs) {
      held.push(batch)
      const isBehind = !batch.done && batch.frontierUs < Math.min(playheadUs, recordedUs)
      const count = held.reduce((sum, { events }) => sum + events.length, 0)
      if (!batch.current || (isBehind && count < HELD_EVENTS_MAX)) return []
      recordedUs = batch.frontierUs
      return held.splice(0)
    },
  }
}
