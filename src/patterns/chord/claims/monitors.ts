// The monitor of lookups, and the assumptions that the two claims share.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { ChordSettings } from '../parameters.ts'
import {
  bootstrapOf,
  INITIAL_MEMBERS,
  isBetween,
  NODES,
  nextLiveNodes,
  ownerAmong,
  successorAmong,
} from '../protocol/ring.ts'
import { type ChordTrace, lookupResultOf } from '../protocol/trace.ts'

/** The time that stabilization has to repair the ring. */
export const REPAIR_S = 5

/** The slowest maintenance for which `REPAIR_S` is enough, in ms. */
export const SLOWEST = { stabilizeInterval: 500, timeout: 200 }

/** Chord uses neither the disk nor the time of day. */
export const HARMLESS: readonly InterventionKind[] = ['skew', 'diskLose', 'diskCorrupt', 'diskFull', 'diskSlow']

export const isTimeoutTooShort = (settings: ChordSettings) => settings.timeout <= 2 * maxLatencyMs(settings)

/**
 * Counts every node that is ever down as down throughout, so that the order of the faults does not matter. The other
 * initial members are the stable base, which must be larger than a successor list (Zave 2015, section V-B).
 */
export function meetsAssumptions(settings: ChordSettings, _: string, interventions: readonly Intervention[]): boolean {
  const affectedBy = (...changes: string[]) =>
    NODES.filter((node) =>
      interventions.some(
        (one) => 'node' in one && one.node === node && changes.includes(one.kind === 'do' ? one.action : one.kind),
      ),
    )
  const down = affectedBy('crash', 'leave')
  const stable = INITIAL_MEMBERS.filter((node) => !down.includes(node))
  const downAfter = (node: string) =>
    down.filter((other) => isBetween(other, node, successorAmong(stable, node) ?? node))
  return (
    settings.stabilize &&
    settings.stabilizeInterval <= SLOWEST.stabilizeInterval &&
    settings.timeout <= SLOWEST.timeout &&
    !isTimeoutTooShort(settings) &&
    affectedBy('restart', 'join').every((node) => stable.includes(bootstrapOf(node))) &&
    stable.length > settings.successorListLength &&
    stable.every((node) => downAfter(node).length < settings.successorListLength)
  )
}

interface Lookups {
  readonly live: readonly string[]
  /** Lookups that start from this time (µs) on are judged, unless the membership changes before they end. */
  readonly settledAt: number
  readonly open: SortedMap<{ readonly key: number; readonly eventId: number }>
  readonly hasJudged: boolean
}

export const lookupMonitor = exercisedBy(
  (_, { state }) => state.hasJudged,
  safetyMonitor<Lookups, ChordTrace>(
    { live: INITIAL_MEMBERS, settledAt: 0, open: SortedMap.EMPTY, hasJudged: false },
    (state, event, eventId, reportViolation) => {
      const live = nextLiveNodes(state.live, event)
      if (live !== state.live)
        return { ...state, live, settledAt: event.t + REPAIR_S * US_PER_S, open: SortedMap.EMPTY }
      if (event.type === 'operation.invoked' && event.t >= state.settledAt)
        return { ...state, open: state.open.set(event.id, { key: event.operation.key, eventId }) }
      if (event.type !== 'operation.completed') return state
      const lookup = state.open.get(event.id)
      const result = lookupResultOf(event)
      if (!lookup) return state
      if (result && result.owner !== ownerAmong(live, lookup.key)) reportViolation(lookup.eventId, eventId)
      return { ...state, open: state.open.delete(event.id), hasJudged: state.hasJudged || result !== null }
    },
  ),
)
