// What each node has stored, and which versions each writer had really seen. The causal history is rebuilt from the disks:
// the version vectors that devices attach are wrong once a device has lost its counter.

import { followRecords, type StoredRecords } from '../../../pattern-parts/claims/storedRecord.ts'
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { sharedFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { EMPTY_LIST, listRecord, type StoredList } from '../protocol/storedList.ts'
import { type Entries, mergeVectors, type Vector, type Version, type Versions, valuesOf } from '../protocol/versions.ts'

/** The `n`-th change that `device` made to an entry. `history` counts the changes it follows, itself included. */
interface Origin {
  readonly device: string
  readonly n: number
  readonly history: Vector
}

interface Entry {
  /** By node, the changes that it has ever stored, and their predecessors. */
  readonly seen: Readonly<Record<string, Vector>>
  readonly lastWrite: EventRef
  readonly isDivergent: boolean
}

export interface Replicas {
  readonly disks: StoredRecords<StoredList>
  readonly origins: PersistentMap<Origin>
  readonly entries: Readonly<Record<string, Entry>>
}

export const DEVICES = ['laptop', 'tablet', 'phone']

export const storedOn = ({ disks }: Replicas, node: string): Entries => (disks[node]?.current ?? EMPTY_LIST).entries

const textByVersion = new WeakMap<Version, string>()

function versionId(key: string, version: Version): string {
  const text = textByVersion.get(version) ?? JSON.stringify([version.at, version.knew, version.value])
  textByVersion.set(version, text)
  return text + key
}

/** The version must have been stored by some node. */
export const originOf = ({ origins }: Replicas, key: string, version: Version) =>
  lookUp(origins, versionId(key, version)) as Origin

export const includes = (history: Vector | undefined, { device, n }: Origin) => (history?.[device] ?? 0) >= n

/** The keys whose versions on `node` differ between two states. */
export function changedKeys(before: Replicas, after: Replicas, node: string): readonly string[] {
  const was = storedOn(before, node)
  const has = storedOn(after, node)
  if (was === has) return []
  const added = Object.keys(has).filter((key) => !Object.hasOwn(was, key))
  return [...Object.keys(was).filter((key) => was[key] !== has[key]), ...added]
}

export const replicas = sharedFold<Replicas>({
  start: { disks: {}, origins: EMPTY, entries: {} },
  next: (before, event, id) => ('node' in event && event.node ? nextReplicas(before, event.node, event, id) : before),
})

function nextReplicas(before: Replicas, node: string, event: TraceEvent<TraceTypes>, id: number): Replicas {
  const disks = followRecords(before.disks, event, listRecord, EMPTY_LIST)
  if (disks === before.disks) return before
  const after = { ...before, disks }
  return changedKeys(before, after, node).reduce(
    (state, key) => recordEntry(state, node, key, { t: event.t, id }),
    after,
  )
}

const valuesByVersions = new WeakMap<Versions, string>()

/** The visible values of an entry on a node, as JSON. */
function valuesOn(state: Replicas, node: string, key: string): string {
  const versions = storedOn(state, node)[key]
  if (!versions) return '[]'
  const values = valuesByVersions.get(versions) ?? JSON.stringify(valuesOf(versions))
  valuesByVersions.set(versions, values)
  return values
}

function recordEntry(state: Replicas, node: string, key: string, now: EventRef): Replicas {
  const entry = state.entries[key]
  let { origins } = state
  let seen = entry?.seen[node] ?? {}
  let lastWrite = entry?.lastWrite ?? now
  for (const version of storedOn(state, node)[key] ?? []) {
    const id = versionId(key, version)
    const origin = lookUp(origins, id)
    if (origin) {
      seen = mergeVectors(seen, origin.history)
      continue
    }
    // A version is first stored on the device that wrote it.
    const n = (seen[node] ?? 0) + 1
    seen = { ...seen, [node]: n }
    origins = put(origins, id, { device: node, n, history: seen })
    lastWrite = now
  }
  const onServer = valuesOn(state, 'server', key)
  const isDivergent = DEVICES.some((device) => valuesOn(state, device, key) !== onServer)
  const updated = { seen: withKey(entry?.seen ?? {}, node, seen), lastWrite, isDivergent }
  return { ...state, origins, entries: withKey(state.entries, key, updated) }
}
