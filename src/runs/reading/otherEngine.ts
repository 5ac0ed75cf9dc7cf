// Says whether a run that an earlier engine made may now play differently.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { ENGINE, type Run } from '../../sim/run.ts'

/**
 * The patterns whose protocols each engine corrected. A corrected design says so itself, in `correctedInEngine`. All
 * other runs have the traces of the engine before it. An engine that is not listed may have changed any run.
 */
export const CORRECTED_PATTERNS: Readonly<Record<number, readonly string[]>> = {
  5: [
    'api-composition',
    'api-gateway',
    'async-messaging',
    'bloom-filter',
    'byzantine-agreement',
    'cap',
    'chain-replication',
    'chord',
    'commit-timestamps',
    'database-per-service',
    'leader-follower',
    'message-queue',
    'mutual-exclusion',
    'partitioned-log',
    'pipeline',
    'service-registry',
    'sharding',
    'split-brain',
    'stream-windows',
    'write-ahead-log',
  ],
  6: [
    'byzantine-agreement',
    'circuit-breaker',
    'leader-follower',
    'map-reduce',
    'partitioned-log',
    'split-brain',
    'transactional-outbox',
    'two-phase-commit',
  ],
  7: [],
}

/** Returns the engine that made the run, or null if today's engine gives the same trace. A design needs its `loaded` pattern. */
export function otherEngineOf({ engine, pattern }: Pick<Run, 'engine' | 'pattern'>, loaded?: Pattern): string | null {
  let earliest = Number(ENGINE)
  while (engine !== String(earliest)) {
    const corrected = CORRECTED_PATTERNS[earliest]
    if (!corrected || corrected.includes(pattern) || loaded?.correctedInEngine === earliest) return engine
    earliest -= 1
  }
  return null
}
