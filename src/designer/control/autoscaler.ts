// Decides how many replicas a component needs, like Kubernetes' HorizontalPodAutoscaler ("Horizontal Pod Autoscaling":
// "Algorithm details" and "Default behavior").
// Simplified: the metric is the share of busy workers, which includes those that wait for a call. A silent replica is
// replaced at the next decision, where Kubernetes takes minutes, and it still counts towards `max`.
import type { Autoscale, Service, Worker } from '../design.ts'
import { nodesIn } from './configuration.ts'
import { type Plan, withPhase } from './plan.ts'

export type Autoscaled = (Service | Worker) & { readonly autoscale: Autoscale }

/** What it remembers about one component. */
export interface Scaler {
  readonly decidesAt: number
  /** By node: the `busyPercent` of each report since the last decision. */
  readonly samples: Readonly<Record<string, readonly number[]>>
  /** The decisions of the stabilisation window. */
  readonly recent: readonly { readonly at: number; readonly wanted: number }[]
}

/** A load within this share of the target changes nothing. */
const TOLERANCE = 0.1
/** One decision adds this many replicas, or doubles them if that is more. */
const STEP_MAX = 4

const mean = (values: readonly number[] = []): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length)

export function scale(
  before: Plan,
  scaler: Scaler,
  component: Autoscaled,
  isSilent: (node: string) => boolean,
  now: number,
): { plan: Plan; scaler: Scaler } {
  const { max, targetPercent, startMs, periodMs, stabilizeMs } = component.autoscale
  const wasRunning = nodesIn(before.phases, component, 'serving', 'starting', 'draining')
  let plan = withPhase(before, wasRunning.filter(isSilent), 'lost')
  const running = wasRunning.filter((node) => !isSilent(node))

  // The replicas that the load needs: their number, times the ratio of their utilisation to the target.
  const needed = running.reduce((sum, node) => sum + mean(scaler.samples[node]), 0) / targetPercent
  const isNearTarget = Math.abs(needed - running.length) <= TOLERANCE * running.length
  const wanted = Math.max(component.replicas, isNearTarget ? running.length : Math.ceil(needed))
  const recent = [...scaler.recent.filter(({ at }) => at > now - stabilizeMs), { at: now, wanted }]

  const limit = Math.min(max, running.length + Math.max(STEP_MAX, running.length))
  const missing = Math.max(0, Math.min(wanted, limit) - running.length)
  const spares = nodesIn(plan.phases, component, 'off').filter((node) => !isSilent(node))
  plan = withPhase(plan, spares.slice(0, missing), 'starting', now + startMs)
  plan = withPhase(plan, running.slice(Math.max(...recent.map((decision) => decision.wanted))), 'off')
  return { plan, scaler: { decidesAt: now + periodMs, samples: {}, recent } }
}
