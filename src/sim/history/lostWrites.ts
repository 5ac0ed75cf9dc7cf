// Detects lost writes: acknowledged writes that no read returns for a long time, as opposed to a single stale read.

import { type Monitor, NOT_EXERCISED, violatedBy } from '../claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../persistentMap.ts'
import type { TraceTypes } from '../trace.ts'
import type { AccessOf, Call } from './calls.ts'
import { type CheckedRead, eventIdsOf, noStaleReads, type ReadsState } from './staleReads.ts'
import { missesWrite } from './writes.ts'

/** An acknowledged write, and the first read in the unbroken series of reads that missed it. */
interface MissingWrite {
  readonly write: Call
  readonly firstMiss: CheckedRead
}

export interface LostWritesState {
  readonly reads: ReadsState
  /** The writes that the latest reads have missed, by key. */
  readonly missing: PersistentMap<readonly MissingWrite[]>
  /** The operation ids of the lost writes. `evidence` lists the trace events that prove the most recent loss. */
  readonly lost: readonly number[]
  readonly evidence: readonly number[] | null
}

const NONE: readonly MissingWrite[] = []

/**
 * Checks that no acknowledged write is lost. A write is lost if, for at least `withinUs`, every completed read of its
 * key has missed it in the sense of `noStaleReads`: the read returned nothing, or only values whose writes completed
 * before this write began. A single read that sees the write, or a possibly newer one, resets this period, even if that
 * newer write later fails.
 *
 * A lost write therefore differs from stale reads only in duration, as in Jepsen's `set-full` checker, where an element
 * is lost if the latest reads lack it and stale if it was missing for a while. Choose `withinUs` longer than the store
 * needs to repair itself. A write whose key is never read is never reported. If several writes are missed together, the
 * one that began last is reported.
 */
export function noLostWrites<T extends TraceTypes>(
  accessOf: AccessOf<T>,
  withinUs: number,
): Monitor<LostWritesState, T> {
  const staleMonitor = noStaleReads(accessOf)
  return {
    start: { reads: staleMonitor.start, missing: EMPTY, lost: [], evidence: null },
    next: (state, event, id) => {
      const reads = staleMonitor.next(state.reads, event, id)
      if (reads === state.reads) return state
      const { latest } = reads
      return latest ? afterRead({ ...state, reads }, latest, withinUs) : { ...state, reads }
    },
    judge: ({ reads, evidence }) => (reads.isTested ? violatedBy(evidence) : NOT_EXERCISED),
  }
}

function afterRead(state: LostWritesState, read: CheckedRead, withinUs: number): LostWritesState {
  const previouslyMissing = lookUp(state.missing, read.call.key) ?? NONE
  const stillMissing = previouslyMissing.filter(({ write }) => missesWrite(read.sources, write))
  const { requiredWrite } = read
  const isNewlyMissing =
    read.missed && requiredWrite && !stillMissing.some(({ write }) => write.operation === requiredWrite.operation)
  const missing = isNewlyMissing ? [...stillMissing, { write: requiredWrite, firstMiss: read }] : stillMissing
  const lost = stillMissing.filter(
    ({ write, firstMiss }) =>
      read.call.invokedUs - firstMiss.call.invokedUs >= withinUs && !state.lost.includes(write.operation),
  )
  const [firstLost] = lost
  return {
    ...state,
    missing:
      missing.length === 0 && previouslyMissing.length === 0
        ? state.missing
        : put(state.missing, read.call.key, missing),
    lost: lost.length === 0 ? state.lost : [...state.lost, ...lost.map(({ write }) => write.operation)],
    evidence: firstLost
      ? eventIdsOf([...read.sources, firstLost.write, firstLost.firstMiss.call, read.call])
      : state.evidence,
  }
}
