// Each server's term, log and commit index, folded from the trace. A position in a log counts from 0, so it is the
// entry's index minus 1.

import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { serverFields } from '../protocol/fields.ts'

export interface ServerLog {
  readonly isLeader: boolean
  readonly term: number
  /** The number of entries that a snapshot has replaced. */
  readonly compacted: number
  /** The remaining entries, each as its term and its command: "2 x=7". A no-op entry has only a term. */
  readonly log: readonly string[]
  readonly committed: number
}

/** By server. */
export type ServerLogs = Readonly<Record<string, ServerLog>>

export const EMPTY_SERVER_LOG: ServerLog = { isLeader: false, term: 0, compacted: 0, log: [], committed: 0 }

/** Returns the same object if the event changes nothing. */
export function nextServerLogs(logs: ServerLogs, event: TraceEvent<TraceTypes>): ServerLogs {
  if (event.type === 'node.state' || event.type === 'node.crashed') {
    const isLeader = event.type === 'node.state' && event.state === 'leader'
    const before = logs[event.node] ?? EMPTY_SERVER_LOG
    return before.isLeader === isLeader ? logs : { ...logs, [event.node]: { ...before, isLeader } }
  }
  if (event.type !== 'node.context') return logs
  const before = logs[event.node] ?? EMPTY_SERVER_LOG
  const { term, compacted, log, committed } = serverFields.changedBy(event)
  if ([term, compacted, log, committed].every((field) => field === undefined)) return logs
  const next = {
    isLeader: before.isLeader,
    term: term ?? before.term,
    compacted: compacted ?? before.compacted,
    log: log ?? before.log,
    committed: committed ?? before.committed,
  }
  return withKey(logs, event.node, next)
}

/** Includes the compacted entries. */
export const logLength = ({ compacted, log }: ServerLog) => compacted + log.length

/** Returns undefined if the entry does not exist or has been compacted. */
export const entryAt = ({ compacted, log }: ServerLog, position: number): string | undefined =>
  log[position - compacted]

/** Returns the first position at which `other` lacks an entry of `log`, or null. Compacted entries are skipped. */
export function firstDifference(log: ServerLog, other: ServerLog): number | null {
  for (let position = Math.max(log.compacted, other.compacted); position < logLength(log); position++)
    if (entryAt(log, position) !== entryAt(other, position)) return position
  return null
}

export const termOf = (entry: string | undefined) => Number.parseInt(entry ?? '0', 10)

/** Returns an entry's command, such as "x=7", "x?" or "+s6". */
export const commandOf = (entry: string) => (entry.includes(' ') ? entry.slice(entry.indexOf(' ') + 1) : 'no-op')
