// What the monitors of Raft's log know about the servers. When a message leaves, its sender shows the result of the
// event that sent it (see `showsBeforeSending`), since it handles nothing else while it waits for its disk.
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import {
  EMPTY_SERVER_LOG,
  firstDifference,
  nextServerLogs,
  type ServerLog,
  type ServerLogs,
  termOf,
} from '../../../patterns/consensus/claims/serverLogs.ts'
import { serverFields } from '../../../patterns/consensus/protocol/fields.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { sharedFold, type TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageSent, NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import type { ProgramAppendEntries, ProgramRequestVote, ProgramTrace } from '../../raft-election/trace.ts'

export interface Replicas {
  /** The running servers. */
  readonly servers: ServerLogs
  /** By term: its leader, as it last was while it led. */
  readonly leaders: ServerLogs
  /** Each RequestVote and AppendEntries, by the id of the trace event that delivered it. */
  readonly calls: PersistentMap<ProgramRequestVote | ProgramAppendEntries>
}

export const replicasFold = sharedFold<Replicas, ProgramTrace>({
  start: { servers: {}, leaders: {}, calls: EMPTY },
  next: (before, event, id) => {
    if (
      event.type === 'message.delivered' &&
      (event.message.type === 'RequestVote' || event.message.type === 'AppendEntries')
    )
      return { ...before, calls: put(before.calls, String(id), event.message) }
    if (event.type === 'node.crashed') return { ...before, servers: withoutKey(before.servers, event.node) }
    if (event.type !== 'node.state' && event.type !== 'node.context') return before
    const servers = nextServerLogs(before.servers, event)
    const server = servers[event.node]
    if (!server || servers === before.servers) return before
    const leaders = server.isLeader ? withKey(before.leaders, String(server.term), server) : before.leaders
    return { ...before, servers, leaders }
  },
})

export interface WithReplicas<State> {
  readonly replicas: Replicas
  readonly state: State
}

/** Builds a fold that also tracks the servers. `next` receives them as they are after the event. */
export function foldWithReplicas<State>(
  start: State,
  next: (state: State, event: TraceEvent<ProgramTrace>, id: number, replicas: Replicas) => State,
): TraceFold<WithReplicas<State>, ProgramTrace> {
  return sharedFold({
    start: { replicas: replicasFold.start, state: start },
    next: (before, event, id) => {
      const replicas = replicasFold.next(before.replicas, event, id)
      const state = next(before.state, event, id, replicas)
      return replicas === before.replicas && state === before.state ? before : { replicas, state }
    },
  })
}

export const serverOf = ({ servers }: Replicas, node: string): ServerLog => servers[node] ?? EMPTY_SERVER_LOG

export const leaderOf = ({ leaders }: Replicas, term: number): ServerLog => leaders[term] ?? EMPTY_SERVER_LOG

/** Returns the RequestVote or AppendEntries whose handler sent this response, if any. */
export const callAnsweredBy = ({ cause }: MessageSent<ProgramTrace>, { calls }: Replicas) =>
  lookUp(calls, String(cause))

/** Index 0 has term 0, and an index outside the log has none. */
export function termAt({ log }: ServerLog, index: number): number | null {
  return index >= 0 && index <= log.length ? termOf(log[index - 1]) : null
}

/** The number of entries with which both logs begin. */
export const sharedLength = (one: ServerLog, other: ServerLog) => firstDifference(one, other) ?? one.log.length

export const changing =
  (field: 'log' | 'committed') =>
  (event: TraceEvent<ProgramTrace>): event is NodeContext =>
    serverFields.changedBy(event)[field] !== undefined

/** `before` is undefined if the server is starting. */
export function changeIn(event: NodeContext, { servers }: Replicas) {
  return { before: servers[event.node], after: nextServerLogs(servers, event)[event.node] as ServerLog }
}

/** A rule on the changes to one field of a running server. `leader` is the leader of its term. */
export function changeMonitor(
  field: 'log' | 'committed',
  isAllowed: (before: ServerLog, after: ServerLog, leader: ServerLog) => boolean | null,
): Monitor<unknown> {
  return ruleMonitor(replicasFold, changing(field), (event, replicas) => {
    const { before, after } = changeIn(event, replicas)
    return before ? isAllowed(before, after, leaderOf(replicas, after.term)) : null
  })
}
