// What the control plane has decided, as the page reads it from a run.
import type { RunSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import { controlFields } from '../shownFields.ts'
import { CONTROL_PLANE, initialConfiguration, type Phase, type Phases } from './configuration.ts'
import type { Plan } from './plan.ts'

export type ShownPlan = Pick<Plan, 'phases' | 'readyAt'>

/** While the control plane is down, the plan on its disk still holds. */
export function planAt(design: Design, { nodes }: Pick<RunSnapshot<TraceTypes>, 'nodes'>): ShownPlan {
  const control = nodes[CONTROL_PLANE]
  const saved = control?.disk.plan?.value as Plan | undefined
  const { phases = initialConfiguration(design).phases, readyAt = {} } = { ...saved, ...controlFields.of(control) }
  return { phases, readyAt }
}

/** Returns all the phases, if the event changes any. */
export function phasesIn(event: TraceEvent<TraceTypes>): Phases | undefined {
  return event.type === 'node.context' && event.node === CONTROL_PLANE
    ? controlFields.changedBy(event).phases
    : undefined
}

/** True for a replica that adds no capacity, because the autoscaler does not need it or is still starting it. */
export const isSpare = (phase: Phase | undefined): boolean => phase === 'off' || phase === 'starting'
