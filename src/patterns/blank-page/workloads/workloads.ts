// The workloads, from the easiest to the hardest.
import { broadcast } from './broadcast/workload.ts'
import { distributedLock } from './distributed-lock/workload.ts'
import { growOnlyCounter } from './grow-only-counter/workload.ts'
import { linearizableRegister } from './linearizable-register/workload.ts'
import { uniqueIds } from './unique-ids/workload.ts'
import type { Workload } from './workload.ts'

export const workloads: readonly Workload[] = [
  uniqueIds,
  broadcast,
  growOnlyCounter,
  distributedLock,
  linearizableRegister,
]

export function workloadOf(id: string): Workload {
  const workload = workloads.find(({ variant }) => variant.id === id)
  if (!workload) throw new Error(`Unknown workload “${id}”.`)
  return workload
}
