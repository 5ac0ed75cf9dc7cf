import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Role } from '../../../pattern-api/role.ts'
import { hasStatechart } from '../../../sim/machine/statechart.ts'
import type { NodeSpec, Topology } from '../../../sim/model.ts'
import type { InstanceId } from '../../../sim/trace.ts'

export interface OfferedChart {
  /** The node that runs the machine. */
  readonly spec: NodeSpec
  /** Set if it is the chart of one instance, such as a consumer's group. */
  readonly instance?: InstanceId | undefined
  /** The ids of the nodes that it is about. */
  readonly marked: readonly string[]
}

export function hasChart(role: Role | undefined): boolean {
  return role !== undefined && (role.instances !== undefined || hasStatechart(role.machine))
}

/** Returns the charts of other nodes that a node leads to (see `opensFrom`). */
export function findRelatedCharts(from: NodeSpec, { roles }: Pattern, { nodes }: Topology): OfferedChart[] {
  return nodes.flatMap((spec) => {
    const { opensFrom = [], instanceOf } = roles[spec.role]?.instances ?? {}
    if (!opensFrom.includes(from.role)) return []
    const instance = instanceOf?.(from)
    const members = nodes.filter((node) => opensFrom.includes(node.role) && instanceOf?.(node) === instance)
    return { spec, instance, marked: [spec, ...members].map(({ id }) => id) }
  })
}
