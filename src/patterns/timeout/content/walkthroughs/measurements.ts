// Measurements that the story quotes and checks.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { SERVERS } from '../../claims/work.ts'
import { chainFields } from '../../protocol/server.ts'

export const timedOut = ({ metrics }: RunInstant) => Number(metrics.unknown)
export const succeeded = ({ metrics }: RunInstant) => Number(metrics.ok)
export const wastedMs = ({ metrics }: RunInstant) => Number(metrics.wastedMs)
/** How many servers hold the call. */
export const serversHolding = ({ nodes }: RunInstant, call: number) =>
  SERVERS.filter((id) => chainFields.of(nodes[id]).calls?.includes(call)).length
