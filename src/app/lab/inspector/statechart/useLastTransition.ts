import { useMemo } from 'react'
import { recording } from '../../../../session/store.ts'
import {
  activeStates,
  type InferredTransitions,
  inferTransitions,
  stimulusOf,
} from '../../../../sim/machine/inferTransitions.ts'
import type { Statechart } from '../../../../sim/machine/statechart.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { type Arrow, findTakenArrows } from '../../../../view/statechart/arrows.ts'
import type { StateChange } from '../indexes/stateChanges.ts'

export interface LastTransitionInfo {
  /** Undefined before the machine has started. */
  readonly stateChange: StateChange | undefined
  readonly cause: TraceEvent | undefined
  /** Inferred, because the trace records states but not transitions. Null before the start and after a crash. */
  readonly inferred: InferredTransitions | null
  /** The ids of the transitions that may have been taken. */
  readonly highlighted: ReadonlySet<number>
  /** Their arrows in order, and the ids of those. */
  readonly arrows: readonly Arrow[]
  readonly taken: ReadonlySet<string>
}

/** Returns the transitions that made a machine's last change of state, and their cause. */
export function useLastTransition(chart: Statechart, stateChange: StateChange | undefined): LastTransitionInfo {
  return useMemo(() => {
    const cause = stateChange?.cause === undefined ? undefined : recording().events.at(stateChange.cause)
    const inferred =
      stateChange && stateChange.state !== null
        ? inferTransitions(chart, stateChange.previous, stateChange.state, stimulusOf(cause))
        : null
    const left = activeStates(chart, stateChange?.previous ?? '')
    // A reducer that restarts finds its state on its disk, so the words of a derived arrow would be false.
    const isTaken = (id: number) => left.size > 0 || !chart.transitions[id]?.derived
    const ids = inferred ? [...inferred.triggered, ...inferred.eventless].filter(isTaken) : []
    const arrows = findTakenArrows(chart, ids, left)
    return {
      stateChange,
      cause,
      inferred,
      highlighted: new Set(ids),
      arrows,
      taken: new Set(arrows.map(({ id }) => id)),
    }
  }, [chart, stateChange])
}
