// The state of the control plane. Times are in ms, on its own clock.
import type { Report } from '../messages.ts'
import type { Configuration, Phase } from './configuration.ts'

/** What it has decided, and keeps on its disk. */
export type Plan = Configuration & {
  /** When each node that is `starting` or `promoting` will be ready. */
  readonly readyAt: Readonly<Record<string, number>>
}

/** The latest report of each node, and when it arrived. */
export type Heard = Readonly<Record<string, { readonly at: number; readonly report?: Report }>>

/** Returns the same plan if nothing changes. */
export function withPhase(plan: Plan, nodes: readonly string[], phase: Phase, readyAt?: number): Plan {
  const changed = nodes.filter((node) => plan.phases[node] !== phase)
  if (changed.length === 0) return plan
  const others = Object.entries(plan.readyAt).filter(([node]) => !changed.includes(node))
  return {
    epochs: plan.epochs,
    phases: { ...plan.phases, ...Object.fromEntries(changed.map((node) => [node, phase])) },
    readyAt: Object.fromEntries(
      readyAt === undefined ? others : [...others, ...changed.map((node) => [node, readyAt])],
    ),
  }
}
