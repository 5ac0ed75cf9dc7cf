// Checks that, once the faults have ended, the replicas of each key come to hold the same versions in bounded time.

import { ownValue } from '../../../pattern-parts/node/records.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { copyCount, type QuorumSettings } from '../parameters.ts'
import { changedKeys, type KeyVersions, type ShownVersion } from '../protocol/fields.ts'
import { HEARTBEAT_MS } from '../protocol/heartbeats.ts'
import { HANDOFF_MS } from '../protocol/repair.ts'
import { clientIds, peersOf, preferenceList, replicaIds } from '../protocol/ring.ts'

export interface Replicas {
  /** By key and then by node, the versions in that node's memory. */
  readonly versions: Readonly<Record<string, Readonly<Record<string, readonly ShownVersion[]>>>>
  /** The keys whose replicas hold different versions. */
  readonly divergent: readonly string[]
}

export function replicasFold(settings: QuorumSettings): TraceFold<Replicas> {
  const ring = replicaIds(settings)

  function update(replicas: Replicas, node: string, changes: readonly KeyVersions[]): Replicas {
    if (changes.length === 0) return replicas
    const versions = { ...replicas.versions }
    for (const [key, held] of changes) versions[key] = { ...ownValue(versions, key), [node]: held }
    const writesOn = (key: string, replica: string) => (versions[key]?.[replica] ?? []).map(({ op }) => op).join()
    const isDivergent = (key: string) =>
      new Set(preferenceList(ring, key, copyCount(settings)).map((replica) => writesOn(key, replica))).size > 1
    const keys = changes.map(([key]) => key)
    return {
      versions,
      divergent: [...replicas.divergent.filter((key) => !keys.includes(key)), ...keys.filter(isDivergent)],
    }
  }

  return {
    start: { versions: {}, divergent: [] },
    next: (replicas, event) => {
      if (event.type === 'node.context') return update(replicas, event.node, changedKeys(event))
      if (event.type !== 'node.crashed') return replicas
      const lost = Object.keys(replicas.versions).filter((key) => replicas.versions[key]?.[event.node]?.length)
      const changes = lost.map((key) => [key, []] as const)
      return update(replicas, event.node, changes)
    },
  }
}

interface Convergence {
  readonly replicas: Replicas
  readonly disturbance: Disturbance
  /** By key, the last change on any replica. */
  readonly changed: Readonly<Record<string, EventRef>>
}

export function replicasConverge(settings: QuorumSettings): Monitor<Convergence> {
  const fold = replicasFold(settings)
  const boundUs = Math.round(convergenceMs(settings) * US_PER_MS)
  // Replicas never return errors, versions merge whatever the clocks say, and the other two only add work.
  const trackDisturbance = createDisturbanceTracker({
    harmless: ['traffic', 'fail', 'skew', 'do'],
    observers: clientIds(settings),
    ignoresObserverDelays: true,
  })
  return {
    start: { replicas: fold.start, disturbance: UNDISTURBED, changed: {} },
    next: (state, event, id) => {
      const replicas = fold.next(state.replicas, event, id)
      const disturbance = trackDisturbance(state.disturbance, event, id)
      if (replicas === state.replicas) return disturbance === state.disturbance ? state : { ...state, disturbance }
      if (event.type !== 'node.context') return { ...state, replicas, disturbance }
      const changed = changedKeys(event).map(([key]) => [key, { t: event.t, id }])
      return { replicas, disturbance, changed: { ...state.changed, ...Object.fromEntries(changed) } }
    },
    judge: ({ replicas, disturbance, changed }) => {
      if (!isFaultFree(disturbance)) return DISTURBED
      const [first, ...others] = replicas.divergent
      if (first === undefined) return Object.keys(changed).length > 0 ? HELD : NOT_EXERCISED
      const due = (key: string) => Math.max(faultFreeSince(disturbance), changed[key]?.t ?? 0) + boundUs
      const earliest = others.reduce((a, b) => (due(b) < due(a) ? b : a), first)
      const { last } = disturbance
      return { verdict: 'pending', due: due(earliest), evidence: [last.id, changed[earliest]?.id ?? last.id] }
    },
  }
}

/** Enough time to detect a replica's return and deliver its hints, and for anti-entropy to visit every peer. */
function convergenceMs(settings: QuorumSettings): number {
  const rounds = Math.max(1, peersOf(replicaIds(settings), 'r1', copyCount(settings)).length) + 1
  const handoffMs = 2 * settings.requestTimeout + HEARTBEAT_MS + 2 * HANDOFF_MS
  return handoffMs + 10 * (maxLatencyMs(settings) + 5) + settings.antiEntropy * rounds
}
