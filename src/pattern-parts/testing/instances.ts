import type { RunInstant } from '../../pattern-api/walkthrough.ts'
import type { InstanceId, TraceEvent } from '../../sim/trace.ts'

/** Returns the state of each of a node's instances that is not in one of the `final` states, oldest first. */
export function openInstancesAt({ trace }: RunInstant, node: string, ...final: readonly string[]): string[] {
  const states = new Map<InstanceId, string>()
  for (const { instances = [] } of trace)
    for (const record of instances) if (record.node === node) states.set(record.step.instance, record.step.state)
  return [...states].flatMap(([id, state]) => (final.includes(state) ? [] : `${id}: ${state}`))
}

/** Returns the state of one instance after each of its records, with “recovered” before a state that was read from the disk. */
export function statesOfInstance(trace: readonly TraceEvent[], node: string, id: InstanceId): string[] {
  return trace
    .flatMap(({ instances = [] }) => instances)
    .filter((record) => record.node === node && record.step.instance === id)
    .map(({ step: { kind, state } }) => (kind === 'recovered' ? `recovered ${state}` : state))
}
