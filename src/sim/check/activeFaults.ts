import type { Intervention } from '../intervention.ts'
import { activeLines } from '../interventions/activeFaults.ts'
import { printIntervention } from '../interventions/syntax/print.ts'
import type { TraceEvent } from '../trace.ts'

/**
 * Returns the faults that are active at `t` (µs), the end of `trace`, as script lines. A node that is down appears as a
 * crash or a kill.
 */
export function describeActiveFaults(
  interventions: readonly Intervention[],
  trace: readonly TraceEvent[],
  t: number,
): string[] {
  const active = activeLines(interventions, t)
  const partitions = active.filter(({ kind }) => kind === 'partition')
  const others = active.filter(({ kind }) => kind !== 'partition')
  const crashes = new Map<string, Intervention>()
  for (const event of trace) {
    if (event.type === 'node.crashed')
      crashes.set(event.node, { kind: event.reason === 'killed' ? 'kill' : 'crash', node: event.node, at: event.t })
    if (event.type === 'node.restarted') crashes.delete(event.node)
  }
  return [...partitions, ...others, ...crashes.values()].map(printIntervention)
}
