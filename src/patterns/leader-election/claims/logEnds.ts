// Each Raft node's term and last entry, folded from the trace.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { LastEntry } from '../../../pattern-parts/raft/log.ts'
import type { NodeContext } from '../../../sim/trace.ts'
import { raftFields } from '../protocol/raft.ts'

export interface LogEnd extends LastEntry {
  readonly term: number
}

/** By node. It stays empty in the bully and ring algorithms. */
export type LogEnds = Readonly<Record<string, LogEnd>>

export const EMPTY_LOG_END: LogEnd = { term: 0, lastLogIndex: 0, lastLogTerm: 0 }

/** Returns the same object if the event shows none of these fields. */
export function nextLogEnds(ends: LogEnds, event: NodeContext): LogEnds {
  const changes = raftFields.changedBy(event)
  if ((changes.term ?? changes.lastLogIndex ?? changes.lastLogTerm) === undefined) return ends
  const { term, lastLogIndex, lastLogTerm } = { ...(ends[event.node] ?? EMPTY_LOG_END), ...changes }
  return withKey(ends, event.node, { term, lastLogIndex, lastLogTerm })
}
