// The history of one register, with every read matched to a write so that the zone test passes (zones.ts).
//
// When each value is written once, a read has one possible write and is checked in logarithmic time. With repeated values
// (deletes, or values that users type) the problem is NP-complete (Gibbons and Korach 1997, theorem 4.1). A read then takes
// the first write that fits. If none does, the earlier reads that are in the way are matched again, by a search with
// conflict-directed backjumping (Prosser, "Hybrid algorithms for the constraint satisfaction problem", 1993).
import { EMPTY, lookUp, type PersistentMap, put } from '../persistentMap.ts'
import { SortedMap } from '../sortedMap.ts'
import type { Call } from './calls.ts'
import {
  type CompletedRead,
  findConflict,
  isRead,
  type Match,
  NO_ZONES,
  readsOf,
  withAcknowledged,
  withMatch,
  withoutMatch,
  withoutWrite,
  type Zones,
} from './zones.ts'

/** The writes of one value that have not failed. Keys are negated, so that iteration starts with the most recent. */
interface Writes {
  /** Keyed by completion event id. */
  readonly acknowledged: SortedMap<Call>
  /** Writes that are in progress or of unknown outcome, keyed by invocation event id. */
  readonly unacknowledged: SortedMap<Call>
}

export interface Register {
  readonly byValue: PersistentMap<Writes>
  /** The acknowledged write that was invoked last. */
  readonly latestWrite: Call
  /** The current matches of reads to writes. They never contain a conflict. */
  readonly zones: Zones
}

/**
 * The result of matching reads to writes. If some reads cannot be matched, `zones` leaves them out, so that later calls
 * can still be checked.
 */
export type Matching = { readonly zones: Zones } & (
  | { readonly verdict: 'linearizable' | 'not decided' }
  | { readonly verdict: 'not linearizable'; readonly proof: readonly Call[] }
)

/** The maximum number of read-to-write matches that the search tries for one trace event. */
export const SEARCH_BUDGET = 3000

/** A register starts empty, as if this write had completed before the first event. */
export const INITIAL_WRITE: Call = {
  operation: -1,
  kind: 'write',
  key: '',
  client: '',
  values: [],
  invoked: -2,
  invokedUs: 0,
  completed: -1,
}

const NO_WRITES: Writes = { acknowledged: SortedMap.EMPTY, unacknowledged: SortedMap.EMPTY }

export const EMPTY_REGISTER = acknowledgeWrite(
  { byValue: EMPTY, latestWrite: INITIAL_WRITE, zones: NO_ZONES },
  INITIAL_WRITE,
)

/**
 * Returns the key of the call's value in `byValue`. A read that returned several values (siblings) gets a key that
 * matches no write.
 */
function valueKey({ values }: Call): string {
  return values.join('\n')
}

function writesOf({ byValue }: Register, call: Call): Writes {
  return lookUp(byValue, valueKey(call)) ?? NO_WRITES
}

export function invokeWrite(register: Register, write: Call): Register {
  const { acknowledged, unacknowledged } = writesOf(register, write)
  const writes = { acknowledged, unacknowledged: unacknowledged.set(-write.invoked, write) }
  return { ...register, byValue: put(register.byValue, valueKey(write), writes) }
}

export function acknowledgeWrite(register: Register, write: Call): Register {
  const { acknowledged, unacknowledged } = writesOf(register, write)
  return {
    byValue: put(register.byValue, valueKey(write), {
      acknowledged: acknowledged.set(-write.completed, write),
      unacknowledged: unacknowledged.delete(-write.invoked),
    }),
    latestWrite: write.invoked > register.latestWrite.invoked ? write : register.latestWrite,
    zones: withAcknowledged(register.zones, write),
  }
}

/**
 * Removes a failed write. It never took effect, so the reads that were matched to it (`orphans`) need another write.
 */
export function failWrite(register: Register, write: Call): { register: Register; orphans: CompletedRead[] } {
  const { acknowledged, unacknowledged } = writesOf(register, write)
  const writes = { acknowledged, unacknowledged: unacknowledged.delete(-write.invoked) }
  const byValue = put(register.byValue, valueKey(write), writes)
  return {
    register: { ...register, byValue, zones: withoutWrite(register.zones, write) },
    orphans: readsOf(register.zones, write),
  }
}

/**
 * Yields the writes whose value the read may have returned, regardless of other reads. The most likely writes come
 * first.
 */
