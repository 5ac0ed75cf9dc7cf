// Small building blocks for claims.
import { type Monitor, violatedBy } from '../../sim/claim.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { Disturbance } from '../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'

/** True if an intervention targets one of `nodes`. */
export function targetsNode(interventions: readonly Intervention[], ...nodes: readonly string[]): boolean {
  return interventions.some((intervention) => 'node' in intervention && nodes.includes(intervention.node))
}

interface FirstValues {
  /** The first value observed for each key, with the id of its event. */
  readonly first: PersistentMap<{ readonly value: string; readonly id: number }>
  readonly evidence: readonly number[] | null
}

/**
 * Returns a safety monitor that checks that each key has at most one value. `observe` extracts a key and its value from
 * an event, or returns null if the event has none.
 */
export function atMostOne<T extends TraceTypes = TraceTypes>(
  observe: (event: TraceEvent<T>) => readonly [key: string, value: string] | null,
): Monitor<FirstValues, T> {
  return {
    start: { first: EMPTY, evidence: null },
    next: (state, event, id) => {
      const observation = observe(event)
      if (!observation) return state
      const [key, value] = observation
      const earlier = lookUp(state.first, key)
      if (!earlier) return { ...state, first: put(state.first, key, { value, id }) }
      return earlier.value === value ? state : { ...state, evidence: state.evidence ?? [earlier.id, id] }
    },
    judge: ({ evidence }) => violatedBy(evidence),
  }
}

/** The nodes that are crashed or paused. */
export const unresponsiveNodes = ({ down, faults }: Disturbance): readonly string[] => [
  ...Object.keys(down),
  ...faults.paused,
]
