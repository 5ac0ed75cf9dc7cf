// A fault can be needed by mere chance: it shifts the random draws, so that a later message happens to be lost. Other
// seeds tell such a fault from a cause.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Claim } from '../../sim/claim.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { withOnlyFaults } from './neededFaults.ts'
import { createReplayer } from './replay.ts'
import { outlineOf } from './sameViolation.ts'

const SEEDS = Array.from({ length: 16 }, (_, index) => index + 1)
const EVENTS_MAX = 100_000

/**
 * Returns the `needed` faults that only change timing, are over before the first step, and without which another seed
 * gives the same kind of violation. A fault that the budget leaves untested counts as a cause.
 */
export function findIncidentalFaults(
  run: Run,
  pattern: Pattern,
  claim: Claim,
  needed: readonly Intervention[],
): Intervention[] {
  const suspects = needed.filter((fault) => Number.isFinite(endOfTimingFault(fault)))
  const { replay, isComplete } = createReplayer(pattern, claim.id, EVENTS_MAX)
  const outlineIn = (version: Run) =>
    isComplete() ? outlineOf(version, pattern, replay(version)?.trace ?? [], claim) : undefined
  const original = suspects.length > 0 && outlineIn(run)
  if (!original) return []

  return suspects.filter((fault) => {
    if (endOfTimingFault(fault) > original.startsAt) return false
    const others = needed.filter((other) => other !== fault)
    const without = withOnlyFaults(run, pattern, others)
    return SEEDS.some((seed) => outlineIn({ ...without, seed })?.mechanism === original.mechanism)
  })
}

/** In µs. Infinite for a fault that never ends, or that can do more than change timing. */
function endOfTimingFault(fault: Intervention): number {
  const isTimingFault = fault.kind === 'pause' || fault.kind === 'slow' || fault.kind === 'traffic'
  return (isTimingFault ? fault.to : undefined) ?? Number.POSITIVE_INFINITY
}
