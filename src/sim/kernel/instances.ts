// Records the steps of a node's statechart instances. A record rides on a trace event instead of being one, so it shifts
// no event's id, and neither the monitors nor the limits see it.
import type { InstanceRecord, InstanceStep } from '../trace.ts'
import type { Kernel, MutableEvent } from './kernel.ts'
import type { PendingEffect } from './world.ts'

export const isInstanceRecord = (action: PendingEffect): boolean =>
  action.type === 'effect' && action.name === 'recordInstance'

export function recordInstance({ world, trace, cause }: Kernel, node: string, step: InstanceStep): void {
  const record = { t: world.now, node, cause, step }
  const last: MutableEvent | undefined = trace[trace.length - 1]
  // An earlier instant's event must not change, because it may have gone to the page already.
  if (last?.t !== world.now) world.waitingRecords = [...(world.waitingRecords ?? []), record]
  else if (last.instances) (last.instances as InstanceRecord[]).push(record)
  else last.instances = [record]
}
