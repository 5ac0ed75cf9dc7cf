// A fold over the trace that keeps the client's latest operations, and recognizes stale reads among them.

import { isUpToDate } from '../../../pattern-parts/raft/log.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { Json } from '../../../sim/json.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { Outcome, TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { Position } from '../protocol/positions.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'

/** A value that the client has written or read, and the log position in the server's response. */
interface Observation {
  readonly value: Json
  readonly at: Position
}

export interface ClientOperation {
  readonly id: number
  readonly isWrite: boolean
  readonly key: string
  readonly value: Json
  /** The client's latest observation of the key when the operation began. */
  readonly known: Observation | undefined
  readonly response?: { readonly at: Position }
  readonly outcome?: Outcome
}

export interface Operations {
  readonly recent: readonly ClientOperation[]
  /** The latest observation of each key. */
  readonly known: PersistentMap<Observation>
}

const MAX_RECENT = 20

/** True if a read returned an older value than one that the client had already written or read. */
export function isStale({ isWrite, value, known, response }: ClientOperation): boolean {
  return !isWrite && !!known && !!response && value !== known.value && !isUpToDate(response.at, known.at)
}

function update(state: Operations, id: number, change: Partial<ClientOperation>): Operations {
  const recent = state.recent.map((operation) =>
    operation.id === id && !operation.outcome ? { ...operation, ...change } : operation,
  )
  return { ...state, recent }
}

function observe(state: Operations, id: number): Operations {
  const operation = state.recent.find((candidate) => candidate.id === id)
  if (!operation?.response) return state
  const { key, value, response } = operation
  const known = lookUp(state.known, key)
  if (known && !isUpToDate(response.at, known.at)) return state
  return { ...state, known: put(state.known, key, { value, at: response.at }) }
}

export const operationsFold: TraceFold<Operations, ReplicationTrace> = {
  start: { recent: [], known: EMPTY },
  next(state, event) {
    switch (event.type) {
      case 'operation.invoked': {
        const { type, value = null } = event.operation
        const key = String(event.operation.key ?? 'x')
        const operation = { id: event.id, isWrite: type === 'put', key, value, known: lookUp(state.known, key) }
        return { ...state, recent: [...state.recent, operation].slice(-MAX_RECENT) }
      }
      case 'message.delivered': {
        const { message } = event
        if (message.type !== 'saved' && message.type !== 'found') return state
        const { type, call, value, at } = message
        return update(state, call, { response: { at }, ...(type === 'found' && { value }) })
      }
      case 'operation.completed':
        return observe(update(state, event.id, { outcome: event.outcome }), event.id)
      case 'node.crashed':
        return event.node === 'client' ? operationsFold.start : state
      default:
        return state
    }
  },
}

export const recentReads = (trace: Iterable<TraceEvent<TraceTypes>>) =>
  foldTrace(operationsFold, trace).recent.filter(({ isWrite }) => !isWrite)
