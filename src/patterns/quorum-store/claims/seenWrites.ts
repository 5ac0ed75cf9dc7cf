// Tracks which writes each writer had seen. It uses the responses that clients received, not the version vectors, so
// that a bug in the vectors cannot hide a lost write.

import { ownValue, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { PendingCalls } from '../../../sim/history/calls.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { keyOfOperation, type QuorumTrace } from '../protocol/trace.ts'

type WriteLists = Readonly<Record<string, readonly number[]>>

/** Lists only the writes that still matter: the pending ones and the frontier. */
interface KeyHistory {
  /** The writes that each client has seen since it started, directly or through a later write. */
  readonly byClient: WriteLists
  /** The writes that the author of each write had seen when it began. */
  readonly byWrite: WriteLists
  /** The acknowledged writes that no other acknowledged write descends from, with the id of the acknowledging event. */
  readonly frontier: Readonly<Record<number, number>>
}

/** By key. */
export type SeenWrites = Readonly<Record<string, KeyHistory>>

export const seenWritesOf = (seen: SeenWrites, key: string): KeyHistory =>
  ownValue(seen, key) ?? { byClient: {}, byWrite: {}, frontier: {} }

/** `pending` holds the calls that were pending before the event. */
export function nextSeenWrites(
  seen: SeenWrites,
  event: TraceEvent<QuorumTrace>,
  id: number,
  pending: PendingCalls,
): SeenWrites {
  switch (event.type) {
    case 'operation.invoked': {
      const key = keyOfOperation(event.operation)
      const history = seenWritesOf(seen, key)
      const known = event.operation.type === 'put' && history.byClient[event.client]
      return known ? { ...seen, [key]: { ...history, byWrite: { ...history.byWrite, [event.id]: known } } } : seen
    }
    case 'message.delivered': {
      // A client ignores late and duplicate responses. A paused client reads its responses later, but still before it
      // sends any write that was invoked after they arrived.
      const { message } = event
      if (message.type !== 'GET_RESPONSE' && !(message.type === 'PUT_RESPONSE' && message.ok)) return seen
      const call = lookUp(pending, String(message.id))?.call
      if (call?.client !== event.to) return seen
      const writes = message.type === 'GET_RESPONSE' ? message.versions.map(({ op }) => op) : [message.id]
      return { ...seen, [call.key]: observe(seenWritesOf(seen, call.key), call.client, writes, pending) }
    }
    case 'operation.completed': {
      const call = lookUp(pending, String(event.id))?.call
      if (call?.kind !== 'write') return seen
      const history = seenWritesOf(seen, call.key)
      if (event.outcome !== 'ok') return { ...seen, [call.key]: forget(history, [event.id]) }
      return { ...seen, [call.key]: acknowledge(observe(history, call.client, [event.id], pending), event.id, id) }
    }
    case 'node.crashed': {
      const reset = Object.entries(seen)
        .filter(([, { byClient }]) => event.node in byClient)
        .map(([key, history]) => [key, { ...history, byClient: withoutKey(history.byClient, event.node) }])
      return reset.length === 0 ? seen : { ...seen, ...Object.fromEntries(reset) }
    }
    default:
      return seen
  }
}

function observe(history: KeyHistory, client: string, writes: readonly number[], pending: PendingCalls): KeyHistory {
  const { byClient, byWrite, frontier } = history
  const all = new Set([...(byClient[client] ?? []), ...writes.flatMap((write) => [write, ...(byWrite[write] ?? [])])])
  const matters = (write: number) => write in frontier || lookUp(pending, String(write)) !== undefined
  return { ...history, byClient: { ...byClient, [client]: [...all].filter(matters) } }
}

/** A write that survives also accounts for its ancestors, so they leave the frontier. */
function acknowledge(history: KeyHistory, write: number, eventId: number): KeyHistory {
  const frontier = { ...history.frontier, [write]: eventId }
  const writes = Object.keys(frontier).map(Number)
  const ancestors = new Set(writes.flatMap((op) => history.byWrite[op] ?? []))
  return forget(
    { ...history, frontier },
    writes.filter((op) => ancestors.has(op)),
  )
}

function forget(history: KeyHistory, writes: readonly number[]): KeyHistory {
  if (writes.length === 0) return history
  const prune = (lists: WriteLists) => {
    const pruned = Object.entries(lists).map(([name, ops]) => [name, ops.filter((op) => !writes.includes(op))] as const)
    return Object.fromEntries(pruned.filter(([, ops]) => ops.length > 0))
  }
  const frontier = Object.entries(history.frontier).filter(([write]) => !writes.includes(Number(write)))
  return { byClient: prune(history.byClient), byWrite: prune(history.byWrite), frontier: Object.fromEntries(frontier) }
}
