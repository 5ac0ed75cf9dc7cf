// Availability zones fail independently of each other (Amazon Builders' Library, "Static stability using Availability
// Zones"). A fault that names one, as in `crash zone-a at 5s`, strikes every replica in it.
// Simplified: links between zones are as fast as any other, and callers do not prefer their own zone.
import type { Component, Design, Zone } from './design.ts'
import { KINDS } from './kinds.ts'
import { nodeIdsOf } from './nodeIds.ts'

const ZONES: readonly Zone[] = ['a', 'b', 'c']

export const zonesOf = ({ zones = 0 }: Pick<Design, 'zones'>): readonly Zone[] => ZONES.slice(0, zones)

/** The name of a zone in fault lines. */
export const zoneId = (zone: Zone): string => `zone-${zone}`

/** Includes the replicas that an autoscaler has not started. */
export function zonesOfReplicas(design: Pick<Design, 'zones'>, component: Component): (Zone | null)[] {
  return nodeIdsOf(component).map((_, index) => zoneOf(design, component, index))
}

/** Returns the zone of the replica with this index, or null if it is in none. Replicas take the zones in turn. */
export function zoneOf(design: Pick<Design, 'zones'>, component: Component, index: number): Zone | null {
  const zones = zonesOf(design)
  if (zones.length === 0 || component.kind === 'client' || !KINDS[component.kind].isHosted) return null
  if (component.zone === 'regional') return null
  if (component.zone) return component.zone
  // A single load balancer stands for a managed one.
  if (component.kind === 'load-balancer' && component.replicas === 1) return null
  return zones[index % zones.length] as Zone
}