function* candidateWrites(register: Register, read: CompletedRead): Generator<Call> {
  const { acknowledged, unacknowledged } = writesOf(register, read)
  for (const [, write] of acknowledged) {
    // This write was overwritten before the read began, and so were all the remaining ones.
    if (write.completed < read.latestWrite.invoked) break
    if (write.invoked < read.completed) yield write
  }
  for (const [, write] of unacknowledged) if (write.invoked < read.completed) yield write
}

/**
 * Yields the candidates that the search needs to try. Of the unacknowledged and unread writes invoked before the read,
 * only the latest is needed: reads are matched in order of completion, so the earlier writes suit any later read at
 * least as well.
 */
function* writesToTry(register: Register, zones: Zones, read: CompletedRead): Generator<Call> {
  const unread: Call[] = []
  for (const write of candidateWrites(register, read)) {
    if (write.completed < Number.POSITIVE_INFINITY || isRead(zones, write)) yield write
    else if ((unread.at(-1)?.invoked ?? Number.POSITIVE_INFINITY) > read.invoked) unread.push(write)
  }
  yield* unread.reverse()
}

/** The reason why a search failed. */
interface DeadEnd {
  /** The matches that blocked the search, by the operation id of the read. */
  readonly obstacles: Map<number, Match>
  /** The calls involved in the failure. They become the proof if the history is not linearizable. */
  readonly calls: Set<Call>
}

interface Search {
  readonly register: Register
  /** The reads to match, in order of completion. */
  readonly reads: readonly CompletedRead[]
  readonly budget: { left: number }
}

/** Matches the reads from `position` on. Returns null if the budget runs out. */
function matchFrom(search: Search, position: number, zones: Zones): Zones | DeadEnd | null {
  const read = search.reads[position]
  if (!read) return zones
  const deadEnd: DeadEnd = { obstacles: new Map(), calls: new Set([read]) }
  for (const write of writesToTry(search.register, zones, read)) {
    if (search.budget.left-- <= 0) return null
    const matched = withMatch(zones, { read, write })
    const result = conflictAt(matched, write) ?? matchFrom(search, position + 1, matched)
    // Backjump if this read is not among the obstacles, because matching it to another write cannot help.
    if (!result || !('obstacles' in result) || !result.obstacles.has(read.operation)) return result
    for (const [id, match] of result.obstacles) if (id !== read.operation) deadEnd.obstacles.set(id, match)
    for (const call of result.calls) deadEnd.calls.add(call)
  }
  for (const call of findOverwrite(search.register, read)) deadEnd.calls.add(call)
  return deadEnd
}

function conflictAt(zones: Zones, write: Call): DeadEnd | null {
  const conflict = findConflict(zones, write)
  if (!conflict) return null
  return {
    obstacles: new Map(conflict.matches.map((match) => [match.read.operation, match])),
    calls: new Set([...conflict.writes, ...conflict.matches.map(({ read }) => read)]),
  }
}

/**
 * Returns the latest write of the read's value that was overwritten before the read was invoked, and the write that
 * overwrote it.
 */
function findOverwrite(register: Register, read: CompletedRead): Call[] {
  for (const [, write] of writesOf(register, read).acknowledged)
    if (write.completed < read.latestWrite.invoked) return [write, read.latestWrite]
  return []
}

/** Finds a write for each of `unmatched`, and changes earlier matches where that is necessary. */
export function matchReads(register: Register, unmatched: readonly CompletedRead[], tries: number): Matching {
  const budget = { left: tries }
  let reads = unmatched
  for (let { zones } = register; ;) {
    const result = matchFrom({ register, reads, budget }, 0, zones)
    if (!result) return { verdict: 'not decided', zones: register.zones }
    if (!('obstacles' in result)) return { verdict: 'linearizable', zones: result }
    // Only a read with a second candidate write can be matched differently.
    const rematchable = [...result.obstacles.values()].filter(({ read }) => {
      const [, second] = candidateWrites(register, read)
      return second !== undefined
    })
    if (rematchable.length === 0)
      return { verdict: 'not linearizable', zones: register.zones, proof: [...result.calls] }
    zones = rematchable.reduce(withoutMatch, zones)
    reads = [...reads, ...rematchable.map(({ read }) => read)].sort((a, b) => a.completed - b.completed)
  }
}
