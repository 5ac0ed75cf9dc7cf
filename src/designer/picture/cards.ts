// A card is one box of the picture. It holds all the replicas of a component, those in one zone, or one of a database's.
import { groups } from 'd3-array'
import { isReplicated } from '../control/configuration.ts'
import type { Component, Design, Zone } from '../design.ts'
import { autoscaleOf, nodeIdsOf } from '../nodeIds.ts'
import { zoneOf } from '../zones.ts'

export interface Card {
  /** The id of its component or of its only node, where it can be. */
  readonly id: string
  readonly component: Component
  readonly nodes: readonly string[]
  /** The region in which it is drawn. */
  readonly zone: Zone | null
  /** The ids of the smallest cards that it stands for. The activity is counted for those. */
  readonly covers: readonly string[]
}

/** Outside the zones, a database with more replicas than this stays a stack. */
const SEPARATE_REPLICAS_MAX = 3

export function smallestCardsOf(design: Design, component: Component): Card[] {
  const ids = nodeIdsOf(component)
  const isSeparate = isReplicated(component) && ids.length <= SEPARATE_REPLICAS_MAX
  const zoneOfNode = (node: string) => zoneOf(design, component, ids.indexOf(node))
  return groups(ids, (node) => zoneOfNode(node) ?? (isSeparate && node)).map(([key, nodes]) => {
    const first = nodes[0] as string
    const isOneNode = nodes.length === 1 && !autoscaleOf(component)
    const id = nodes.length === ids.length ? component.id : isOneNode ? first : `${component.id} ${key}`
    return { id, component, nodes, zone: zoneOfNode(first), covers: [id] }
  })
}

export function wholeCardOf(design: Design, component: Component): Card {
  const covers = smallestCardsOf(design, component).map(({ id }) => id)
  return { id: component.id, component, nodes: nodeIdsOf(component), zone: null, covers }
}
