// The monotonic reads guarantee: a client never sees older data than it has already seen.

import { type Monitor, NOT_EXERCISED, violatedBy } from '../claim.ts'
import { EMPTY, lookUp, type PersistentMap, put, without } from '../persistentMap.ts'
import { SortedMap } from '../sortedMap.ts'
import type { TraceTypes } from '../trace.ts'
import { type AccessOf, type Call, NO_PENDING_CALLS, type PendingCalls, trackCall } from './calls.ts'
import { NO_SESSIONS, nextSessions, type Sessions, sessionKeyOf } from './sessions.ts'
import { eventIdsOf } from './staleReads.ts'
import { missesWrite, NO_WRITES, nextWrites, sourcesOf, type WriteIndex } from './writes.ts'

/** A write, and the read that returned it. */
interface Observation {
  readonly write: Call
  readonly read: Call
}

/** What a session has seen of one key. */
interface SessionView {
  /** Of the writes seen, the one that was invoked last. */
  readonly newest: Observation | null
  /** The operation ids of the writes that the session has certainly seen. */
  readonly seen: SortedMap<true>
  /** The seen writes that no later read has replaced, in the order in which they were first seen. */
  readonly current: SortedMap<Observation>
  /** The replaced writes, by operation id, each with the later read that did not return it. */
  readonly replaced: SortedMap<Call>
}

interface MonitorState {
  readonly pending: PendingCalls
  readonly writes: WriteIndex
  readonly sessions: Sessions
  /** The view of each session on each key, indexed by `sessionKeyOf`. */
  readonly views: PersistentMap<SessionView>
  /** The session's view when each pending read was invoked, by operation id. */
  readonly viewsAtInvocation: PersistentMap<{ readonly session: string; readonly view: SessionView }>
  readonly evidence: readonly number[] | null
  /** True once a session has read a key again after seeing a write to it. */
  readonly isTested: boolean
}

const EMPTY_VIEW: SessionView = {
  newest: null,
  seen: SortedMap.EMPTY,
  current: SortedMap.EMPTY,
  replaced: SortedMap.EMPTY,
}

/**
 * Checks monotonic reads (Terry et al. 1994): within a session, a read sees what earlier reads of the key saw, or
 * something newer. A read violates this if an earlier read of the session proves that all its values are too old. A
 * value is too old if its write completed before a seen write began, if it was never written, or if it was seen, then
 * replaced, and is then seen again.
 *
 * Overlapping reads may be ordered either way. A session is a client until it crashes. A value that was written more
 * than once is attributed to the oldest of its writes that the session can still have seen.
 */
export function monotonicReads<T extends TraceTypes>(accessOf: AccessOf<T>): Monitor<MonitorState, T> {
  return {
    start: {
      pending: NO_PENDING_CALLS,
      writes: NO_WRITES,
      sessions: NO_SESSIONS,
      views: EMPTY,
      viewsAtInvocation: EMPTY,
      evidence: null,
      isTested: false,
    },
    next: (state, event, id) => {
      const tracked = trackCall(state.pending, event, id, accessOf)
      const sessions = nextSessions(state.sessions, event)
      if (!tracked) return sessions === state.sessions ? state : { ...state, sessions }
      const { pending, callEvent } = tracked
      const next = { ...state, pending, writes: nextWrites(state.writes, callEvent) }
      if (callEvent.call.kind === 'write') return next
      if (callEvent.phase === 'invoked') return invokeRead(next, callEvent.call, sessionKeyOf(callEvent.call, sessions))
      return completeRead(next, callEvent.call, callEvent.phase === 'ok')
    },
    judge: ({ evidence, isTested }) => (isTested ? violatedBy(evidence) : NOT_EXERCISED),
  }
}

function invokeRead(state: MonitorState, call: Call, session: string): MonitorState {
  const view = lookUp(state.views, session) ?? EMPTY_VIEW
  return { ...state, viewsAtInvocation: put(state.viewsAtInvocation, String(call.operation), { session, view }) }
}

function completeRead(state: MonitorState, call: Call, ok: boolean): MonitorState {
  const operation = String(call.operation)
  const invocation = lookUp(state.viewsAtInvocation, operation)
  const viewsAtInvocation = without(state.viewsAtInvocation, operation)
  if (!ok || !invocation) return { ...state, viewsAtInvocation }
  const sources = sourcesOf(state.writes, call.key, call.values)
  const byValue =
    call.values.length > 1 ? call.values.map((value) => sourcesOf(state.writes, call.key, [value])) : [sources]
  const updatedView = recordRead(lookUp(state.views, invocation.session) ?? EMPTY_VIEW, invocation.view, call, byValue)
  const evidence = findViolation(invocation.view, call, sources) ?? state.evidence
  const isTested = state.isTested || invocation.view.newest !== null
  return { ...state, viewsAtInvocation, views: put(state.views, invocation.session, updatedView), evidence, isTested }
}

function findViolation({ newest, replaced }: SessionView, call: Call, sources: readonly Call[]): number[] | null {
  if (newest && missesWrite(sources, newest.write)) return eventIdsOf([...sources, newest.write, newest.read, call])
  // The read is also a violation if the session had already seen each of its sources being replaced.
  const replacing = sources.flatMap(({ operation }) => replaced.get(operation) ?? [])
  if (replacing.length === 0 || replacing.length < sources.length) return null
  return eventIdsOf([...sources, ...replacing, call])
}

/**
 * Returns the session's view after a completed read. `byValue` lists, for each value that the read returned, the writes
 * of that value.
 */
function recordRead(
  view: SessionView,
  viewAtInvocation: SessionView,
  read: Call,
  byValue: readonly (readonly Call[])[],
): SessionView {
  let { newest, seen, current, replaced } = view
  // A write is replaced if a read that completed before this one began returned it, and this read does not.
  for (const [position, { write, read: earlier }] of view.current) {
    if (earlier.completed > read.invoked) break
    if (byValue.some((sources) => sources.some(({ operation }) => operation === write.operation))) continue
    current = current.delete(position)
    replaced = replaced.set(write.operation, read)
  }
  // An empty result may be the key's initial state, as long as the session has seen no write.
  if (read.values.length === 0 && !viewAtInvocation.newest) return { newest, seen, current, replaced }
  for (const sources of byValue) {
    const possible = sources.filter(
      (write) => !viewAtInvocation.newest || !missesWrite([write], viewAtInvocation.newest.write),
    )
    const [write] = possible.sort((a, b) => a.invoked - b.invoked)
    if (!write) continue
    if (!newest || newest.write.invoked < write.invoked) newest = { write, read }
    // If several writes could have produced the value, none of them has certainly been seen.
    if (possible.length > 1 || seen.has(write.operation)) continue
    seen = seen.set(write.operation, true)
    current = current.push({ write, read })
  }
  return { newest, seen, current, replaced }
}
