// One missed objective, as the remedies of the catalogue see it.
import type { Client, Component, Design, Objective } from '../../designer/design.ts'
import { findComponent } from '../../designer/document/wiring.ts'
import { KINDS } from '../../designer/kinds.ts'
import type { CallLatency } from '../../designer/measurements/callLatencies.ts'
import { successTargetsOf } from '../../designer/measurements/recentSuccess.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { zoneOf } from '../../designer/zones.ts'
import type { Fault } from '../cases/faults.ts'
import type { ObjectiveViolation } from '../weakPoints.ts'

export type Server = Exclude<Component, Client>

export interface Symptom extends Pick<ObjectiveViolation, 'cause' | 'severity'> {
  readonly design: Design
  readonly fault: Fault | null
  readonly objective: Objective
  /** The component that the fault strikes. Without a fault, the one that gives the most errors, unless one is overloaded. */
  readonly suspect: Server | undefined
  /** The component that ran out of workers. */
  readonly bottleneck: Server | undefined
  /** In normal operation. */
  readonly latencies: readonly CallLatency[]
}

export function symptomOf(
  design: Design,
  fault: Fault | null,
  violation: ObjectiveViolation,
  latencies: readonly CallLatency[],
): Symptom {
  const { cause, severity } = violation
  const objective = objectivesById(design).get(violation.objective) as Objective
  const suspect = serverOf(design, fault ? fault.component : cause.bottleneck ? null : cause.failures[0]?.at)
  const bottleneck = serverOf(design, cause.bottleneck ?? cause.time.find(({ activity }) => activity === 'queue')?.at)
  return { design, fault, objective, cause, severity, suspect, bottleneck, latencies }
}

export const isSlowdown = (fault: Fault | null): boolean => fault?.kind === 'slow' || fault?.kind === 'all-slow'

/** Returns the shortest time within which an objective wants a response. */
export function timeLimitMs(design: Design): number {
  return Math.min(...successTargetsOf(design).map(({ withinMs }) => withinMs))
}

export function serverOf(design: Design, id: string | null | undefined): Server | undefined {
  const component = findComponent(design, id ?? undefined)
  return component?.kind === 'client' ? undefined : component
}

export function serversOf({ components }: Design): Server[] {
  return components.filter((component) => component.kind !== 'client')
}

/** True if a provider runs it: it is not hosted by the user, or it is outside the design's zones. */
export function isProvided(design: Design, server: Server): boolean {
  return !KINDS[server.kind].isHosted || (design.zones !== undefined && zoneOf(design, server, 0) === null)
}
