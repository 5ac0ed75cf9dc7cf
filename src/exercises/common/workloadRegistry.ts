// The requests of every workload, by its id.
import { requests as uniqueIds } from '../unique-ids/requests.ts'
import type { WorkloadRequests } from './workloadRequests.ts'

export const REQUESTS_BY_WORKLOAD: Readonly<Record<string, WorkloadRequests>> = {
  'unique-ids': uniqueIds,
}
