// Detects reads that miss a write they should have seen: stale reads, and violations of read-your-writes.
import { HELD, type Monitor, NOT_EXERCISED } from '../claim.ts'
import { EMPTY, lookUp, type PersistentMap, put, without } from '../persistentMap.ts'
import { SortedMap } from '../sortedMap.ts'
import type { TraceTypes } from '../trace.ts'
import { type AccessOf, type Call, type CallEvent, NO_PENDING_CALLS, type PendingCalls, trackCall } from './calls.ts'
import { NO_SESSIONS, nextSessions, type Sessions, sessionKeyOf } from './sessions.ts'
import { missesWrite, NO_WRITES, nextWrites, sourcesOf, type WriteIndex } from './writes.ts'

/** A completed read, judged by what was known when it completed. */
export interface CheckedRead {
  readonly call: Call
  /** The writes that its values may have come from. */
  readonly sources: readonly Call[]
  /**
   * The write that the read had to see: of the writes acknowledged before it began, the write that was invoked last.
   */
  readonly requiredWrite: Call | null
  readonly missed: boolean
}

export interface ReadsState {
  readonly pending: PendingCalls
  readonly writes: WriteIndex
  readonly sessions: Sessions
  /** The acknowledged write that was invoked last, by key (or by session and key). */
  readonly acknowledged: PersistentMap<Call>
  /** The write that each pending read will have to see, by operation id. */
  readonly requiredWrites: PersistentMap<Call>
  /** Reads that returned pending writes. If all those writes fail, the read has missed its required write. */
  readonly unsettled: SortedMap<CheckedRead>
  /** For each pending write, the operation ids of the unsettled reads that returned it. */
  readonly readers: SortedMap<SortedMap<number>>
  /** True once a read with a required write has completed. */
  readonly isTested: boolean
  /** The number of completed reads. `missed` counts those that are known so far to have missed their required write. */
  readonly reads: number
  readonly missed: number
  /** The read completed by the last event that changed this state, or null if that event completed none. */
  readonly latest: CheckedRead | null
  readonly latestMissed: CheckedRead | null
}

const INITIAL_STATE: ReadsState = {
  pending: NO_PENDING_CALLS,
  writes: NO_WRITES,
  sessions: NO_SESSIONS,
  acknowledged: EMPTY,
  requiredWrites: EMPTY,
  unsettled: SortedMap.EMPTY,
  readers: SortedMap.EMPTY,
  isTested: false,
  reads: 0,
  missed: 0,
  latest: null,
  latestMissed: null,
}

/**
 * Checks that no read is stale: a read must see the last write to its key that was acknowledged before the read began,
 * or a possibly newer one. A read is stale if everything it returned had certainly been overwritten by such a write,
 * meaning that the values were written by writes that completed before that write began, or were never written.
 *
 * Of two overlapping writes, either may be the last. A write that is pending or of unknown outcome may take effect at
 * any time, so it is never too old. A failed write never took effect, and a read that returned it earlier is judged
 * when it fails. So a read is never called stale if some order of the writes explains it.
 *
 * This is Lamport's regular register ("On interprocess communication", 1986), extended to many writers (MWRegWeak in
 * Shao, Welch, Pierce and Lee, "Multiwriter consistency conditions for shared memory registers", 2011). It is weaker
 * than linearizability: two reads may see two concurrent writes in different orders.
 */
export function noStaleReads<T extends TraceTypes>(accessOf: AccessOf<T>): Monitor<ReadsState, T> {
  return createReadMonitor(accessOf, ({ key }) => key)
}

/**
 * Checks read-your-writes (Terry et al., "Session guarantees for weakly consistent replicated data", 1994): a read must
 * see the last write to its key that was acknowledged to the same client before the read began, or a possibly newer
 * one, as in `noStaleReads`. A session is a client until it crashes. Writes that failed or are of unknown outcome need
 * not be seen.
 */
export function readYourWrites<T extends TraceTypes>(accessOf: AccessOf<T>): Monitor<ReadsState, T> {
  return createReadMonitor(accessOf, sessionKeyOf)
}

