// The nodes and links of a design. Every replica of a caller is linked to every replica of the component that it calls.
import type { LinkSpec, NodeSpec, Topology } from '../../sim/model.ts'
import { nodeName, properName } from '../../text/nodeNames.ts'
import { CONTROL_PLANE, isReplicated, reportingNodes } from '../control/configuration.ts'
import type { Component, Design } from '../design.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { zoneId, zoneOf } from '../zones.ts'

const CONTROL_NODE: NodeSpec = {
  id: CONTROL_PLANE,
  role: CONTROL_PLANE,
  name: nodeName('the control plane', 'le plan de contrôle'),
}

export function topologyOf(design: Design): Topology {
  const { components, network } = design
  const controlLinks = reportingNodes(design).map((b) => ({ a: CONTROL_PLANE, b, ...network }))
  const replicationLinks = components
    .filter(isReplicated)
    .map(nodeIdsOf)
    .flatMap((nodes) => nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => ({ a, b, ...network }))))
  return {
    nodes: [...components.flatMap((one) => nodesOf(design, one)), ...(controlLinks.length > 0 ? [CONTROL_NODE] : [])],
    links: [...linksOf(design), ...replicationLinks, ...controlLinks],
    arrangement: 'columns',
  }
}

export const roleIdOf = (component: Component): string =>
  isReplicated(component) ? 'replicated-database' : component.kind

function nodesOf(design: Design, component: Component): NodeSpec[] {
  const ids = nodeIdsOf(component)
  const { name } = component
  return ids.map((id, index) => {
    const label = name !== undefined && ids.length > 1 ? `${name} ${index + 1}` : (name ?? id)
    const zone = zoneOf(design, component, index)
    const node = { id, role: roleIdOf(component), name: properName(label), line: component.id }
    return zone ? { ...node, zone: zoneId(zone) } : node
  })
}

/** A worker may publish to its own queue. A link serves both directions, so only the first of those two connections has any. */
export function linkedConnections({ connections }: Pick<Design, 'connections'>): Design['connections'] {
  return connections.filter(
    ({ from, to }, index) => !connections.slice(0, index).some((other) => other.from === to && other.to === from),
  )
}

function linksOf({ components, connections, network }: Design): LinkSpec[] {
  const nodes = new Map(components.map((component) => [component.id, nodeIdsOf(component)]))
  return linkedConnections({ connections }).flatMap(({ from, to }) =>
    (nodes.get(from) ?? []).flatMap((a) => (nodes.get(to) ?? []).map((b) => ({ a, b, ...network, unordered: true }))),
  )
}
