// The machines of a pattern that have a statechart: those of its roles, and those of their instances.
import type { AnyStateMachine } from 'xstate'
import type { ChartDisplay, Role } from '../../src/pattern-api/role.ts'
import { type Coverage, instanceCoverageOf } from '../../src/sim/coverage.ts'
import { hasStatechart } from '../../src/sim/machine/statechart.ts'
import type { Model, Topology } from '../../src/sim/model.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'

export interface ChartedMachine {
  /** The role's id, followed by `Instance` for the chart of its instances, as in coverage.ts. */
  readonly owner: string
  readonly machine: AnyStateMachine
  readonly display: ChartDisplay
}

const ownerOfInstances = (role: string) => `${role}Instance`

export function listMachines({ roles }: Pick<Model, 'roles'>): ChartedMachine[] {
  return Object.entries(roles as Readonly<Record<string, Role>>).flatMap(([id, role]) => {
    const { machine, instances } = role
    return [
      ...(hasStatechart(machine) ? [{ owner: id, machine, display: role }] : []),
      ...(instances ? [{ owner: ownerOfInstances(id), machine: instances.machine, display: instances }] : []),
    ]
  })
}

/** Adds the transitions in a trace's records. The kernel's coverage leaves them out, because it guides the search. */
export function withInstances(coverage: Coverage, trace: readonly TraceEvent[], { nodes }: Topology): Coverage {
  const owners = new Map(nodes.map(({ id, role }) => [id, ownerOfInstances(role)]))
  return { ...coverage, ...instanceCoverageOf(trace, owners) }
}
