// Each replica of a component is one node of the simulation. Faults and trace events name nodes.
import type { Autoscale, Client, Component, Design, Server } from './design.ts'

type Replicated =
  | Pick<Client, 'kind' | 'id'>
  | (Pick<Server, 'id' | 'replicas'> & { readonly kind: Exclude<Component['kind'], 'client'> })

export function autoscaleOf(component: Pick<Component, 'kind'>): Autoscale | undefined {
  return 'autoscale' in component ? (component.autoscale as Autoscale | undefined) : undefined
}

/**
 * Returns the ids of a component's replicas: `api-1`, `api-2` and so on, or just `api` if there is only one. They
 * include those that an autoscaler may start.
 */
export function nodeIdsOf(component: Replicated): readonly string[] {
  const length = component.kind === 'client' ? 1 : (autoscaleOf(component)?.max ?? component.replicas)
  return length === 1 ? [component.id] : Array.from({ length }, (_, index) => `${component.id}-${index + 1}`)
}

/** Returns the replicas that run at the start. */
export function initialNodesOf(component: Replicated): readonly string[] {
  return nodeIdsOf(component).slice(0, component.kind === 'client' ? 1 : component.replicas)
}

/** Maps the id of every node, except the control plane's, to its component. */
export function componentsByNode({ components }: Pick<Design, 'components'>): ReadonlyMap<string, Component> {
  return new Map(components.flatMap((component) => nodeIdsOf(component).map((node) => [node, component] as const)))
}
