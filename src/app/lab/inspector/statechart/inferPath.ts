import { recording } from '../../../../session/store.ts'
import {
  activeStates,
  type InferredTransitions,
  inferTransitions,
  stimulusOf,
} from '../../../../sim/machine/inferTransitions.ts'
import type { Statechart } from '../../../../sim/machine/statechart.ts'
import { eventAt } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { type Arrow, findTakenArrows } from '../../../../view/statechart/arrows.ts'
import type { StateChange } from '../indexes/stateChanges.ts'

export interface InferredStep extends StateChange {
  readonly trigger: TraceEvent | undefined
  /** Inferred, because the trace records states but not transitions. Null after a crash. */
  readonly inferred: InferredTransitions | null
  /** The ids of the transitions that may have been taken, and their arrows in order. */
  readonly transitions: readonly number[]
  readonly arrows: readonly Arrow[]
}

/** Adds to each of a machine's changes of state its cause, and the transitions that made it. */
export function inferPath(chart: Statechart, changes: readonly StateChange[]): InferredStep[] {
  return changes.map((change) => {
    const { previous, state } = change
    const trigger = eventAt(recording().events, change.cause)
    const inferred = state === null ? null : inferTransitions(chart, previous, state, stimulusOf(trigger))
    const left = activeStates(chart, previous ?? '')
    // A reducer that restarts finds its state on its disk, so the words of a derived arrow would be false.
    const isTaken = (id: number) => left.size > 0 || !chart.transitions[id]?.derived
    const transitions = inferred ? [...inferred.triggered, ...inferred.eventless].filter(isTaken) : []
    return { ...change, trigger, inferred, transitions, arrows: findTakenArrows(chart, transitions, left) }
  })
}
