// The monitors of what the responses say. Each one reports one kind of slip.
import type { Monitor } from '../../../sim/claim.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { sending } from '../../raft-election/trace.ts'
import { serverOf } from '../../raft-log/monitors/replicas.ts'
import { diagnose, hasCommittedPrefix, type Slip } from './diagnosis.ts'
import { callOfRequest, storeFold } from './store.ts'

/**
 * A response that no client awaits is not judged, and one that several slips could explain is left to the claim of
 * linearizability. Only a read that returns a written value counts as a test, so a log without a store confirms nothing.
 */
export function avoids(slip: Slip): Monitor<unknown> {
  return ruleMonitor(storeFold, sending('response'), ({ from, to, message }, { replicas, state: store }) => {
    const { id, value } = message
    const call = callOfRequest(store, to, id)
    const server = serverOf(replicas, from)
    if (!call?.isOpen || !hasCommittedPrefix(server, store)) return null
    const slips = diagnose({ call, value, from, server }, store)
    if (slips.length === 1 && slips[0] === slip) return false
    return slips.length === 0 && call.isRead && (value ?? null) !== null ? true : null
  })
}
