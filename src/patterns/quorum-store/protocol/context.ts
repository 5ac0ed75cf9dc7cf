// A replica's memory, and the operations on its storage that all its handlers share.

import { mergeVersions, type Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { ownValue, withoutKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reduceEach } from '../../../pattern-parts/node/reducerMachine.ts'
import type { SortedMap } from '../../../sim/sortedMap.ts'
import type { QuorumSettings } from '../parameters.ts'
import type { VersionsByKey } from './messages.ts'

/** A request that this node coordinates. It stays open until every contacted replica has responded, or it times out. */
export interface Request {
  readonly kind: 'read' | 'write'
  readonly id: number
  readonly client: string
  readonly key: string
  readonly contacted: readonly string[]
  /** The contacted replicas that count towards the quorum, because they or their stand-ins have responded. */
  readonly counted: readonly string[]
  /** The nodes that have responded, including stand-ins. */
  readonly responders: readonly string[]
  /** For each unreachable replica, the node that stands in for it. */
  readonly standIns: Readonly<Record<string, string>>
  /** The version being written or, for a read, all the responses so far, merged. */
  readonly versions: Versions
  /** For a read, the versions that each replica is known to have. */
  readonly replies: Readonly<Record<string, Versions>>
  /** The value of `versions` when the quorum was reached, or null until then. */
  readonly result: Versions | null
  readonly state: 'collecting' | 'repairing' | 'answered' | 'done' | 'failed'
}

export interface ReplicaContext {
  readonly id: string
  /** All the replicas, in clockwise order. */
  readonly ring: readonly string[]
  readonly settings: QuorumSettings
  /** This node's name in version vectors. It changes at each restart, so a lost counter value is never reused. */
  readonly actor: string
  /** By key, the number of writes that this node has coordinated. */
  readonly writeCounts: Readonly<Record<string, number>>
  readonly store: VersionsByKey
  /** By the replica that they are meant for. */
  readonly hints: Readonly<Record<string, VersionsByKey>>
  /** The nodes that failed to respond to a request, until their next message arrives (Dynamo §4.8.2). */
  readonly suspects: readonly string[]
  /** The time of the last heartbeat of each peer and of this node (monotonic ms). Null if heartbeats are off. */
  readonly heartbeats: Readonly<Record<string, number>> | null
  readonly requests: SortedMap<Request>
  readonly antiEntropyRounds: number
}

export type Result = HandlerResult<ReplicaContext>

/** Adds a disk sync to the result, followed by effects that must wait for it. */
export function afterSync({ update = {}, effects = [] }: Result, ...later: readonly Effect[]): Result {
  return { update, effects: [...effects, SYNC, ...later] }
}

/** The node's own versions of a key or, if it stands in for a replica, the hint that it holds for that replica. */
export function versionsOf({ store, hints }: ReplicaContext, key: string, standsFor: string | null = null): Versions {
  return ownValue(standsFor === null ? store : hints[standsFor], key) ?? []
}

/** Merges versions into memory and into the disk's buffer. */
export function storeAll(context: ReplicaContext, data: VersionsByKey): Result {
  return reduceEach(context, {}, Object.entries(data), (current, [key, versions]) => storeKey(current, key, versions))
}

/** Like `storeAll`, for one key. If the node stands in for a replica, the versions become a hint for that replica. */
export function storeKey(
  context: ReplicaContext,
  key: string,
  versions: Versions,
  standsFor: string | null = null,
): Result {
  const local = versionsOf(context, key, standsFor)
  const merged = mergeVersions(local, versions, context.settings.conflict)
  if (merged === local) return {}
  if (standsFor !== null) return replaceHints(context, standsFor, { ...context.hints[standsFor], [key]: merged })
  return { update: { store: { ...context.store, [key]: merged } }, effects: [keyRecords.write(key, merged)] }
}

/** The name of the disk record that holds the hints for a replica. The store's own keys never contain a space. */
export const hintRecord = (replica: string) => `hints ${replica}`

export const isHintRecord = (record: string) => record.includes(' ')

/** A corrupted record reads as null. */
export const keyRecords = diskRecords<Versions | null>((record) => !isHintRecord(record))
export const hintRecords = diskRecords<VersionsByKey | null>(isHintRecord)

export function replaceHints({ hints }: ReplicaContext, replica: string, data: VersionsByKey): Result {
  const others = withoutKey(hints, replica)
  const update = { hints: Object.keys(data).length === 0 ? others : { ...others, [replica]: data } }
  return { update, effects: [hintRecords.write(hintRecord(replica), data)] }
}
