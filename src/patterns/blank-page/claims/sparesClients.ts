import type { Intervention } from '../../../sim/intervention.ts'
import { clientOf, isNode } from '../protocol/cluster.ts'

/** True if no fault can hit a client or its link. A fault on a single message might, so it does not qualify. */
export function sparesClients(interventions: readonly Intervention[]): boolean {
  return interventions.every((fault) => {
    if ('link' in fault) return isNode(fault.link.a) && isNode(fault.link.b)
    if ('node' in fault) return isNode(fault.node)
    return fault.kind === 'partition' ? !separatesClient(fault.groups) : !('message' in fault)
  })
}

function separatesClient(groups: readonly (readonly string[])[]): boolean {
  return groups.some((group) => {
    const elsewhere = groups.filter((other) => other !== group).flat()
    return group.some((id) => isNode(id) && elsewhere.includes(clientOf(id)))
  })
}
