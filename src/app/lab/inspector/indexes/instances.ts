// An index of the statechart instances that a node runs, such as the sagas of an orchestrator.
import type { Instances } from '../../../../pattern-api/role.ts'
import { forcesReentry, stimulusOf } from '../../../../sim/machine/inferTransitions.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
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
  /** The last change of every instance. */
  readonly latest: Map<number, InstanceChange>
}

const MAX_RECENT = 4

/** Indexes the instances' changes of state. A re-entry is inferred from a message that its trigger makes the node send. */
export function indexInstances(node: string, { machine, statesIn }: Pick<Instances, 'machine' | 'statesIn'>) {
  const chart = statechartOf(machine)
  return createIncrementalReader<InstanceIndex>(
    () => ({ ids: [], recent: [], latest: new Map() }),
    ({ ids, recent, latest }, event, id, events) => {
      if ((event.type === 'message.sent' ? event.from : 'node' in event && event.node) !== node) return
      if (event.type === 'node.crashed') {
        latest.clear()
        ids.push(id)
        recent.push([])
      }
      const { t, cause } = event
      const stimulus = event.type === 'message.sent' && cause !== undefined && stimulusOf(events.at(cause))
      for (const [instance, state] of statesIn(event)) {
        const last = latest.get(instance)
        const isReentry = stimulus && cause !== last?.cause && forcesReentry(chart, state, stimulus)
        if (state === last?.state && !isReentry) continue
        const change = { instance, previous: last?.state ?? null, state, t, cause }
        latest.set(instance, change)
        const others = (recent.at(-1) ?? []).filter((other) => other.instance !== instance)
        ids.push(id)
        recent.push([change, ...others].slice(0, MAX_RECENT))
      }
    },
  )
}

/** Returns the most recently changed instances within the first `eventCount` trace events, newest first. */
export function recentInstances({ ids, recent }: InstanceIndex, eventCount: number): readonly InstanceChange[] {
  return recent[countBefore(ids, eventCount) - 1] ?? []
}

/** Returns the changes of an instance in order, or those of all if none is given. */
export function listInstanceChanges({ recent }: InstanceIndex, instance?: number): InstanceChange[] {
  return recent.flatMap(([change]) =>
    change && (instance === undefined || change.instance === instance) ? change : [],
  )
}
