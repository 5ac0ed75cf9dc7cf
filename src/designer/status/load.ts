// Whether the replicas that are running have more work than they can do.
import { trafficOf } from '../../pattern-parts/status/routes.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { getsRequests } from '../control/configuration.ts'
import type { Component } from '../design.ts'
import { findOverloads } from '../document/overloads.ts'
import { findComponent } from '../document/wiring.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import type { Now } from './survey.ts'

/** A shorter queue forms by chance. */
const USUAL_QUEUE = 10

/** Names the replica with the longest queue, if that queue is long or full. */
export function describeSaturation({ components, nodes, isRunning }: Now): LocalizedText | undefined {
  const queuedAt = (node: string) => designFields.of(nodes[node]).queued ?? 0
  const [node] = [...components]
    .filter(
      ([id, server]) =>
        server.kind !== 'client' && isRunning(id) && queuedAt(id) > Math.min(server.queue - 1, USUAL_QUEUE),
    )
    .map(([id]) => id)
    .filter((id) => queuedAt(id) > 1)
    .sort((a, b) => queuedAt(b) - queuedAt(a))
  if (node === undefined) return undefined
  return {
    en: `@${node} has no free worker, and ${queuedAt(node)} requests are waiting`,
    fr: `@${node} n’a plus de worker libre, et ${queuedAt(node)} requêtes attendent`,
  }
}

/** Compares today's traffic with the capacity of the replicas that get requests, in the components that are relevant. */
export function describeOverload(
  now: Now,
  isRelevant: (id: string) => boolean = () => true,
): LocalizedText | undefined {
  const { design, phases } = now
  const servingIn = (component: Component) =>
    nodeIdsOf(component).filter((node) => now.isRunning(node) && getsRequests(phases[node]))
  const components = design.components.map((component): Component => {
    if (component.kind === 'client') return { ...component, rate: component.rate * trafficOf(now) }
    const { autoscale: _, ...fixed } = { autoscale: undefined, ...component }
    return { ...fixed, replicas: Math.max(1, servingIn(component).length) }
  })
  const overload = findOverloads({ ...design, components }).find(({ id }) => isRelevant(id))
  const component = findComponent(design, overload?.id)
  if (!overload || !component) return undefined
  const [node = nodeIdsOf(component)[0], ...others] = servingIn(component)
  const [handled, arriving] = [Math.floor(overload.capacity), Math.ceil(overload.arriving)]
  const [en, fr] = others.length > 0 ? [' and its peers', ' et de ses pairs'] : ['', '']
  return {
    en: `@${node}${en} can handle only ${handled} of ${arriving} requests a second`,
    fr: `la capacité de @${node}${fr} est de ${handled} par seconde, pour ${arriving} requêtes`,
  }
}
