// Stands in for src/patterns/registry.ts while frames are measured: the crowd, and the patterns that are large.
import type { RegistryEntry } from '../../../src/patterns/registry.ts'

export const registry: readonly RegistryEntry[] = [
  { id: 'crowd', load: () => import('./pattern.ts') },
  { id: 'partitioned-log', load: () => import('../../../src/patterns/partitioned-log/pattern.ts') },
  { id: 'peer-to-peer', load: () => import('../../../src/patterns/peer-to-peer/pattern.ts') },
  { id: 'quorum-store', load: () => import('../../../src/patterns/quorum-store/pattern.ts') },
]

export { primer } from '../../../src/patterns/registry.ts'
