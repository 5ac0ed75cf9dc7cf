// The policies that can refuse an attempt before it is sent: the circuit breaker, the rate limit and the bulkhead.
// A refusal says nothing about the callee's health, so the breaker does not count it.
import { tokenBucket } from '../../pattern-parts/algorithms/rateLimiting.ts'
import { lookUp, put } from '../../sim/persistentMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { Call, Turn } from '../components/turn.ts'
import type { Cause } from '../messages.ts'
import { permittedReplicas } from './breakers.ts'
import type { DependencyState, Replica } from './dependency.ts'
import { replicasFor } from './replicaChoice.ts'

/**
 * Admits an attempt, updates `state` and returns the replicas that it may go to. Or returns the policy that refuses it.
 * An attempt that `hasWaited` for the bulkhead has already passed the rate limit.
 */
export function admitAttempt(
  { dependency, subject }: Call,
  state: DependencyState,
  { elapsed, state: { configuration } }: Turn,
  hasWaited: boolean,
): readonly Replica[] | Cause {
  const { rateLimit, bulkhead } = dependency
  const candidates = replicasFor(dependency, state.replicas, subject, configuration.phases)
  const replicas = permittedReplicas(dependency, state, candidates, elapsed)
  if (replicas.length === 0) return 'breaker'
  if (rateLimit && !hasWaited) {
    const owner = rateLimit.perClient ? subject.client : ''
    const bucket = lookUp(state.buckets, owner) ?? tokenBucket.start
    const decision = tokenBucket.take(bucket, Math.round(elapsed * US_PER_MS), rateLimit)
    if (!decision.passes) return 'rate-limit'
    state.buckets = put(state.buckets, owner, decision.state)
  }
  if (state.open >= bulkhead) return 'bulkhead'
  state.open += 1
  return replicas
}
