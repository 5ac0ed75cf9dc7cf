// Simulates a run outside the page, as far as it is asked to, and keeps its history. Like the page's own simulation, it
// resumes from a checkpoint when the run is edited.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { SEGMENT_SIZE } from '../sim/limits.ts'
import type { NodeSnapshot } from '../sim/replay/nodeSnapshot.ts'
import { createRecording } from '../sim/replay/recording.ts'
import type { Run } from '../sim/run.ts'
import { type ClaimVerdict, createSimulation } from '../sim/simulation.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { createStatusHistory, type StatusHistory } from './status/statusHistory.ts'

export interface Observation {
  /** It is shared, so it is only valid until the observer is given another version of the run. */
  readonly history: StatusHistory
  /** The instant that was asked for, or an earlier one at which the run ended or reached a limit (µs). */
  readonly t: number
  /** The ids of the claims that are violated by then. */
  readonly violated: readonly string[]
  /** The ids of those that hold and have been tested, as far as the run has been simulated. */
  readonly held: readonly string[]
  /** The ids of those that still wait for progress there, and so may yet be violated. */
  readonly pending: readonly string[]
  /** About how many events there are by then. */
  readonly eventCount: number
  /** The nodes, as far as the run has been simulated. */
  lastNodes(): NodeSnapshot[]
}

/**
 * Every run that it is given must differ from the first only in its lines and its end. `t` is in µs. `read` gets the events
 * that this call simulates, which is all of them the first time.
 */
export type Observer = (run: Run, t: number, read?: (event: TraceEvent) => void) => Observation

const BATCH_SIZE = 4096
const BUFFERED_EVENTS = 4 * SEGMENT_SIZE

export function createObserver(first: Run, pattern: Pattern): Observer {
  const simulation = createSimulation(first, pattern, resolveSettings(pattern, first.variant, first.parameters))
  const recording = createRecording(
    simulation.topology.nodes.map(({ id }) => id),
    BUFFERED_EVENTS,
  )
  const history = createStatusHistory(first, pattern, () => recording)
  let current = first

  function edit(run: Run): void {
    current = run
    history.edit(run)
    const unchangedCount = simulation.edit(run.interventions, run.until)
    if (unchangedCount >= recording.events.length) return
    recording.truncate(unchangedCount)
    if (recording.events.length < simulation.start) simulation.rewind(recording.events.length)
  }

  return (run, t, read) => {
    if (run !== current) edit(run)
    const end = Math.min(t, run.until)
    for (let isReached = false; !isReached;) {
      const { done } = simulation.advance(end, BATCH_SIZE)
      const { trace, start } = simulation
      const from = recording.events.length
      const events = trace.slice(from - start)
      recording.append(from, events)
      if (read) for (const event of events) read(event)
      simulation.discardTrace()
      history.extend(simulation.now)
      isReached = done || simulation.now >= end
    }
    const isViolated = ({ verdict, at = 0 }: ClaimVerdict) => verdict === 'violated' && at <= end
    const isHeld = ({ verdict, untested, undecided }: ClaimVerdict) => verdict === 'held' && !untested && !undecided
    const verdicts = simulation.verdicts()
    return {
      history,
      t: Math.min(end, simulation.now),
      violated: verdicts.filter(isViolated).map(({ id }) => id),
      held: verdicts.filter(isHeld).map(({ id }) => id),
      pending: verdicts.filter(({ verdict }) => verdict === 'pending').map(({ id }) => id),
      eventCount: recording.total * Math.min(1, end / (simulation.now || 1)),
      lastNodes: () => Object.values(recording.snapshotAt(simulation.now).nodes),
    }
  }
}
