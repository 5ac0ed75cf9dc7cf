// The monitors of the two safety claims. They judge what nodes store, using the causal history of replicas.ts.

import { mapValues, withKey } from '../../../pattern-parts/node/records.ts'
import { exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { merge } from '../../../sim/merge.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { isSending, type TraceEvent, type TraceTypes } from '../../../sim/trace.ts'
import { isDeleted, mergeVectors, type Vector, type Version } from '../protocol/versions.ts'
import { changedKeys, includes, originOf, type Replicas, replicas, storedOn } from './replicas.ts'

/** By key, the changes that have been deleted, and the trace event that stored the latest tombstone. */
type Deletions = Readonly<Record<string, { readonly history: Vector; readonly id: number }>>

export interface ItemVersion {
  readonly key: string
  readonly version: Version
}

interface DeletionState {
  readonly replicas: Replicas
  /** By node, the deletions that it must respect. */
  readonly deletions: Readonly<Record<string, Deletions>>
  /** The server's deletions when it sent each response: by message id in flight, then by the id of the delivery event. */
  readonly inFlight: SortedMap<Deletions>
  readonly delivered: SortedMap<Deletions>
  readonly hasSyncedDeletion: boolean
  /** The version that violates the claim. */
  readonly zombie?: ItemVersion | undefined
}

function mergeDeletions(mine: Deletions = {}, added: Deletions): Deletions {
  const merged = mapValues(added, ({ history, id }, key) => ({
    history: mergeVectors(mine[key]?.history ?? {}, history),
    id: Math.max(id, mine[key]?.id ?? 0),
  }))
  return merge(mine, merged)
}

function followResponses(state: DeletionState, event: TraceEvent<TraceTypes>, id: number): DeletionState {
  if (isSending(event) && event.from === 'server')
    return { ...state, inFlight: state.inFlight.set(event.id, state.deletions.server ?? {}) }
  if (event.type !== 'message.delivered' && event.type !== 'message.dropped') return state
  const deletions = state.inFlight.get(event.id)
  if (!deletions) return state
  const delivered = event.type === 'message.delivered' ? state.delivered.set(id, deletions) : state.delivered
  return { ...state, inFlight: state.inFlight.delete(event.id), delivered }
}

/** A device must respect its own deletions, and those that the server had stored before any response that it has handled. */
export function noResurrection() {
  const start: DeletionState = {
    replicas: replicas.start,
    deletions: {},
    inFlight: SortedMap.EMPTY,
    delivered: SortedMap.EMPTY,
    hasSyncedDeletion: false,
  }
  const monitor = safetyMonitor(start, (before, event, id, broken) => {
    const stored = replicas.next(before.replicas, event, id)
    const state = followResponses(stored === before.replicas ? before : { ...before, replicas: stored }, event, id)
    const check = (node: string, keys: readonly string[], deletions: Deletions) => {
      let zombie: ItemVersion | undefined
      for (const key of keys) {
        const deletion = deletions[key]
        if (!deletion) continue
        const live = (storedOn(stored, node)[key] ?? []).filter(({ value }) => value !== null)
        const version = live.find((one) => includes(deletion.history, originOf(stored, key, one)))
        if (!version) continue
        broken(deletion.id, id)
        zombie ??= { key, version }
      }
      return { ...state, deletions: withKey(state.deletions, node, deletions), zombie }
    }
    if (event.type === 'disk.synced') {
      const { node } = event
      const keys = changedKeys(before.replicas, stored, node)
      let deletions = state.deletions[node] ?? {}
      for (const key of keys)
        for (const version of storedOn(stored, node)[key] ?? []) {
          if (version.value !== null) continue
          const { device, history } = originOf(stored, key, version)
          if (node === device || node === 'server') deletions = mergeDeletions(deletions, { [key]: { history, id } })
        }
      return check(node, keys, deletions)
    }
    // The last step in handling a response is to schedule the next synchronisation.
    if (event.type !== 'timer.set' || event.cause === undefined) return state
    const learnt = state.delivered.get(event.cause)
    if (!learnt) return state
    const deletions = mergeDeletions(state.deletions[event.node], learnt)
    const keys = Object.keys(deletions)
    return {
      ...check(event.node, keys, deletions),
      delivered: state.delivered.delete(event.cause),
      hasSyncedDeletion: state.hasSyncedDeletion || keys.length > 0,
    }
  })
  return exercisedBy((_, { state }) => state.hasSyncedDeletion, monitor)
}

interface ConflictState {
  readonly replicas: Replicas
  /** By key, the changes covered by tombstones that the server has purged. Nodes may drop these at any time. */
  readonly purged: Readonly<Record<string, Vector>>
  readonly hasSeenConflict: boolean
  /** The version whose removal violates the claim. */
  readonly dropped?: ItemVersion | undefined
}

/** A node may only drop a version for one whose writer had seen it. Tested once two concurrent versions meet. */
export function conflictsAreDetected() {
  const start: ConflictState = { replicas: replicas.start, purged: {}, hasSeenConflict: false }
  const monitor = safetyMonitor(start, (before, event, id, broken) => {
    const stored = replicas.next(before.replicas, event, id)
    if (event.type !== 'disk.synced') return stored === before.replicas ? before : { ...before, replicas: stored }
    let { purged, hasSeenConflict, dropped } = before
    for (const key of changedKeys(before.replicas, stored, event.node)) {
      const was = storedOn(before.replicas, event.node)[key] ?? []
      const has = storedOn(stored, event.node)[key] ?? []
      const previous = was.map((version) => originOf(stored, key, version))
      hasSeenConflict ||= has.length > 1
      if (has.length === 0 && isDeleted(was)) {
        const history = previous.reduce((all, origin) => mergeVectors(all, origin.history), purged[key] ?? {})
        if (event.node === 'server') purged = { ...purged, [key]: history }
        continue
      }
      const accounted = [purged[key], ...has.map((version) => originOf(stored, key, version).history)]
      const version = was.find((one) => !accounted.some((history) => includes(history, originOf(stored, key, one))))
      if (version) dropped ??= { key, version }
    }
    if (dropped) broken(id)
    return { replicas: stored, purged, hasSeenConflict, dropped }
  })
  return exercisedBy((_, { state }) => state.hasSeenConflict, monitor)
}
