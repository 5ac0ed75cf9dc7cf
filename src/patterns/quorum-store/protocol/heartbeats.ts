// Cassandra's failure detection, by heartbeats. Dynamo sends none, and relies on failed requests instead (§4.8.2).
// Simplified: heartbeats go directly to the nodes that store the same keys, whereas Cassandra gossips them to all nodes.
// A coordinator outside that group therefore never closes the hint window. The timeout is fixed, whereas Cassandra uses
// a φ accrual detector.

import { copyCount } from '../parameters.ts'
import type { ReplicaContext, Result } from './context.ts'
import { peersOf } from './ring.ts'
import { send, startTimer } from './trace.ts'

/** Cassandra's gossip interval (Gossiper.intervalInMillis). */
export const HEARTBEAT_MS = 1000

const DOWN_AFTER_MS = 1500

/** Time during which this node was paused does not count against its peers (Cassandra: FailureDetector, "local pause"). */
export function sendHeartbeats(context: ReplicaContext, { elapsed }: { readonly elapsed: number }): Result {
  const { ring, id, settings, heartbeats } = context
  const peers = peersOf(ring, id, copyCount(settings))
  const pausedMs = elapsed - activeUntil(context, elapsed)
  const lastHeartbeat = (peer: string) => Math.min(elapsed, (heartbeats?.[peer] ?? elapsed) + pausedMs)
  return {
    update: { heartbeats: Object.fromEntries([...peers.map((peer) => [peer, lastHeartbeat(peer)]), [id, elapsed]]) },
    effects: [...peers.map((peer) => send(peer, { type: 'HEARTBEAT' })), startTimer(HEARTBEAT_MS, 'heartbeat')],
  }
}

/** The current time or, if this node was paused, the time at which its next heartbeat was due. */
function activeUntil({ heartbeats, id }: ReplicaContext, elapsed: number): number {
  return Math.min(elapsed, (heartbeats?.[id] ?? elapsed) + HEARTBEAT_MS)
}

/**
 * How long a peer has been considered down, in ms. Negative while it is up. The hint window is compared with this, not
 * with the time since a request first failed (Cassandra: StorageProxy.shouldHint).
 * Simplified: since 4.1, Cassandra also stops saving hints once its oldest hint is older than the window.
 */
export function downtimeMs(context: ReplicaContext, peer: string, elapsed: number): number {
  return activeUntil(context, elapsed) - ((context.heartbeats?.[peer] ?? elapsed) + DOWN_AFTER_MS)
}
