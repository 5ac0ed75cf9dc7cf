// The requests of every workload, by its id.
import { requests as broadcast } from '../broadcast/requests.ts'
import { requests as distributedLock } from '../distributed-lock/requests.ts'
import { requests as growOnlyCounter } from '../grow-only-counter/requests.ts'
import { requests as linearizableRegister } from '../linearizable-register/requests.ts'
import { requests as uniqueIds } from '../unique-ids/requests.ts'
import type { WorkloadRequests } from './workloadRequests.ts'

export const REQUESTS_BY_WORKLOAD: Readonly<Record<string, WorkloadRequests>> = {
  'unique-ids': uniqueIds,
  broadcast,
  'grow-only-counter': growOnlyCounter,
  'distributed-lock': distributedLock,
  'linearizable-register': linearizableRegister,
}
