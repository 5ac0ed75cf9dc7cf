// The three mechanisms that bring a stale replica up to date: read repair, hinted handoff and anti-entropy.

import { digestOf, sameVersions } from '../../../pattern-parts/algorithms/versions.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import { inOrder, reduceEach } from '../../../pattern-parts/node/reducerMachine.ts'
import { copyCount } from '../parameters.ts'
import {
  afterSync,
  type ReplicaContext,
  type Request,
  type Result,
  replaceHints,
  storeAll,
  storeKey,
} from './context.ts'
import { downtimeMs } from './heartbeats.ts'
import type { Incoming, VersionsByKey } from './messages.ts'
import { peersOf, rangeOf, sharedRanges } from './ring.ts'
import { send, startTimer } from './trace.ts'

/** The interval between attempts to deliver hints. */
export const HANDOFF_MS = 500

/** Sends a read's merged versions to the replicas that returned something else. */
export function repairStaleReplicas(context: ReplicaContext, { id, key, versions, replies }: Request): Result {
  const stale = Object.keys(replies).filter((node) => !sameVersions(replies[node] ?? [], versions))
  return reduceEach(context, {}, stale, (current, node) =>
    node === current.id
      ? afterSync(storeKey(current, key, versions), startTimer(0, 'repaired', id))
      : { effects: [send(node, { type: 'REPAIR', id, key, versions })] },
  )
}

/** Dynamo simply keeps trying (§4.6). Cassandra waits for the replica's heartbeats (HintsDispatchTrigger). */
export function sendHints(context: ReplicaContext, { elapsed }: { readonly elapsed: number }): Result {
  const deliverable = Object.entries(context.hints).filter(([node]) => downtimeMs(context, node, elapsed) <= 0)
  return { effects: deliverable.map(([node, data]) => send(node, { type: 'HINT', data })) }
}

export function storeHints(context: ReplicaContext, { from, message: { data } }: Incoming<'HINT'>): Result {
  const ops = Object.values(data).flatMap((versions) => versions.map(({ op }) => op))
  return afterSync(storeAll(context, data), send(from, { type: 'HINT_ACK', ops }))
}

/** Deletes the hints for the writes that a replica has acknowledged. */
export function deleteHints(
  context: ReplicaContext,
  { from: replica, message: { ops } }: Incoming<'HINT_ACK'>,
): Result {
  const hints = context.hints[replica]
  if (!hints) return {}
  const remaining = Object.entries(hints)
    .map(([key, versions]) => [key, versions.filter(({ op }) => !ops.includes(op))] as const)
    .filter(([, versions]) => versions.length > 0)
  return afterSync(replaceHints(context, replica, Object.fromEntries(remaining)))
}

function dataIn({ store, ring }: ReplicaContext, ranges: readonly number[]): VersionsByKey {
  return Object.fromEntries(Object.entries(store).filter(([key]) => ranges.includes(rangeOf(key, ring.length))))
}

/**
 * Starts anti-entropy with the next peer in turn, or with all peers.
 * Simplified: the tree has two levels, ranges and keys. Dynamo's Merkle trees (§4.7) are as deep as a range requires.
 */
export function sendDigests(context: ReplicaContext, to: 'nextPeer' | 'allPeers'): Result {
  const { ring, id, settings, antiEntropyRounds } = context
  const peers = peersOf(ring, id, copyCount(settings))
  const sendTree = (peer: string) => {
    const ranges = sharedRanges(ring, id, peer, copyCount(settings))
    const digests = Object.fromEntries(ranges.map((range) => [String(range), digestOf(dataIn(context, [range]))]))
    return send(peer, { type: 'TREE', digests })
  }
  if (to === 'allPeers') return { effects: peers.map(sendTree) }
  const peer = peers[antiEntropyRounds % peers.length]
  return { update: { antiEntropyRounds: antiEntropyRounds + 1 }, effects: peer ? [sendTree(peer)] : [] }
}

/** Sends the peer the data of the ranges whose digests differ, and requests the peer's data in return. */
export function compareDigests(
  context: ReplicaContext,
  { from: peer, message: { digests } }: Incoming<'TREE'>,
): Result {
  const ranges = Object.keys(digests)
    .map(Number)
    .filter((range) => digestOf(dataIn(context, [range])) !== digests[range])
  if (ranges.length === 0) return {}
  return { effects: [send(peer, { type: 'SYNC', ranges, data: dataIn(context, ranges), back: true })] }
}

/** Stores a peer's data and, if requested, sends back what the peer lacks. */
export function mergeRanges(context: ReplicaContext, { from: peer, message }: Incoming<'SYNC'>): Result {
  const { ranges, data, back } = message
  return inOrder(context, afterSync(storeAll(context, data)), (merged) => {
    const local = back ? Object.entries(dataIn(merged, ranges)) : []
    const missing = local.filter(([key, versions]) => !sameVersions(versions, ownValue(data, key) ?? []))
    if (missing.length === 0) return {}
    return { effects: [send(peer, { type: 'SYNC', ranges, data: Object.fromEntries(missing), back: false })] }
  })
}
