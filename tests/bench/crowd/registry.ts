// Replaces src/patterns/registry.ts in the frame benchmark. It lists `crowd` and the largest real patterns.
import type { RegistryEntry } from '../../../src/patterns/registry.ts'

export const registry: readonly RegistryEntry[] = [
  { id: 'crowd', load: () => import('./pattern.ts') },
  { id: 'circuit-breaker', load: () => import('../../../src/patterns/circuit-breaker/pattern.ts') },
  { id: 'consensus', load: () => import('../../../src/patterns/consensus/pattern.ts') },
  { id: 'load-balancing', load: () => import('../../../src/patterns/load-balancing/pattern.ts') },
  { id: 'message-queue', load: () => import('../../../src/patterns/message-queue/pattern.ts') },
  { id: 'partitioned-log', load: () => import('../../../src/patterns/partitioned-log/pattern.ts') },
  { id: 'peer-to-peer', load: () => import('../../../src/patterns/peer-to-peer/pattern.ts') },
  { id: 'quorum-store', load: () => import('../../../src/patterns/quorum-store/pattern.ts') },
]

// The list above shadows the real one, and the other exports stay as they are.
export * from '../../../src/patterns/registry.ts'
