// Monitors of what Raft guarantees at all times (Ongaro and Ousterhout 2014, figure 3), by what the servers show of their
// logs. Election Safety is in ../common/raft/.
import { heldUnless, type Monitor } from '../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { entryAt, type Logs, lengthOf, nextLogs, parting, type Shown, termOf } from './logs.ts'

type Broken = (...evidence: readonly number[]) => void

/** A server that shows something else of itself than before: what is to be made of that, and to be remembered. */
interface Change<Known> {
  readonly node: string
  readonly before: Shown | undefined
  readonly now: Shown
  readonly known: Known
  readonly id: number
}

function watching<Known>(start: Known, look: (change: Change<Known>, broken: Broken) => Known): Monitor<unknown> {
  return heldUnless<{ readonly logs: Logs; readonly known: Known }>(
    { logs: {}, known: start },
    (state, event: TraceEvent, id, broken) => {
      const logs = nextLogs(state.logs, event)
      if (logs === state.logs || !('node' in event) || event.node === undefined) return state
      const { node } = event
      const change = { node, before: state.logs[node], now: logs[node] as Shown, known: state.known, id }
      return { logs, known: look(change, broken) }
    },
  )
}

interface Told {
  readonly what: string
  readonly id: number
}

type Seen = PersistentMap<Told>

/** What was seen first at a place is all that is ever seen there. */
function once(seen: Seen, place: string, what: string, id: number, broken: Broken): Seen {
  const first = lookUp(seen, place)
  if (first && first.what !== what) broken(first.id, id)
  return first ? seen : put(seen, place, { what, id })
}

interface Reign {
  readonly shown: Shown
  readonly id: number
}

/** "A leader never overwrites or deletes entries in its log; it only appends new entries." */
export const leaderAppendOnly = watching<Readonly<Record<string, Reign>>>({}, ({ node, now, known, id }, broken) => {
  if (!now.isLeader) return known
  const reign = `${node} ${now.term}`
  const before = known[reign]
  if (before?.shown.log === now.log) return known
  if (before && parting(before.shown, now) !== null) broken(before.id, id)
  return { ...known, [reign]: { shown: now, id } }
})

/**
 * "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given
 * index": so an index and a term say what the entry holds, and of which term the one before it is.
 */
export const logMatching = watching<Seen>(EMPTY, ({ before = NOTHING, now, known, id }, broken) => {
  if (before.log === now.log) return known
  let seen = known
  for (let place = parting(now, before) ?? lengthOf(now); place < lengthOf(now); place++) {
    const entry = entryAt(now, place) as string
    seen = once(seen, `${place} ${termOf(entry)}`, entry, id, broken)
    const previous = place === 0 ? '0' : entryAt(now, place - 1)
    if (previous) seen = once(seen, `before ${place} ${termOf(entry)}`, String(termOf(previous)), id, broken)
  }
  return seen
})

const NOTHING: Shown = { isLeader: false, term: 0, compacted: 0, log: [], committed: 0 }

/** "If a server has applied a log entry at a given index, no other server will ever apply a different one for it." */
export const stateMachineSafety = watching<Seen>(EMPTY, ({ before = NOTHING, now, known, id }, broken) => {
  let seen = known
  // Who starts again applies anew; who gets a snapshot applies no entries.
  const from = now.committed < before.committed ? 0 : before.committed
  for (let place = Math.max(from, now.compacted); place < now.committed; place++) {
    const entry = entryAt(now, place)
    if (entry) seen = once(seen, String(place), entry, id, broken)
  }
  return seen
})

interface Committed extends Told {
  readonly place: number
  readonly term: number
  readonly previous: Committed | null
}

interface Completeness {
  /** What was committed, and in which term first: a list linked from its end, which grows without being copied. */
  readonly committed: Committed | null
  /** The logs with which leaders were elected. */
  readonly elected: readonly Reign[]
}

/** In the order of the log. */
function committedFrom(place: number, last: Committed | null): Committed[] {
  const all: Committed[] = []
  for (let one = last; one && one.place >= place; one = one.previous) all.push(one)
  return all.reverse()
}

/** "If an entry is committed in a given term, then it will be present in the logs of the leaders for all higher terms." */
export const leaderCompleteness = watching<Completeness>(
  { committed: null, elected: [] },
  ({ before, now, known, id }, broken) => {
    let { committed, elected } = known
    const lacks = (log: Shown, { place, what, term }: Committed) =>
      term < log.term && place >= log.compacted && entryAt(log, place) !== what
    if (now.isLeader && !before?.isLeader) {
      const lost = committedFrom(now.compacted, committed).find((one) => lacks(now, one))
      if (lost) broken(lost.id, id)
      elected = [...elected, { shown: now, id }]
    }
    for (let place = (committed?.place ?? -1) + 1; place < now.committed; place++) {
      const one: Committed = { place, what: entryAt(now, place) as string, term: now.term, id, previous: committed }
      const leader = elected.find(({ shown }) => lacks(shown, one))
      if (leader) broken(id, leader.id)
      committed = one
    }
    return committed === known.committed && elected === known.elected ? known : { committed, elected }
  },
)
