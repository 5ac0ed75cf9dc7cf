// A liveness monitor for outstanding work. It checks that, once all faults are over, every item finishes within a time
// limit.
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, SUSPENDED } from '../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceTypes } from '../../sim/trace.ts'

/**
 * The outstanding items, each as the event at which it began. A list may be in any order; a map, which suits a long
 * backlog, must have the oldest first.
 */
type Items = readonly EventRef[] | SortedMap<EventRef>

interface Backlog<State, T extends TraceTypes> extends TraceFold<State, T> {
  outstanding(state: State): Items
  /** The time limit for an item (ms). It restarts when the last fault ends. */
  readonly withinMs: number
  /** Whether an item's time runs from its arrival (the default), or from when it became the oldest (`head`). */
  readonly timedFrom?: 'arrival' | 'head'
  /**
   * The claim shows as pending once an item has taken this long (ms). It always shows as pending for an item that was
   * already outstanding when the last fault ended.
   */
  readonly lateMs?: number
  /**
   * The grace period that is added to the time limit in a run that has had a fault (ms). The caller must keep it within
   * `MAX_GRACE_MS`.
   */
  graceMs?(state: State): number
  /**
   * How long a crashed node may stay down before the time limit starts anyway (ms). If omitted, no progress is required
   * while a node is down.
   */
  readonly outageMs?: number
  /** The ids of the events that show why the oldest item is late. By default, only the event at which it began. */
  evidenceOf?(state: State, oldest: EventRef): readonly number[]
  /** True while no progress can be expected, whatever the faults. If none is active, the claim's `suspension` says why. */
  isSuspended?(state: State): boolean
  /** The faults that the claim ignores: harmless kinds of intervention, and faults on observers such as clients. */
  readonly ignoredFaults: Parameters<typeof createDisturbanceTracker>[0]
}

interface Progress<State> {
  readonly state: State
  readonly disturbance: Disturbance
  /** The number of outstanding items. */
  readonly count: number
  /** The oldest outstanding item, with the time from which its time limit is counted. */
  readonly oldest: EventRef | undefined
  readonly isLate: boolean
  /** True once an item has finished. It is reset if a fault occurs while items are outstanding. */
  readonly isTested: boolean
}

function summarize(items: Items): Pick<Progress<unknown>, 'count' | 'oldest'> {
  if (items instanceof SortedMap) return { count: items.size, oldest: items.first()?.value }
  const oldest = items.reduce((earliest, item) => (earliest && earliest.t <= item.t ? earliest : item), items[0])
  return { count: items.length, oldest }
}

export function finishesInTime<State, T extends TraceTypes = TraceTypes>(
  backlog: Backlog<State, T>,
): Monitor<Progress<State>, T> {
  const { start, next, outstanding, withinMs, timedFrom, lateMs = Number.POSITIVE_INFINITY, outageMs } = backlog
  const trackDisturbance = createDisturbanceTracker({ ...backlog.ignoredFaults, ignoresObserverDelays: true })
  return {
    start: { state: start, disturbance: UNDISTURBED, count: 0, oldest: undefined, isLate: false, isTested: false },
    next: (before, event, id) => {
      const state = next(before.state, event, id)
      const disturbance = trackDisturbance(before.disturbance, event, id)
      let { count, oldest } = state === before.state ? before : summarize(outstanding(state))
      if (oldest && timedFrom === 'head')
        oldest = oldest.id === before.oldest?.id ? before.oldest : { id: oldest.id, t: event.t }
      const isLate = oldest !== undefined && event.t >= oldest.t + lateMs * US_PER_MS
      if (state === before.state && disturbance === before.disturbance && isLate === before.isLate) return before
      const isInterruptedByFault = count > 0 && disturbance.last !== before.disturbance.last
      const isTested = !isInterruptedByFault && (before.isTested || count < before.count)
      return { state, disturbance, count, oldest, isLate, isTested }
    },
    judge: ({ state, disturbance, oldest, isLate, isTested }) => {
      const toleratesCrashedNodes = oldest !== undefined && outageMs !== undefined
      if (!isFaultFree(disturbance, toleratesCrashedNodes ? ['crash'] : [])) return DISTURBED
      if (backlog.isSuspended?.(state)) return isFaultFree(disturbance) ? SUSPENDED : DISTURBED
      if (!oldest) return isTested ? HELD : NOT_EXERCISED
      const outageEnds = Object.values(disturbance.down).map((t) => t + (outageMs ?? 0) * US_PER_MS)
      const faultsEndedAt = Math.max(faultFreeSince(disturbance), ...outageEnds)
      const graceMs = hasSeenFault(disturbance) ? (backlog.graceMs?.(state) ?? 0) : 0
      const due = Math.max(oldest.t, faultsEndedAt) + Math.ceil((withinMs + graceMs) * US_PER_MS)
      const deadline = { due, evidence: backlog.evidenceOf?.(state, oldest) ?? [oldest.id] }
      if (isLate || oldest.t <= faultsEndedAt) return { verdict: 'pending', due, evidence: deadline.evidence }
      return isTested ? { verdict: 'held', deadline } : { verdict: 'held', untested: 'notExercised', deadline }
    },
  }
}
