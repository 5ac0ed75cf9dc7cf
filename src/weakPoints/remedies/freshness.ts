// The remedy for stale entries in caches and CDNs.
import type { Design } from '../../designer/design.ts'
import { editComponent } from '../../designer/editing/changes.ts'
import { findShorterTtl } from '../../designer/objectives/freshness.ts'
import type { Symptom } from './symptom.ts'

export function shortenTtl({ design, objective }: Symptom): Design | undefined {
  const shorter = objective.kind === 'fresh-reads' ? findShorterTtl(design, objective.staleMs) : undefined
  return shorter?.caches.reduce((next, id) => editComponent(next, id, { ttlMs: shorter.ttlMs }), design)
}
