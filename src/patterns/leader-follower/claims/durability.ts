// The monitor of acknowledged writes: it compares what clients were told with what the leader has written to its disk.
import { type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { entryIndex, entryRecords } from '../protocol/records.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { type Disks, entryAt, nextDisks } from './disks.ts'

interface Durability {
  readonly disks: Disks
  /** By operation id, the log index of each write; 0 until a server has written it. */
  readonly indexes: SortedMap<number>
  /** By operation id, the trace event that acknowledged the write. */
  readonly acknowledged: SortedMap<number>
  /** By server, the latest term for which the monitor told it to lead. */
  readonly terms: Readonly<Record<string, number>>
  /** The server that took over in the highest term. `isActive` is false once it has crashed or stepped down. */
  readonly leader: { readonly id: string; readonly term: number; readonly isActive: boolean }
  readonly hasTakenOver: boolean
  readonly isTested: boolean
  readonly evidence: readonly number[] | null
}

const isLeading = (state: string | null) => state === 'leader' || state === 'alone'

/** Not tested until a leader that took over, after a failover or a restart, has an acknowledged write to keep. */
export const acknowledgedWritesSurvive: Monitor<Durability, ReplicationTrace> = {
  start: {
    disks: {},
    indexes: SortedMap.EMPTY,
    acknowledged: SortedMap.EMPTY,
    terms: {},
    leader: { id: 'leader', term: 1, isActive: true },
    hasTakenOver: false,
    isTested: false,
    evidence: null,
  },
  next: (state, event, id) => (state.evidence ? state : next(withDisks(state, event), event, id)),
  judge: ({ isTested, evidence }) => (isTested || evidence ? violatedBy(evidence) : NOT_EXERCISED),
}

function next(state: Durability, event: TraceEvent<ReplicationTrace>, id: number): Durability {
  const { indexes, acknowledged, terms, leader } = state
  switch (event.type) {
    case 'operation.invoked':
      return event.operation.type === 'put' ? { ...state, indexes: indexes.set(event.id, 0) } : state
    case 'disk.written': {
      const call = entryRecords.writtenBy(event)?.call
      if (call === undefined || indexes.get(call) !== 0) return state
      return { ...state, indexes: indexes.set(call, entryIndex(event.key)) }
    }
    case 'operation.completed': {
      if (event.outcome !== 'ok' || !indexes.has(event.id)) return state
      const after = { ...state, acknowledged: acknowledged.set(event.id, id) }
      return leader.isActive ? check(after, [[event.id, id]], id) : after
    }
    case 'message.delivered': {
      if (event.message.type !== 'news') return state
      const { term, leader: chosen } = event.message
      if (chosen !== event.to || term <= (terms[event.to] ?? 1)) return state
      return { ...state, terms: { ...terms, [event.to]: term } }
    }
    case 'node.crashed':
      return stepDown(state, event.node)
    case 'node.state': {
      if (!isLeading(event.state)) return stepDown(state, event.node)
      const term = terms[event.node] ?? 1
      if (term < leader.term || (leader.isActive && leader.id === event.node)) return state
      return check({ ...state, leader: { id: event.node, term, isActive: true }, hasTakenOver: true }, acknowledged, id)
    }
    default:
      return state
  }
}

function stepDown(state: Durability, node: string): Durability {
  return node === state.leader.id ? { ...state, leader: { ...state.leader, isActive: false } } : state
}

function check(state: Durability, writes: Iterable<readonly [call: number, event: number]>, id: number): Durability {
  for (const [call, acknowledgement] of writes) {
    const entry = entryAt(state.disks, state.leader.id, state.indexes.get(call) ?? 0)
    if (entry?.call !== call) return { ...state, evidence: [...new Set([acknowledgement, id])] }
  }
  return { ...state, isTested: state.hasTakenOver && state.acknowledged.size > 0 }
}

function withDisks(state: Durability, event: TraceEvent<ReplicationTrace>): Durability {
  const disks = nextDisks(state.disks, event)
  return disks === state.disks ? state : { ...state, disks }
}
