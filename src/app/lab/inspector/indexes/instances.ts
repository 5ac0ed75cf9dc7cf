// An index of the statechart instances that a node runs, such as the sagas of an orchestrator.
import type { Instances } from '../../../../pattern-api/role.ts'
import { countBefore, createIncrementalReader } from '../../../../sim/replay/incrementalReader.ts'
import type { StateChange } from './stateChanges.ts'

export interface InstanceChange extends StateChange {
  readonly instance: number
  readonly state: string
}

interface InstanceIndex {
  /** The id of the trace event for each entry of `recent`. */
  readonly ids: number[]
  /** The last change of each of the most recently changed instances, newest first. */
  readonly recent: (readonly InstanceChange[])[]
  readonly states: Map<number, string>
}

const MAX_RECENT = 4

export function indexInstances(node: string, { statesIn }: Pick<Instances, 'statesIn'>) {
  return createIncrementalReader<InstanceIndex>(
    () => ({ ids: [], recent: [], states: new Map() }),
    ({ ids, recent, states }, event, id) => {
      if ((event.type === 'message.sent' ? event.from : 'node' in event && event.node) !== node) return
      if (event.type === 'node.crashed') {
        states.clear()
        ids.push(id)
        recent.push([])
      }
      for (const [instance, state] of statesIn(event)) {
        const previous = states.get(instance) ?? null
        if (state === previous) continue
        states.set(instance, state)
        const others = (recent.at(-1) ?? []).filter((change) => change.instance !== instance)
        ids.push(id)
        recent.push([{ instance, previous, state, t: event.t, cause: event.cause }, ...others].slice(0, MAX_RECENT))
      }
    },
  )
}

/** Returns the most recently changed instances within the first `eventCount` trace events, newest first. */
export function recentInstances({ ids, recent }: InstanceIndex, eventCount: number): readonly InstanceChange[] {
  return recent[countBefore(ids, eventCount) - 1] ?? []
}

/** Returns the times (µs) at which an instance changes state, or at which any does if none is given. */
export function changeTimesOf({ recent }: InstanceIndex, instance?: number): number[] {
  return recent.flatMap(([change]) =>
    change && (instance === undefined || change.instance === instance) ? change.t : [],
  )
}
