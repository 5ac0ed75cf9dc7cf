// Which server has what, what clients were told is saved, and what of that is gone: a fold over the trace, from which the claim,
// captions, measures and the picture follow.
import { countIn, EMPTY, entriesIn, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { Past } from '../../sim/picture/past.ts'
import { type Json, US_PER_MS } from '../../sim/run.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Chart } from '../chart.ts'
import { chartedBy, knownAfter } from '../common/folds.ts'
import type { Metrics } from '../common/metrics.ts'
import type { Position } from './positions.ts'

interface Copy {
  readonly term: number
  /** Each entry: the number of its leader, and what it holds. */
  readonly log: readonly string[]
  readonly applied: number
  /** The most that its readers have seen. */
  readonly reached: number
}

/** A write that was called saved: its place in the log, the entry as logs show it, and the trace event that says so. */
interface Saved {
  readonly index: number
  readonly entry: string
  readonly id: number
}

export interface Copies {
  readonly servers: Readonly<Record<string, Copy>>
  /** Who leads: of two, the later one. */
  readonly leader: string
  readonly saved: PersistentMap<Saved>
  /** Of those, what the leader does not have. */
  readonly lost: readonly Saved[]
  /** What was read last, by server. */
  readonly reads: Readonly<Record<string, Json>>
  /** When (µs) each entry came into the leader's log. */
  readonly written: readonly number[]
  /** The longest that a follower lacked something (µs). */
  readonly lagUs: number
}

const NEW: Copy = { term: 0, log: [], applied: 0, reached: 0 }

export const copyOf = ({ servers }: Copies, id: string) => servers[id] ?? NEW

/** What an entry holds: "x=7"; nothing, where a leader begins. */
export const heldBy = (entry: string | undefined) => entry?.slice(entry.indexOf(' ') + 1) ?? ''

const keyOf = (index: number, entry: string | undefined) => `${index} ${entry}`

/** Whether a client was told that this entry, at this place of the log, is saved. */
export const wasSaved = ({ saved }: Copies, index: number, entry: string | undefined) =>
  lookUp(saved, keyOf(index, entry)) !== undefined

const isIn = (log: readonly string[], { index, entry }: Saved) => log[index - 1] === entry

export const copiesBefore: Past<Copies> = {
  start: { servers: {}, leader: 'leader', saved: EMPTY, lost: [], reads: {}, written: [], lagUs: 0 },
  next: (before, event, id) => {
    if (event.type === 'node.state' && (event.state === 'leader' || event.state === 'alone')) {
      const { term, log, reached } = copyOf(before, event.node)
      if (term < copyOf(before, before.leader).term) return before
      return {
        ...before,
        leader: event.node,
        lost: entriesIn(before.saved)
          .map(([, one]) => one)
          .filter((one) => !isIn(log, one))
          .sort((a, b) => a.id - b.id),
        written: before.written.slice(0, log.length),
        lagUs: Math.max(before.lagUs, event.t - (before.written[reached] ?? event.t)),
      }
    }
    if (event.type === 'message.delivered' && event.message.type === 'saved') {
      const one = { index: (event.message.at as Position).lastLogIndex, entry: String(event.message.entry), id }
      if (wasSaved(before, one.index, one.entry)) return before
      const isLost = !isIn(copyOf(before, before.leader).log, one)
      return {
        ...before,
        saved: put(before.saved, keyOf(one.index, one.entry), one),
        lost: isLost ? [...before.lost, one] : before.lost,
      }
    }
    if (event.type === 'message.delivered' && event.message.type === 'found')
      return { ...before, reads: { ...before.reads, [event.from]: event.message.value ?? null } }
    return event.type === 'node.context' ? shown(before, event) : before
  },
}

function shown(before: Copies, { node, changes, t }: Extract<TraceEvent, { type: 'node.context' }>): Copies {
  const { term, log, applied } = changes as Partial<Copy>
  // What a server shows first is all of it.
  const isServer = before.servers[node] !== undefined || log !== undefined
  if (!isServer || (term === undefined && log === undefined && applied === undefined)) return before
  const was = copyOf(before, node)
  const reached = Math.max(was.reached, applied ?? 0)
  const now = { term: term ?? was.term, log: log ?? was.log, applied: applied ?? was.applied, reached }
  const servers = { ...before.servers, [node]: now }
  if (node === before.leader) {
    const written =
      now.log.length === before.written.length ? before.written : now.log.map((_, at) => before.written[at] ?? t)
    return { ...before, servers, written: log ? written : before.written }
  }
  const since = reached > was.reached ? (before.written[was.reached] ?? t) : t
  return { ...before, servers, lagUs: Math.max(before.lagUs, t - since) }
}

/** What was read last, by server. */
export const readsIn = (trace: Iterable<TraceEvent>) => knownAfter(copiesBefore, trace).reads

/** `lagMs`: for how long a follower lacked something, at most; `savedLost`: writes called saved that the leader does not have. */
export function metrics(trace: Iterable<TraceEvent>, untilUs: number): Metrics {
  let [known, id, failovers] = [copiesBefore.start, 0, 0]
  for (const event of trace) {
    const before = known
    known = copiesBefore.next(known, event, id++)
    if (known.leader !== before.leader) failovers += 1
  }
  const { servers, leader, saved, lost, written, lagUs } = known
  const still = Object.entries(servers).map(([server, { reached }]) =>
    server === leader ? 0 : untilUs - (written[reached] ?? untilUs),
  )
  const lagMs = Math.round(Math.max(lagUs, ...still) / US_PER_MS)
  return { lagMs, failovers, saved: countIn(saved), savedLost: lost.length }
}

/** How many entries each follower lacks. */
export const lacking = (followers: readonly string[]): Chart =>
  chartedBy(copiesBefore, {
    id: 'lacking',
    title: { en: 'Entries that readers of a follower do not see', fr: 'Entrées invisibles sur un suiveur' },
    kind: 'level',
    series: followers.map((id, at) => ({
      id,
      title: { en: id, fr: id },
      tone: (['calm', 'trying', 'waiting', 'good'] as const)[at % 4] ?? 'calm',
    })),
    tells: (event, tell, before, now) => {
      if (event.type !== 'node.context' || before.servers === now.servers) return
      const whole = copyOf(now, now.leader).log.length
      for (const id of followers) tell(id, Math.max(0, whole - copyOf(now, id).applied))
    },
  })
