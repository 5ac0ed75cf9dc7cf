// A host is a machine that runs several nodes, like the containers of a pod. A fault that names a host affects all its
// nodes. They share the disk, processor and clock, so the faults in `HOST_WIDE_KINDS` affect them all, even if a single
// node is named. Each node is its own process, so it crashes and pauses alone unless the host is named.
// A zone is named like a host, but its nodes share nothing.
import type { Intervention, InterventionKind, LinkSelector } from '../intervention.ts'
import type { NodeSpec } from '../model.ts'

const HOST_WIDE_KINDS: readonly InterventionKind[] = ['slow', 'skew', 'drift', 'diskLose', 'diskFull', 'diskSlow']

/** Returns the nodes of each host or zone, by name. */
export function hostsOf(nodes: readonly NodeSpec[]): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>()
  for (const { id, zone, host = zone } of nodes)
    if (host !== undefined) hosts.set(host, [...(hosts.get(host) ?? []), id])
  return hosts
}

export const isZone = (id: string, nodes: readonly NodeSpec[]): boolean => nodes.some(({ zone }) => zone === id)

/** Rewrites an intervention as equivalent interventions that name only nodes. */
export function expandHosts(intervention: Intervention, nodes: readonly NodeSpec[]): readonly Intervention[] {
  const hosts = hostsOf(nodes)
  if (hosts.size === 0) return [intervention]
  const nodesOf = (id: string) => hosts.get(id) ?? [id]
  if (intervention.kind === 'partition')
    return [{ ...intervention, groups: intervention.groups.map((group) => group.flatMap(nodesOf)) }]
  if ('link' in intervention) return expandLink(intervention.link, nodes).map((link) => ({ ...intervention, link }))
  if (!('node' in intervention)) return [intervention]
  const host = nodes.find(({ id }) => id === intervention.node)?.host
  const target = HOST_WIDE_KINDS.includes(intervention.kind) && host !== undefined ? host : intervention.node
  return nodesOf(target).map((node) => ({ ...intervention, node }))
}

/**
 * Rewrites a selector as selectors that name only nodes. `host--*` selects only the links that leave the host, because
 * nodes on the same machine do not use the network.
 */
export function expandLink({ a, b, way }: LinkSelector, nodes: readonly NodeSpec[]): readonly LinkSelector[] {
  const hosts = hostsOf(nodes)
  // Expands one end of the link. If the other end is a host, `*` stands for the nodes outside that host.
  const endpoints = (id: string, other: string) => {
    const hostNodes = hosts.get(other)
    if (id !== '*' || !hostNodes) return hosts.get(id) ?? [id]
    return nodes.flatMap((node) => (hostNodes.includes(node.id) ? [] : [node.id]))
  }
  return endpoints(a, b).flatMap((from) => endpoints(b, a).map((to): LinkSelector => ({ a: from, b: to, way })))
}

const cache = new WeakMap<
  readonly Intervention[],
  { readonly nodes: unknown; readonly expanded: readonly Intervention[] }
>()

/** Applies `expandHosts` to a list. The result is cached, so the same arguments return the same array. */
export function expandAllHosts(
  interventions: readonly Intervention[],
  nodes: readonly NodeSpec[],
): readonly Intervention[] {
  if (nodes.every(({ host, zone }) => (host ?? zone) === undefined)) return interventions
  const cached = cache.get(interventions)
  if (cached?.nodes === nodes) return cached.expanded
  const expanded = interventions.flatMap((intervention) => expandHosts(intervention, nodes))
  cache.set(interventions, { nodes, expanded })
  return expanded
}
