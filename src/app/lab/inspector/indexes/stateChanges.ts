// An index of a node's state changes, including the re-entry of its current state.

import { forcesReentry, isStateTimer, stimulusOf } from '../../../../sim/machine/inferTransitions.ts'
import type { Statechart } from '../../../../sim/machine/statechart.ts'
import { countBefore, createIncrementalReader } from '../../../../sim/replay/incrementalReader.ts'

export interface StateChange {
  readonly t: number
  /** The previous state, or null when the node starts. */
  readonly previous: string | null
  /** The new state. It is null after a crash, and 'away' if the node has left or has not joined yet. */
  readonly state: string | null
  /** The id of the trace event that caused the change. */
  readonly cause: number | undefined
  /** The reason for a crash that was not caused by an intervention. */
  readonly reason?: string | undefined
}

interface StateChangeIndex {
  /** The id of the trace event for each entry of `changes`. */
  readonly ids: number[]
  readonly changes: StateChange[]
}

/**
 * Indexes the state changes of `node`. The trace has no event for a re-entry, so it is inferred from the restart of one
 * of the state's timers, or of any timer if its trigger allows nothing else, as when a Raft candidate tries again.
 */
export function indexStateChanges(node: string, chart: Statechart) {
  return createIncrementalReader<StateChangeIndex>(
    () => ({ ids: [], changes: [] }),
    ({ ids, changes }, event, id, events) => {
      const { t, cause } = event
      const last = changes.at(-1)
      const add = (previous: string | null, state: string | null, reason?: string) => {
        ids.push(id)
        changes.push({ t, previous, state, cause, reason })
      }
      if (event.type === 'node.state') add(event.previous, event.state)
      else if (event.type === 'node.crashed') add(last?.state ?? null, null, event.reason)
      else if (event.type === 'node.away') add(last?.state ?? null, 'away')
      else if (event.type === 'timer.set' && last && last.state !== null && cause !== undefined) {
        // A timer with the same cause as the last change belongs to that change, so it is not a re-entry.
        const stimulus = cause === last.cause ? null : stimulusOf(events.at(cause))
        if (stimulus && (isStateTimer(chart, last.state, event.timer) || forcesReentry(chart, last.state, stimulus)))
          add(last.state, last.state)
      }
    },
    (event) => 'node' in event && event.node === node,
  )
}

/** Returns the last change within the first `eventCount` trace events. */
export function lastStateChange({ ids, changes }: StateChangeIndex, eventCount: number): StateChange | undefined {
  return changes[countBefore(ids, eventCount) - 1]
}

/** Returns a change, after the node's earlier changes of the same instant. */
export function pathTo({ changes }: StateChangeIndex, last: StateChange): StateChange[] {
  const end = changes.lastIndexOf(last) + 1
  return changes.slice(changes.findLastIndex(({ t }) => t < last.t) + 1, end)
}
