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

export function withPhase(plan: Plan, nodes: readonly string[], phase: Phase, readyAt?: number): Plan {
  return nodes.reduce((next, node) => {
    if (next.phases[node] === phase) return next
    const { [node]: _, ...others } = next.readyAt
    return {
      ...next,
      phases: { ...next.phases, [node]: phase },
      readyAt: readyAt === undefined ? others : { ...others, [node]: readyAt },
    }
  }, plan)
}
