import type { RunInstant } from '../../pattern-api/walkthrough.ts'
import type { InstanceId } from '../../sim/trace.ts'

/** Returns the state of each of a node's instances that is not in one of the `final` states, oldest first. */
export function openInstancesAt({ trace }: RunInstant, node: string, ...final: readonly string[]): string[] {
  const states = new Map<InstanceId, string>()
  for (const { instances = [] } of trace)
    for (const record of instances) if (record.node === node) states.set(record.step.instance, record.step.state)
  return [...states].flatMap(([id, state]) => (final.includes(state) ? [] : `${id}: ${state}`))
}
