// What can be done about stale entries in caches and CDNs.
import type { Design } from '../../designer/design.ts'
import { type ChangingRead, changingReadsOf } from '../../designer/document/cachedReads.ts'
import { editComponent } from '../../designer/editing/changes.ts'
import { roundTimeout } from '../../designer/roundTimeout.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import * as texts from './remedyTexts.ts'
import type { Symptom } from './symptom.ts'

/** The share of the allowed staleness that goes to TTLs. The rest is for the time that a read takes to reach an entry. */
const TTL_SHARE = 0.5

/** Along a chain, TTLs and a standby's lag add up, so its caches share what the lag leaves. */
function longestTtlMs({ lagMs, depth }: ChangingRead, staleMs: number): number {
  return (TTL_SHARE * (staleMs - lagMs)) / depth
}

export function shortenTtl({ design, objective }: Symptom): Design | undefined {
  if (objective.kind !== 'fresh-reads') return undefined
  const { staleMs } = objective
  const reads = changingReadsOf(design)
  const limitMs = Math.min(...reads.map((read) => longestTtlMs(read, staleMs)))
  if (limitMs < 1) return undefined
  return reads
    .filter(({ cache }) => cache.ttlMs > limitMs)
    .reduce((next, { cache }) => editComponent(next, cache.id, { ttlMs: roundTimeout(limitMs, Math.floor) }), design)
}

export function obstacleToFreshReads(design: Design, staleMs: number): LocalizedText | null {
  const reads = changingReadsOf(design)
  const [first] = reads
  if (first && staleMs === 0) return texts.neverInvalidated(first.cache.id)
  const lagging = reads.find((read) => read.lagMs > 0 && longestTtlMs(read, staleMs) < 1)
  return lagging ? texts.lagLeavesNoTtl(lagging.cache.id) : null
}
