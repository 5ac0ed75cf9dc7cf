// Chooses the replica that gets an attempt.

import {
  leastConnections,
  rendezvousHash,
  roundRobin,
  twoChoices,
} from '../../pattern-parts/algorithms/loadBalancing.ts'
import type { Turn } from '../components/turn.ts'
import { getsRequests, type Phases } from '../control/configuration.ts'
import type { Subject } from '../messages.ts'
import type { Dependency, Replica } from './dependency.ts'

/** The replicas of a cache are shards. Returns the index of the one that holds a key. */
export const shardOf = (key: number, shards: number): number => key % shards

/** Returns the replicas that can serve a call. */
export function replicasFor(
  { target }: Dependency,
  replicas: readonly Replica[],
  { key, write }: Subject,
  phases: Phases,
): readonly Replica[] {
  if (target.kind === 'cache') return [replicas[shardOf(key, replicas.length)] as Replica]
  const first = replicas[0] as Replica
  const needsPrimary = target.kind === 'database' && write
  if (phases[first.id] === undefined) return needsPrimary ? [first] : replicas
  // During a failover, the future primary refuses the writes.
  if (needsPrimary) return replicas.filter(({ id }) => phases[id] === 'primary' || phases[id] === 'promoting')
  const ready = replicas.filter(({ id }) => getsRequests(phases[id]))
  if (ready.length > 0) return ready
  // With no better choice, it tries those that are draining or have been given up.
  return replicas.filter(({ id }) => phases[id] !== 'off' && phases[id] !== 'starting')
}

/**
 * Prefers a healthy replica. On a retry, it also prefers another than the `previous` one, as nginx does
 * (`proxy_next_upstream`).
 */
export function chooseReplica(
  turn: Turn,
  { algorithm }: Dependency,
  replicas: readonly Replica[],
  { key }: Subject,
  previous: string | null,
): Replica {
  if (replicas.length === 1) return replicas[0] as Replica
  const healthy = preferablyWithout(replicas, turn.state.avoided)
  const candidates = previous === null ? healthy : preferablyWithout(healthy, [previous])
  switch (algorithm) {
    case 'round-robin':
      return roundRobin(candidates) as Replica
    case 'least-connections':
      return leastConnections(candidates) as Replica
    case 'two-choices':
      return twoChoices(candidates, turn.draw()) as Replica
    case 'hash':
      return rendezvousHash(candidates, String(key)) as Replica
  }
}

/** Leaves out the unwanted replicas, unless that leaves none. */
function preferablyWithout(replicas: readonly Replica[], unwanted: readonly string[]): readonly Replica[] {
  if (unwanted.length === 0) return replicas
  const others = replicas.filter(({ id }) => !unwanted.includes(id))
  return others.length > 0 ? others : replicas
}