function createReadMonitor<T extends TraceTypes>(
  accessOf: AccessOf<T>,
  scopeOf: (call: Call, sessions: Sessions) => string,
): Monitor<ReadsState, T> {
  return {
    start: INITIAL_STATE,
    next: (state, event, id) => {
      const tracked = trackCall(state.pending, event, id, accessOf)
      const sessions = nextSessions(state.sessions, event)
      if (!tracked) return sessions === state.sessions ? state : { ...state, sessions, latest: null }
      const { pending, callEvent } = tracked
      const before: ReadsState = { ...state, pending, latest: null, writes: nextWrites(state.writes, callEvent) }
      const { phase, call } = callEvent
      if (call.kind === 'read')
        return phase === 'invoked' ? invokeRead(before, call, scopeOf(call, sessions)) : completeRead(before, callEvent)
      const settled = phase === 'invoked' ? before : settleReadsOf(before, callEvent)
      return phase === 'ok' ? acknowledge(settled, call, scopeOf(call, sessions)) : settled
    },
    judge: ({ latestMissed, isTested }) => {
      if (latestMissed) return { verdict: 'violated', evidence: evidenceOf(latestMissed) }
      return isTested ? HELD : NOT_EXERCISED
    },
  }
}

function invokeRead(state: ReadsState, call: Call, scope: string): ReadsState {
  const requiredWrite = lookUp(state.acknowledged, scope)
  return requiredWrite
    ? { ...state, requiredWrites: put(state.requiredWrites, String(call.operation), requiredWrite) }
    : state
}

function completeRead(state: ReadsState, { phase, call }: CallEvent): ReadsState {
  const operation = String(call.operation)
  const requiredWrite = lookUp(state.requiredWrites, operation) ?? null
  const rest = requiredWrite ? { ...state, requiredWrites: without(state.requiredWrites, operation) } : state
  if (phase !== 'ok') return rest
  const sources = sourcesOf(state.writes, call.key, call.values)
  const read = markIfMissed({ call, sources, requiredWrite, missed: false })
  // A read is settled when no later failure of a pending write can change whether it missed its required write.
  const isSettled =
    read.missed ||
    requiredWrite === null ||
    sources.some((source) => !missesWrite([source], requiredWrite) && !isPending(state, source))
  const next = { ...rest, reads: state.reads + 1, latest: read, isTested: state.isTested || requiredWrite !== null }
  if (!isSettled) {
    let { readers } = state
    for (const { operation: write } of sources.filter((source) => isPending(state, source)))
      readers = readers.set(write, (readers.get(write) ?? SortedMap.EMPTY).push(call.operation))
    return { ...next, readers, unsettled: state.unsettled.set(call.operation, read) }
  }
  return read.missed ? { ...next, missed: state.missed + 1, latestMissed: read } : next
}

function markIfMissed(read: CheckedRead): CheckedRead {
  return { ...read, missed: read.requiredWrite !== null && missesWrite(read.sources, read.requiredWrite) }
}

const isPending = ({ pending }: ReadsState, { operation }: Call) => lookUp(pending, String(operation)) !== undefined

// Called when a write completes. If it failed, the reads that returned it are judged again without it.
function settleReadsOf(state: ReadsState, { phase, call }: CallEvent): ReadsState {
  const readers = state.readers.get(call.operation)
  if (!readers) return state
  let { unsettled, missed, latestMissed } = state
  for (const [, id] of readers) {
    const read = unsettled.get(id)
    unsettled = unsettled.delete(id)
    if (!read || phase !== 'fail') continue
    const revised = markIfMissed({
      ...read,
      sources: read.sources.filter(({ operation }) => operation !== call.operation),
    })
    if (revised.missed) [missed, latestMissed] = [missed + 1, revised]
    else unsettled = unsettled.set(id, revised)
  }
  return { ...state, readers: state.readers.delete(call.operation), unsettled, missed, latestMissed }
}

function acknowledge(state: ReadsState, call: Call, scope: string): ReadsState {
  const before = lookUp(state.acknowledged, scope)
  if (before && before.invoked > call.invoked) return state
  return { ...state, acknowledged: put(state.acknowledged, scope, call) }
}

/**
 * Returns the ids of the invocation and completion events of the read, the writes that it returned, and the write that
 * it missed.
 */
function evidenceOf({ call, sources, requiredWrite }: CheckedRead): number[] {
  return eventIdsOf([...sources, ...(requiredWrite ? [requiredWrite] : []), call])
}

/** Returns the ids of the calls' invocation and completion events, in ascending order. */
export function eventIdsOf(calls: readonly Call[]): number[] {
  const ids = calls.flatMap(({ invoked, completed }) => [invoked, completed]).filter(Number.isFinite)
  return [...new Set(ids)].sort((a, b) => a - b)
}
