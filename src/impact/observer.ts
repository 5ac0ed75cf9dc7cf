// Simulates a run as far as it is asked to, and tells its state at any instant. Like the page's own simulation, it keeps
// no trace, and resumes from a checkpoint when the run is edited or an earlier instant is requested.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { partitionPoint } from '../sim/replay/partitionPoint.ts'
import {
  advanceSnapshot,
  initialSnapshot,
  type OperationSnapshot,
  type RunSnapshot,
} from '../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../sim/replay/traceFold.ts'
import type { Run } from '../sim/run.ts'
import { createSimulation } from '../sim/simulation.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { checksumFold, type Damage, damageFold } from './damage.ts'

/** Everything that is folded from the first `snapshot.index` events. */
interface Folded {
  readonly snapshot: RunSnapshot
  readonly damage: Damage
  readonly checksum: number
  /** The state of the pattern's own fold. */
  readonly state: unknown
  /** When a limit stopped the run (µs). */
  readonly stoppedAt?: number | undefined
}

export interface Observation extends Folded {
  /** Every request so far, oldest first. */
  requests(): OperationSnapshot[]
}

/** Every run that it is given must differ from the first only in its interventions and its end. Times are in µs. */
export type Observer = (run: Run, t: number) => Observation

/** The events between two saved states. */
const BATCH_SIZE = 4000

export function createObserver(first: Run, pattern: Pattern, fold: TraceFold<unknown> | undefined): Observer {
  const simulation = createSimulation(first, pattern, resolveSettings(pattern, first.variant, first.parameters))
  const start: Folded = {
    snapshot: initialSnapshot(simulation.topology.nodes.map(({ id }) => id)),
    damage: damageFold.start,
    checksum: checksumFold.start,
    state: fold?.start,
  }
  /** The run's history is read once, as far as the last of these. The others are where a replay can start. */
  const saved = [start]
  /** Every request in that history, oldest first. It is replaced on an edit, so that earlier observations stay true. */
  let requests: OperationSnapshot[] = []
  let { interventions, until } = first
  let current = start

  function edit(run: Run): void {
    if (run.until === until && JSON.stringify(run.interventions) === JSON.stringify(interventions)) return
    ;({ interventions, until } = run)
    const unchangedCount = simulation.edit(interventions, until)
    if (lastOf(saved).snapshot.index <= unchangedCount) return
    saved.length = saved.findLastIndex(({ snapshot }) => snapshot.index <= unchangedCount) + 1
    current = lastOf(saved)
    requests = current === start ? [] : requestsUntil(requests, current.snapshot.t)
  }

  function foldBuffered(before: Folded): Folded {
    const { trace, start: offset } = simulation
    const end = offset + trace.length
    const readCount = lastOf(saved).snapshot.index
    let { damage, checksum, state, stoppedAt } = before
    for (let id = before.snapshot.index; id < end; id++) {
      const event = trace[id - offset] as TraceEvent
      damage = damageFold.next(damage, event, id)
      checksum = checksumFold.next(checksum, event, id)
      state = fold?.next(state, event, id)
      if (event.type === 'limit') stoppedAt = event.t
      if (id >= readCount) logRequest(requests, event)
    }
    const snapshot = advanceSnapshot(before.snapshot, { length: end, at: (id) => trace[id - offset] }, end)
    return { snapshot, damage, checksum, state, stoppedAt }
  }

  function save(folded: Folded): void {
    const { index } = folded.snapshot
    if (index <= lastOf(saved).snapshot.index) return
    // The last state only marks how far the history was read, unless it is far enough from the one before.
    const previous = saved.at(-2)
    if (previous && lastOf(saved).snapshot.index - previous.snapshot.index < BATCH_SIZE) saved.pop()
    saved.push(folded)
  }

  return (run, t) => {
    edit(run)
    const nearest = saved.findLast(({ snapshot }) => snapshot.t <= t) as Folded
    if (current.snapshot.t > t || current.snapshot.index < nearest.snapshot.index) current = nearest
    const { index } = current.snapshot
    const isInStep = simulation.start + simulation.trace.length === index && simulation.now <= t
    if (!isInStep) simulation.rewind(index)
    for (let isReached = false; !isReached; ) {
      const { done } = simulation.advance(t, BATCH_SIZE)
      const before = current
      current = foldBuffered(before)
      simulation.discardTrace()
      save(current)
      isReached = done || current.snapshot.index - before.snapshot.index < BATCH_SIZE
    }
    const log = requests
    return { ...current, requests: () => requestsUntil(log, t) }
  }
}

const lastOf = (states: readonly Folded[]) => states.at(-1) as Folded

function logRequest(requests: OperationSnapshot[], event: TraceEvent): void {
  if (event.type === 'operation.invoked') {
    const { id, client, operation, t } = event
    requests.push({ id, client, operation, invoked: t })
  } else if (event.type === 'operation.completed') {
    const { id, t, outcome, value } = event
    // The kernel numbers requests from 1.
    requests[id - 1] = { ...(requests[id - 1] as OperationSnapshot), completed: { t, outcome, value } }
  }
}

/** Returns the requests as they were at `t`. */
function requestsUntil(requests: readonly OperationSnapshot[], t: number): OperationSnapshot[] {
  const count = partitionPoint(requests.length, (index) => (requests[index] as OperationSnapshot).invoked > t)
  return requests.slice(0, count).map((request) => {
    if (!request.completed || request.completed.t <= t) return request
    const { completed: _, ...open } = request
    return open
  })
}
