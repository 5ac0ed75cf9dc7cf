// The nodes n1, n2… form a full mesh. Each has one client, c1, c2…, which is linked to no other node.
import { ids, linkFactory, mesh } from '../../../pattern-parts/topologies.ts'
import type { Topology } from '../../../sim/model.ts'
import type { BlankSettings } from '../parameters.ts'

export const NODE_ROLE = 'node'

/** Each workload has its own client role, so that a client's menu offers only that workload's operations. */
export const clientRoleOf = (workload: string): string => `${workload}-client`

export const nodeIds = (count: number): string[] => ids('n', count)
export const clientIds = (count: number): string[] => ids('c', count)

export const isNode = (id: string): boolean => id.startsWith('n')
export const clientOf = (node: string): string => `c${node.slice(1)}`
export const nodeOf = (client: string): string => `n${client.slice(1)}`

export function topology(settings: BlankSettings, workload: string): Topology {
  const nodes = nodeIds(settings.nodes)
  const link = linkFactory(settings)
  return {
    nodes: [
      ...nodes.map((id) => ({ id, role: NODE_ROLE })),
      ...clientIds(settings.nodes).map((id) => ({ id, role: clientRoleOf(workload), isAttached: true as const })),
    ],
    links: [...mesh(nodes, link), ...nodes.map((node) => link(clientOf(node), node))],
    arrangement: 'ring',
  }
}
